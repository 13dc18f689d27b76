package io.minikafka.test;

import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.GroupChanges;
import io.minikafka.broker.topic.TopicChanges;
import io.minikafka.broker.topic.Topics;
import io.minikafka.broker.topic.config.ConfigView;
import io.minikafka.common.QueueCount;
import io.minikafka.common.QueueHeaders;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.api.QueueDefaults;
import java.util.List;
import java.util.Map;
import java.util.Properties;
import java.util.Set;
import java.util.function.Predicate;

/** A queue: a share group and its records. The group may be created later. Threads: any. */
public final class TestQueue {
    private final MiniKafka kafka;
    private final String id;

    TestQueue(MiniKafka kafka, String id) {
        this.kafka = kafka;
        this.id = id;
    }

    /**
     * Sets configs of the group, such as {@code share.redelivery.backoff.ms}. They stay for later tests. A dead-letter topic that
     * does not exist is created.
     *
     * @param namesAndValues a name, its value, the next name …
     * @throws IllegalStateException for a wrong name or value; it says what is allowed
     */
    public TestQueue configure(String... namesAndValues) {
        Map<String, String> configs = TestSettings.pairs(namesAndValues);
        String topic = configs.getOrDefault(QueueDefaults.DEAD_LETTER_TOPIC, "");
        if (!topic.isEmpty() && kafka.broker().registry().partitionCount(topic) == 0) {
            Topics.Spec spec = new Topics.Spec(topic, 1, 1, Map.of(QueueDefaults.TAKES_DEAD_LETTERS, "true"));
            Answers.await(kafka.broker().topics().create(Access.BROKER, spec));
        }
        GroupChanges.Request request = kafka.broker().state().groupChanges().by(Access.BROKER, TopicChanges.Mode.APPLY);
        Answers.await(() -> request.prepare(id, configs, Set.of())
                .thenCompose(change -> request.apply(List.of(change)).get(0)));
        return this;
    }

    /** As {@link MiniKafka#properties}, for a worker: with {@code group.id}, and without what share consumers refuse. */
    public Properties properties(String... namesAndValues) {
        Properties properties = kafka.properties("group.id", id);
        properties.remove("auto.offset.reset");
        properties.putAll(TestSettings.pairs(namesAndValues));
        return properties;
    }

    /**
     * Ends all locks, as if their time were over. When this returns, each record that a worker held has one more failure. A
     * jump of the {@linkplain MiniKafka#clock clock} ends no lock.
     */
    public void expireLocks() {
        kafka.broker().queues().expireLocks(id);
    }

    /**
     * Waits until each record of the group's topics is finished: accepted, or dead and copied.
     *
     * @throws AssertionError after {@code minikafka.test.timeout}, with what is not finished, and why
     */
    public void awaitEmpty() {
        await(
                "awaitEmpty()",
                "not every record is finished",
                queue -> !queue.partitions.isEmpty()
                        && queue.partitions.stream()
                                .allMatch(partition -> partition.progress.lag == 0 && !partition.progress.lagUnknown));
    }

    /**
     * The group's records in its dead-letter topic, with their headers {@code __dlq.errors.…}. Waits for the copies of the
     * records that are dead now.
     *
     * @throws AssertionError if a record cannot be copied
     */
    public List<TestRecord> deadLetters() {
        await(
                "deadLetters()",
                "not every dead record is copied",
                queue -> queue.partitions.stream().allMatch(partition -> partition.count(QueueCount.DEAD) == 0));
        return ConfigView.entries(
                        kafka.broker().state().configs().group(Access.BROKER, AclOperation.DESCRIBE_CONFIGS, id))
                .stream()
                .filter(config -> config.name.equals(QueueDefaults.DEAD_LETTER_TOPIC) && !config.value.isEmpty())
                .flatMap(config -> kafka.topic(config.value).records().stream())
                .filter(letter -> id.equals(letter.headers().get(QueueHeaders.DEAD_GROUP)))
                .toList();
    }

    /** Whether this is a share group that has chosen its start in each partition, so that it misses no later record. */
    boolean hasBegun() {
        List<DescribeQueues.Partition> partitions = kafka.broker().queues().describe(id).partitions;
        return !partitions.isEmpty() && partitions.stream().allMatch(partition -> partition.progress.startOffset >= 0);
    }

    private void await(String call, String instead, Predicate<DescribeQueues.Group> expected) {
        Await.until(
                () -> expected.test(kafka.broker().queues().describe(id)),
                () -> kafka.report(call + " of queue " + id + ": " + Await.limitText() + " later " + instead + ".")
                        .withGroup(id)
                        .withLog()
                        .toString());
    }
}
