package io.minikafka.compatibility;

import static io.minikafka.compatibility.StreamsSetup.await;
import static io.minikafka.compatibility.VisitsApplication.COUNTS;
import static io.minikafka.compatibility.VisitsApplication.CRASH;
import static io.minikafka.compatibility.VisitsApplication.GROUP;
import static io.minikafka.compatibility.VisitsApplication.TITLES;
import static io.minikafka.compatibility.VisitsApplication.VISITS;

import io.minikafka.it.compatibility.TestedBroker;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.StreamsGroupDescription;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.GroupState;
import org.apache.kafka.common.serialization.StringSerializer;
import org.apache.kafka.streams.KafkaStreams;
import org.apache.kafka.streams.StoreQueryParameters;
import org.apache.kafka.streams.state.HostInfo;
import org.apache.kafka.streams.state.QueryableStoreTypes;

/** Runs two instances of {@link VisitsApplication} with standby replicas, until one of them crashes. Then it kills the broker. */
final class StreamsApplicationQuestions {
    private static final List<String> PAGES = List.of("a", "b", "c", "d", "e", "f", "g", "h");
    private static final int VISITS_BEFORE_CRASH = 50;

    private final StreamsSetup setup;
    private final Answers answers;

    StreamsApplicationQuestions(StreamsSetup setup, Answers answers) {
        this.setup = setup;
        this.answers = answers;
    }

    void ask(TestedBroker broker, Path folder) throws Exception {
        setup.createTopic(VISITS, 1);
        setup.createTopic(TITLES, 4);
        setup.createTopic(COUNTS, 1);
        setup.configure(GROUP, "streams.num.standby.replicas", "1");
        setup.configure(GROUP, "streams.session.timeout.ms", "10000");
        String address = setup.clients().address();
        Process crashing = new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-Xmx256m",
                        "-XX:+UseSerialGC",
                        "-XX:TieredStopAtLevel=1",
                        "-cp",
                        System.getProperty("java.class.path"),
                        VisitsApplication.class.getName(),
                        address,
                        folder.resolve("crashing").toString())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("crashing.log").toFile())
                .start();
        try (KafkaStreams survivor = VisitsApplication.create(address, folder.resolve("survivor"), 1, () -> {});
                KafkaProducer<String, String> producer = setup.clients().producer()) {
            PAGES.forEach(page -> producer.send(new ProducerRecord<>(TITLES, page, "title")));
            producer.flush();
            survivor.start();
            together(survivor, producer);

            IntStream.range(0, VISITS_BEFORE_CRASH).forEach(visitor -> visit(producer, "visitor-" + visitor));
            visit(producer, CRASH);
            await().until(() -> !crashing.isAlive());
            visit(producer, "after the crash");
            alone(survivor, VISITS_BEFORE_CRASH + 3);

            visit(producer, "before the kill");
            producer.flush();
            broker.kill();
            broker.start();
            visit(producer, "after the kill");
            answers.put("application: results after the coordinator was killed", results(VISITS_BEFORE_CRASH + 5));
        } finally {
            crashing.destroyForcibly().waitFor();
        }
    }

    private void together(KafkaStreams instance, KafkaProducer<String, String> producer) throws Exception {
        await().ignoreExceptions().until(() -> isStable(2) && hosts(instance).equals(Set.of("1 [2]", "2 [1]")));
        visit(producer, "first");
        answers.put("application: results", results(1));
        answers.put("application: topics", setup.internalTopics(GROUP));
        answers.put("application: subtopologies", setup.subtopologies(GROUP));
        answers.put(
                "application: active tasks of each member",
                setup.describe(GROUP).members().stream()
                        .map(member -> member.assignment().activeTasks().stream()
                                .mapToInt(tasks -> tasks.partitions().size())
                                .sum())
                        .sorted()
                        .toList());
        awaitInStore(instance, 1);
    }

    private void alone(KafkaStreams instance, int visits) throws Exception {
        await().ignoreExceptions().until(() -> isStable(1) && hosts(instance).equals(Set.of("1 []")));
        answers.put("application: results after a crash", results(visits));
        await().until(() -> setup.offsets(GROUP).get(VISITS + "-0") == (long) visits * PAGES.size());
        awaitInStore(instance, visits);
        answers.put(
                "application: tasks after a crash",
                setup.describe(GROUP).members().iterator().next().assignment());
    }

    private static void visit(KafkaProducer<String, String> producer, String visitor) {
        PAGES.forEach(page -> producer.send(new ProducerRecord<>(VISITS, visitor, page)));
    }

    private boolean isStable(int members) throws Exception {
        StreamsGroupDescription group = setup.describe(GROUP);
        return group.groupState() == GroupState.STABLE && group.members().size() == members;
    }

    private List<String> results(int visits) {
        return setup.clients().readCommitted(COUNTS, visits * PAGES.size()).stream()
                .sorted()
                .toList();
    }

    /** For each page, the port of its active instance and those of its standbys. */
    private static Set<String> hosts(KafkaStreams instance) {
        return PAGES.stream()
                .map(page -> instance.queryMetadataForKey(COUNTS, page, new StringSerializer()))
                .map(key -> key.activeHost().port() + " "
                        + key.standbyHosts().stream().map(HostInfo::port).toList())
                .collect(Collectors.toSet());
    }

    /** Queries both active and standby stores. */
    private static void awaitInStore(KafkaStreams instance, long visits) {
        var query = StoreQueryParameters.fromNameAndType(COUNTS, QueryableStoreTypes.<String, Long>keyValueStore())
                .enableStaleStores();
        await().ignoreExceptions()
                .until(() ->
                        PAGES.stream().allMatch(page -> instance.store(query).get(page) == visits));
    }
}
