package io.minikafka.compatibility;

import static io.minikafka.compatibility.StreamsMember.internal;
import static io.minikafka.compatibility.StreamsMember.reading;
import static io.minikafka.compatibility.StreamsSetup.await;

import io.minikafka.it.compatibility.KafkaTool;
import java.util.List;
import java.util.regex.Pattern;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.tools.streams.StreamsGroupCommand;

/** The output and the effects of {@code kafka-streams-groups.sh}. */
final class StreamsToolQuestions {
    private static final Pattern LOGGED = Pattern.compile("\\d{4}-\\d\\d-\\d\\dT");
    private static final String GROUP = "tool";
    private static final String TOPIC = "input";
    private static final String REPARTITION = GROUP + "-KSTREAM-AGGREGATE-STATE-STORE-0000000001-repartition";
    private static final String CHANGELOG = GROUP + "-KSTREAM-AGGREGATE-STATE-STORE-0000000001-changelog";

    private final StreamsSetup setup;
    private final Answers answers;

    StreamsToolQuestions(StreamsSetup setup, Answers answers) {
        this.setup = setup;
        this.answers = answers;
    }

    void ask() throws Exception {
        setup.createTopic(TOPIC, 1);
        setup.clients().write(TOPIC, 1, 5);
        StreamsMember member = setup.working(
                GROUP,
                "a",
                reading("0", TOPIC).setRepartitionSinkTopics(List.of(REPARTITION)),
                reading("1")
                        .setRepartitionSourceTopics(internal(REPARTITION, 0))
                        .setStateChangelogTopics(internal(CHANGELOG, 0)));
        setup.commit(GROUP, member.id(), member.epoch(), new TopicPartition(TOPIC, 0))
                .maybeThrow();
        for (String list :
                List.of("--list", "--list --state", "--list --state Stable", "--list --state Empty,NotReady")) {
            member.heartbeat();
            answers.put(
                    "tool " + list,
                    run(list).stream().filter(line -> line.startsWith(GROUP)).toList());
        }
        for (String command : List.of(
                "--describe",
                "--describe --verbose",
                "--describe --members",
                "--describe --state",
                "--reset-offsets --all-input-topics --to-earliest --execute",
                "--delete")) {
            member.heartbeat();
            onGroup("running", command);
        }
        member.leave();
        onGroup(
                "empty",
                "--describe",
                "--describe --state",
                "--reset-offsets --all-input-topics --to-latest --dry-run",
                "--reset-offsets --input-topic " + TOPIC + " --shift-by 2 --execute",
                "--delete-offsets --all-input-topics",
                "--delete --delete-all-internal-topics");
        await().ignoreExceptions().until(() -> setup.internalTopics(GROUP).isEmpty());
        onGroup("deleted", "--delete");
    }

    private void onGroup(String state, String... commands) throws Exception {
        for (String command : commands) {
            answers.put(
                    "tool " + command + " (" + state + ")",
                    run(command + " --group " + GROUP) + ", then " + setup.offsets(GROUP));
        }
    }

    /** Returns the sorted lines, without the log of the client, the port and the padding. */
    private List<String> run(String command) {
        String address = setup.clients().address();
        return KafkaTool.run(StreamsGroupCommand::main, (command + " --bootstrap-server " + address).split(" ", -1))
                .replace(address, "broker")
                .lines()
                .map(line -> line.strip().replaceAll("\\s+", " "))
                .filter(line -> !line.isEmpty() && !LOGGED.matcher(line).lookingAt())
                .sorted()
                .toList();
    }
}
