package io.minikafka.compatibility;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.it.clients.RestartedBroker;
import io.minikafka.it.compatibility.KafkaClients;
import io.minikafka.it.compatibility.TestedBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import org.apache.kafka.clients.admin.Admin;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/**
 * Asks Apache Kafka and our broker the same, and prints where the answers differ. Each difference has to stand in
 * one of the {@code *differences.txt} files with its reason, and nothing else may stand there.
 */
@Timeout(value = 10, unit = TimeUnit.MINUTES)
final class ComparisonTest {
    @Test
    void ourBrokerAnswersAsApacheKafkaButWhereWeSayWhy(@TempDir Path folder) throws Exception {
        Map<String, String> kafkas = ask(TestedBroker.apache(Files.createDirectory(folder.resolve("apache"))));
        Map<String, String> ours = ask(TestedBroker.mini(Files.createDirectory(folder.resolve("mini"))));

        compare(kafkas, ours, reasons("differences.txt"));
    }

    @Test
    void soDoesItsTieredStorage(@TempDir Path folder) throws Exception {
        Map<String, String> kafkas = askAboutTiering(TestedBroker.apache(
                Files.createDirectory(folder.resolve("apache")),
                "remote.log.storage.system.enable=true",
                "remote.log.storage.manager.class.name=org.apache.kafka.server.log.remote.storage.LocalTieredStorage",
                "rsm.config.dir=" + Files.createDirectory(folder.resolve("remote")),
                "remote.log.metadata.manager.listener.name=PLAINTEXT",
                "rlmm.config.remote.log.metadata.topic.replication.factor=1",
                "rlmm.config.remote.log.metadata.topic.min.isr=1",
                "rlmm.config.remote.log.metadata.topic.num.partitions=1",
                "remote.log.manager.task.interval.ms=100",
                "log.initial.task.delay.ms=100",
                "log.retention.check.interval.ms=100"));
        Map<String, String> ours = askAboutTiering(TestedBroker.of(new RestartedBroker(
                Files.createDirectory(folder.resolve("mini")),
                "bucket.url=" + folder.resolve("bucket").toUri(),
                "bucket.interval.ms=100",
                "log.retention.check.interval.ms=100")));

        compare(kafkas, ours, reasons("tiering-differences.txt"));
    }

    @Test
    void soDoItsStreamsGroups(@TempDir Path folder) throws Exception {
        String[] settings = {
            "offsets.topic.num.partitions=1",
            "group.streams.initial.rebalance.delay.ms=0",
            "group.streams.assignment.interval.ms=0",
            "group.streams.heartbeat.interval.ms=500",
            "group.streams.min.heartbeat.interval.ms=500",
            "group.streams.min.session.timeout.ms=10000"
        };
        Map<String, String> kafkas =
                askAboutStreams(TestedBroker.apache(Files.createDirectory(folder.resolve("apache")), settings), folder);
        Map<String, String> ours = askAboutStreams(
                TestedBroker.of(new RestartedBroker(Files.createDirectory(folder.resolve("mini")), settings)), folder);

        compare(kafkas, ours, reasons("streams-differences.txt"));
    }

    private static void compare(Map<String, String> kafkas, Map<String, String> ours, Map<String, String> reasons) {
        List<String> unexplained = new ArrayList<>();
        TreeSet<String> unused = new TreeSet<>(reasons.keySet());
        TreeSet<String> questions = new TreeSet<>(kafkas.keySet());
        questions.addAll(ours.keySet());
        for (String question : questions) {
            String theirs = kafkas.getOrDefault(question, "-");
            String own = ours.getOrDefault(question, "-");
            if (!Objects.equals(theirs, own)) {
                String reason = reasons.get(question);
                System.out.printf("%s%n  Kafka: %s%n  ours:  %s%n  why:   %s%n", question, theirs, own, reason);
                unused.remove(question);
                if (reason == null) {
                    unexplained.add(question);
                }
            }
        }
        System.out.println(questions.size() + " answers compared");
        assertThat(unexplained).as("differences without a reason").isEmpty();
        assertThat(unused).as("reasons without a difference").isEmpty();
    }

    private static Map<String, String> ask(TestedBroker started) throws Exception {
        Answers answers = new Answers();
        try (TestedBroker broker = started) {
            broker.start();
            KafkaClients clients = new KafkaClients(broker.address());
            try (Admin admin = clients.admin("default.api.timeout.ms=10000", "request.timeout.ms=10000")) {
                new TopicQuestions(admin, answers).ask();
                new RecordQuestions(clients, admin, answers).ask();
                new GroupQuestions(clients, admin, answers).ask();
                new ClusterQuestions(clients, admin, answers).ask();
                WireQuestions wire = new WireQuestions(clients, answers);
                wire.ask(admin);
                new TransactionQuestions(clients, admin, answers).ask();
                new TxnOffsetQuestions(clients, admin, wire, answers).ask();
                new ShareQuestions(clients, admin, answers).ask();
                new StreamsConfigQuestions(new StreamsSetup(clients, admin, wire), answers).ask();
            }
        }
        return answers.byQuestion();
    }

    private static Map<String, String> askAboutTiering(TestedBroker started) throws Exception {
        Answers answers = new Answers();
        try (TestedBroker broker = started) {
            broker.start();
            KafkaClients clients = new KafkaClients(broker.address());
            try (Admin admin = clients.admin()) {
                new TieredConfigQuestions(clients, admin, answers).ask();
                new TieredRecordQuestions(clients, admin, answers).ask();
            }
        }
        return answers.byQuestion();
    }

    private static Map<String, String> askAboutStreams(TestedBroker started, Path folder) throws Exception {
        Answers answers = new Answers();
        try (TestedBroker broker = started) {
            broker.start();
            KafkaClients clients = new KafkaClients(broker.address());
            try (Admin admin = clients.admin()) {
                StreamsSetup setup = new StreamsSetup(clients, admin, new WireQuestions(clients, answers));
                new StreamsHeartbeatQuestions(setup, answers).ask();
                new StreamsTopologyQuestions(setup, answers).ask();
                new StreamsGroupQuestions(setup, answers).ask();
                new CommitEpochQuestions(setup, answers).ask();
                new StreamsToolQuestions(setup, answers).ask();
                new StreamsApplicationQuestions(setup, answers)
                        .ask(broker, Files.createTempDirectory(folder, "application"));
            }
        }
        return answers.byQuestion();
    }

    /** By question. A line is {@code QUESTION | REASON}. */
    private static Map<String, String> reasons(String name) throws IOException {
        Map<String, String> reasons = new LinkedHashMap<>();
        try (var file = Objects.requireNonNull(ComparisonTest.class.getResourceAsStream(name))) {
            new String(file.readAllBytes(), UTF_8)
                    .lines()
                    .filter(line -> !line.isBlank() && !line.startsWith("#"))
                    .forEach(line -> {
                        int bar = line.indexOf(" | ");
                        reasons.put(line.substring(0, bar), line.substring(bar + 3));
                    });
        }
        return reasons;
    }
}
