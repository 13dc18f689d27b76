package io.minikafka.it.queue;

import static io.minikafka.it.queue.TestQueue.eventually;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.RequestHook;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ListGroups;
import io.minikafka.common.api.ListPositions;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Each kind of reader against each deletion, on all replicas. Every record has a segment of its own. */
@Timeout(300)
final class HoldsTest {
    private static final String SMALL_SEGMENTS = "'segment.bytes':'1024'";

    private final List<TestQueue> queues = new ArrayList<>();

    @TempDir
    private Path folder;

    private QueueCluster cluster; // null with a single broker
    private List<Broker> brokers;

    /** Another reader of a queue's topic. Of two expired records and two new ones, it holds those from {@code holdsFrom} on. */
    private enum Reader {
        CONSUMER_GROUP(2, "group"),
        GROUP_IN_ANOTHER_PARTITION(2, "group"),
        MEMBER_WITHOUT_COMMIT(2, "group"),
        PLAIN_SHARE_GROUP(2, "group"),
        UNLISTED_QUEUE(0, "queue");

        final long holdsFrom;
        final String reason;

        Reader(long holdsFrom, String reason) {
            this.holdsFrom = holdsFrom;
            this.reason = reason;
        }

        void begin(TestQueue queue) throws IOException {
            switch (this) {
                case CONSUMER_GROUP -> commit(queue, 0, 0);
                case GROUP_IN_ANOTHER_PARTITION -> commit(queue, 1, 0);
                case MEMBER_WITHOUT_COMMIT ->
                    queue.call(
                            "consumerGroupHeartbeat",
                            "{forward:true,groupId:'$-other',memberId:'m',memberEpoch:0,rebalanceTimeoutMs:60000,"
                                    + "subscribedTopics:['$'],owned:[]}");
                case PLAIN_SHARE_GROUP -> queue.call("createQueue", "{groupId:'$-other',topic:'$',groupOnly:true}");
                case UNLISTED_QUEUE ->
                    queue.call(
                            "createQueue",
                            "{groupId:'$-other',topic:'$',groupOnly:true,configs:{'share.delay.enable':'true'}}");
            }
        }

        void finish(TestQueue queue) throws IOException {
            switch (this) {
                case CONSUMER_GROUP, GROUP_IN_ANOTHER_PARTITION -> commit(queue, 0, 4);
                case MEMBER_WITHOUT_COMMIT ->
                    queue.call(
                            "consumerGroupHeartbeat", "{forward:true,groupId:'$-other',memberId:'m',memberEpoch:-1}");
                case PLAIN_SHARE_GROUP, UNLISTED_QUEUE ->
                    queue.call(
                            "alterOffsets",
                            "{forward:true,groupId:'$-other',partitions:[{topic:'$',partition:0,to:'latest'}]}");
            }
        }

        private static void commit(TestQueue queue, int partition, long offset) throws IOException {
            queue.call(
                    "offsetCommit",
                    "{forward:true,groupId:'$-other',partitions:[{topic:'$',partition:%d,offset:%d}]}"
                            .formatted(partition, offset));
        }
    }

