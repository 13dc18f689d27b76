package io.minikafka.test;

import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Predicate;

/** The records of a topic. The topic may be created later. Threads: any. */
public final class TestTopic {
    private final MiniKafka kafka;
    private final String name;

    TestTopic(MiniKafka kafka, String name) {
        this.kafka = kafka;
        this.name = name;
    }

    /**
     * All records that are there now, in the order of each partition; between partitions, by their timestamps.
     *
     * @throws AssertionError if there is no such topic; it names those that there are
     */
    public List<TestRecord> records() {
        List<Partition> partitions = partitions();
        if (partitions.isEmpty()) {
            throw new AssertionError(
                    kafka.report("records() of topic " + name + ":").withTopic(name));
        }
        return new StoredRecords(kafka.broker()).of(partitions);
    }

    /**
     * Waits until the topic has {@code count} records. Returns all records, which may be more. If a fault has kept an
     * answer from a producer, this also waits for its retry, so that the test sees duplicates.
     *
     * @throws AssertionError after {@code minikafka.test.timeout}, with what the broker knows
     */
    public List<TestRecord> awaitRecords(int count) {
        return await(
                "awaitRecords(" + count + ")", records -> Optional.of(records).filter(found -> found.size() >= count));
    }

    /** The same, with the values alone. */
    public List<String> awaitValues(int count) {
        return await(
                        "awaitValues(" + count + ")",
                        records -> Optional.of(records).filter(found -> found.size() >= count))
                .stream()
                .map(TestRecord::value)
                .toList();
    }

    /**
     * Waits until the last value of a key is the expected one, and returns it.
     *
     * @throws AssertionError after {@code minikafka.test.timeout}, with what the broker knows
     */
    public String awaitLatest(String key, Predicate<String> expected) {
        return await(
                "awaitLatest(\"" + key + "\")",
                records -> records.stream()
                        .filter(record -> key.equals(record.key()))
                        .reduce((earlier, later) -> later)
                        .map(TestRecord::value)
                        .filter(expected));
    }

    /** Reads the records again only if something was written since. */
    private <T> T await(String call, Function<List<TestRecord>, Optional<T>> wanted) {
        long[] readUpTo = {-1};
        return Await.until(
                () -> {
                    List<Partition> partitions = partitions();
                    long end = partitions.stream()
                            .mapToLong(Partition::highWatermark)
                            .sum();
                    if (end == readUpTo[0] || kafka.broker().expectsRetry()) {
                        return Optional.empty();
                    }
                    readUpTo[0] = end;
                    return wanted.apply(new StoredRecords(kafka.broker()).of(partitions));
                },
                () -> kafka.report(call + " of topic " + name + ": " + Await.limitText() + " later they are not there.")
                        .withTopic(name)
                        .withGroups()
                        .withLog()
                        .toString());
    }

    private List<Partition> partitions() {
        return kafka.broker().registry().topics(Access.BROKER).getOrDefault(name, List.of());
    }
}