    @AfterEach
    void stopAll() throws IOException {
        for (TestQueue queue : queues) {
            queue.close();
        }
        if (cluster != null) {
            cluster.close();
        } else {
            broker().close();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void finishedJobsStayForOtherQueuesAndForGroupsUntilTheyWouldExpire(int size) throws IOException {
        startBrokers(size);
        for (Reader reader : Reader.values()) {
            TestQueue queue = topic(reader.name(), "'retention.ms':'-1','retention.consumed.by':'$'");
            eventually(() -> queue.call("createQueue", "{groupId:'$',topic:'$'}"));
            eventually(() -> reader.begin(queue));
            produce(queue, 12, 11, 1, 0);
            eventually(() -> assertThat(heldBy(queue)).contains("queue " + queue.name));

            queue.acknowledge("accept", receive(queue, 4));

            eventually(
                    () -> assertThat(startsAfterDeletion(queue)).as(queue.name).containsOnly(reader.holdsFrom));
            eventually(() -> assertThat(heldBy(queue)).containsExactly(reader.reason + " " + queue.name + "-other"));
            assertThat(startsAfterDeletion(queue)).as(queue.name).containsOnly(reader.holdsFrom);

            reader.finish(queue);
            eventually(
                    () -> assertThat(startsAfterDeletion(queue)).as(queue.name).containsOnly(4L));
            assertThat(heldBy(queue)).isEmpty();
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    void noRetentionPassesADeadJobThatWaitsForItsCopy(int size) throws IOException {
        startBrokers(size);
        List<String> changes =
                List.of("unset:['retention.ms']", "set:{'retention.ms':'60000'}", "set:{'retention.bytes':'0'}");
        for (String change : changes) {
            TestQueue queue = withDeadSecondJob("plain" + changes.indexOf(change));

            queue.call("alterConfigs", "{topics:[{name:'$'," + change + "}]}");

            eventually(() -> assertThat(starts(queue)).as(change).containsOnly(1L));
            assertThat(heldBy(queue)).containsExactly("deadJob " + queue.name);

            createDeadLetterTopic(queue);
            eventually(() -> assertThat(starts(queue)).as(change).containsOnly(3L));
            assertThat(queue.call("fetch", "{format:'json',partitions:[{topic:'$.dead',partition:0,offset:0}]}")
                            .at("/partitions/0/records"))
                    .hasSize(1);
        }
    }

    @Test
    void aDeadJobThatWasTrimmedHoldsNothingAlthoughNoWorkerHasNoticed() throws IOException {
        startBrokers(1);
        TestQueue queue = withDeadSecondJob("trimmed");
        broker().close();
        startBrokers(1);
        queue.moveTo(broker().address());

        queue.call("deleteRecords", "{partitions:[{topic:'$',partition:0,offset:2}]}");
        queue.call("alterConfigs", "{topics:[{name:'$',unset:['retention.ms']}]}");

        eventually(() -> assertThat(starts(queue)).containsOnly(3L));
    }

    @Test
    void nothingIsDeletedWhileAGroupCoordinatorIsMissing() throws IOException {
        cluster = new QueueCluster(
                folder, Map.of("log.retention.check.interval.ms", "50", "offsets.topic.replication.factor", "1"));
        cluster.start();
        brokers = List.of(cluster.brokers.broker(cluster.leader));
        TestQueue queue = topic("orders", "'retention.ms':'-1'");
        produce(queue, 12, 11);
        cluster.brokers.stop(cluster.coordinator);

        eventually(() -> queue.call("alterConfigs", "{topics:[{name:'$',unset:['retention.ms']}]}"));

        eventually(() -> assertThat(heldBy(queue)).containsExactly("unknown "));
        assertThat(startsAfterDeletion(queue)).containsOnly(0L);
        cluster.brokers.start(cluster.coordinator);
        eventually(() -> assertThat(starts(queue)).containsOnly(2L));
    }

    @Test
    void retentionGoesOnBesideACoordinatorOfThePreviousRelease() throws IOException {
        cluster = new QueueCluster(folder, Map.of("log.retention.check.interval.ms", "50"));
        IntStream.rangeClosed(1, 3).forEach(id -> cluster.brokers.withHook(id, new PreviousRelease(true)));
        cluster.start();
        brokers = List.of(cluster.brokers.broker(cluster.leader));
        TestQueue events = topic("events", "'retention.ms':'60000'");
        TestQueue dead = withDeadSecondJob("dead");
        dead.awaitDescribed("dead:1"); // that release tells only what the leader has reported

        dead.call("alterConfigs", "{topics:[{name:'$',unset:['retention.ms']}]}");
        produce(events, 12, 11);

        eventually(() -> assertThat(starts(events)).containsOnly(2L));
        eventually(() -> assertThat(heldBy(dead)).containsExactly("deadJob dead"));
    }

    @Test
    void aQueueHoldsItsJobsAlthoughThePreviousReleaseDoesNotListIt() throws IOException {
        cluster = new QueueCluster(folder, Map.of("log.retention.check.interval.ms", "50"));
        IntStream.rangeClosed(1, 3).forEach(id -> cluster.brokers.withHook(id, new PreviousRelease(false)));
        cluster.start();
        brokers = List.of(cluster.brokers.broker(cluster.leader));
        TestQueue queue = topic("jobs", "'retention.ms':'-1'");
        eventually(() -> queue.call("createQueue", "{groupId:'$',topic:'$',configs:{'share.delay.enable':'true'}}"));
        produce(queue, 12, 11);

        queue.call("alterConfigs", "{topics:[{name:'$',unset:['retention.ms']}]}");
        awaitMetadata();

        eventually(() -> assertThat(heldBy(queue)).containsExactly("queue jobs"));
        assertThat(startsAfterDeletion(queue)).containsOnly(0L);
    }

    /** @param listsGroups false for a broker that has not yet learned that it coordinates them, or has just handed them over */
    private record PreviousRelease(boolean listsGroups) implements RequestHook {
        @Override
        @SuppressWarnings("unchecked") // the result belongs to the request
        public <R> void serve(String clientId, Object request, Exchange<R> exchange, Consumer<Exchange<R>> handler) {
            if (request instanceof ListPositions.Request) {
                exchange.fail(new BrokerException(ErrorCode.METHOD_NOT_FOUND, "there is no method listPositions"));
            } else if (request instanceof ListGroups.Request && !listsGroups) {
                exchange.reply((R) new ListGroups.Result(List.of()));
            } else {
                handler.accept(exchange);
            }
        }
    }

    private void startBrokers(int size) throws IOException {
        if (size == 1) {
            brokers = List.of(TestBroker.start(folder, "log.retention.check.interval.ms=50"));
        } else {
            cluster = new QueueCluster(folder, Map.of("log.retention.check.interval.ms", "50"));
            cluster.start();
            brokers = IntStream.rangeClosed(1, 3)
                    .mapToObj(cluster.brokers::broker)
                    .toList();
        }
    }

    private Broker broker() {
        return brokers.getFirst();
    }

    private TestQueue topic(String name, String configs) throws IOException {
        TestQueue queue = cluster == null ? new TestQueue(name, broker().address()) : cluster.queue(name);
        queues.add(queue);
        queue.create(
                cluster == null ? "partitions:2" : QueueCluster.ledBy(cluster.leader, 2),
                SMALL_SEGMENTS + "," + configs,
                "");
        awaitMetadata();
        return queue;
    }

    /** A plain share group has finished the first and the last of three expired jobs. Its dead-letter topic is missing. */
    private TestQueue withDeadSecondJob(String name) throws IOException {
        TestQueue queue = topic(name, "'retention.ms':'-1'");
        createDeadLetterTopic(queue);
        queue.configure("'errors.deadletterqueue.topic.name':'$.dead'");
        queue.call("deleteTopics", "{topics:['$.dead']}");
        awaitMetadata();
        produce(queue, 12, 11, 10);
        List<TestQueue.Job> jobs = receive(queue, 3);
        queue.acknowledge("accept", List.of(jobs.get(0), jobs.get(2)));
        queue.acknowledge("reject", List.of(jobs.get(1)));
        return queue;
    }

    private void createDeadLetterTopic(TestQueue queue) throws IOException {
        queue.call("createTopics", "{topics:[{name:'$.dead',configs:{'errors.deadletterqueue.group.enable':'true'}}]}");
        awaitMetadata();
    }

    private void awaitMetadata() {
        if (cluster != null) {
            cluster.brokers.awaitMetadata();
        }
    }

    private static void produce(TestQueue queue, int... agesInDays) throws IOException {
        for (int days : agesInDays) {
            long timeMs = System.currentTimeMillis() - Duration.ofDays(days).toMillis();
            queue.produceRecords("{value:'" + "x".repeat(900) + "',timestamp:" + timeMs + "}");
        }
    }

    private static List<TestQueue.Job> receive(TestQueue queue, int count) {
        List<TestQueue.Job> jobs = new ArrayList<>();
        while (jobs.size() < count) {
            jobs.addAll(queue.receive(count));
        }
        return jobs;
    }

    private static List<String> heldBy(TestQueue queue) throws IOException {
        JsonNode described = queue.call("describeHolds", "{forward:true,partitions:[{topic:'$',partition:0}]}");
        return described
                .at("/partitions/0/heldBy")
                .valueStream()
                .map(holder -> holder.get("reason").asText() + " "
                        + holder.path("groupId").asText())
                .toList();
    }

    private List<Long> startsAfterDeletion(TestQueue queue) {
        brokers.forEach(one -> one.state().retention().deleteFinishedJobsNow().join());
        return starts(queue);
    }

    private List<Long> starts(TestQueue queue) {
        return brokers.stream()
                .map(one -> one.state()
                        .registry()
                        .replica(new TopicPartition(queue.name, 0))
                        .orElseThrow()
                        .logStartOffset())
                .toList();
    }
}
