package io.minikafka.broker.cluster.replica;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.log.Batches;
import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.security.SecurityImage;
import io.minikafka.broker.storage.TopicIds;
import io.minikafka.broker.topic.Partition;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.Fetch;
import io.minikafka.common.rpc.Connection;
import io.minikafka.common.rpc.Reply;
import io.minikafka.testing.Seeds;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoopGroup;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The test is broker 2, and fetches with a timeout of an hour. It must get each batch, whatever has woken its fetch before. */
final class WaitingFollowerTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final TopicPartition SECOND = new TopicPartition("orders", 1);
    private static final int MAX_UNANSWERED = 1000;
    private static final Duration HOUR = Duration.ofHours(1);
    private static final int STEPS = 300;

    @TempDir
    private Path path;

    private final Random random = new Random(Seeds.one());
    private long version;
    private long producerId; // of the open transaction, or of the next one

    @Test
    void aFollowerGetsEachAppendWithoutItsTimeout() throws Exception {
        ReplicaBroker leader = new ReplicaBroker(1, 0, path, image("os"), (id, isr) -> new CompletableFuture<>(), HOUR);
        EventLoopGroup loops = ReplicaThreads.newLoops(1);
        try {
            InetSocketAddress address = InetSocketAddress.createUnresolved("127.0.0.1", leader.port);
            Connection follower = Connection.open(loops.next(), address, HOUR, 1 << 20, (method, params) -> {})
                    .join();
            long offset = 0;
            CompletableFuture<Reply<Fetch.Result>> request = fetch(follower, offset);
            for (int i = 0; i < STEPS; i++) {
                step(leader);

                long end = leader.replica(ORDERS).log().logEndOffset();
                if (end > offset) {
                    try (Reply<Fetch.Result> reply = request.get(20, TimeUnit.SECONDS)) {
                        assertThat(reply.attachment().readableBytes()).isPositive();
                    }
                    offset = end;
                    request = fetch(follower, offset);
                }
            }
        } finally {
            loops.shutdownGracefully(0, 10, TimeUnit.SECONDS).syncUninterruptibly();
            leader.kill();
        }
    }

    /**
     * The broker serves a request that has queued up as soon as it has answered another one. Here it has queued behind the limit of
     * unanswered requests; on a busy broker, it waits for a time slice.
     */
    @Test
    void aRequestThatIsServedDuringAResponseLosesNoPartition() throws Exception {
        ReplicaBroker leader = new ReplicaBroker(1, 0, path, image("os"), (id, isr) -> new CompletableFuture<>(), HOUR);
        EventLoopGroup loops = ReplicaThreads.newLoops(1);
        try {
            InetSocketAddress address = InetSocketAddress.createUnresolved("127.0.0.1", leader.port);
            Connection follower = Connection.open(loops.next(), address, HOUR, 1 << 20, (method, params) -> {})
                    .join();
            CompletableFuture<Reply<Fetch.Result>> first =
                    call(follower, ofReplica(1, List.of(from(ORDERS, 0), from(SECOND, 0))));
            Fetch.Request idle = new Fetch.Request(
                    (int) HOUR.toMillis(),
                    1,
                    1,
                    IsolationLevel.READ_UNCOMMITTED,
                    false,
                    List.of(new Fetch.Partition(ORDERS, Optional.empty(), 0, 1)));
            for (int waiting = 1; waiting < MAX_UNANSWERED - 1; waiting++) {
                call(follower, idle).thenAccept(Reply::close);
            }
            awaitRead(follower);
            CompletableFuture<Reply<Fetch.Result>> second = loops.submit(
                            () -> { // in one packet
                                call(follower, idle).thenAccept(Reply::close);
                                return call(follower, ofReplica(1, List.of()));
                            })
                    .get();
            await().until(() -> leader.requests.get() > MAX_UNANSWERED);

            List<Runnable> wakeUps = new ArrayList<>();
            leader.replica(ORDERS).append(Batches.batch(1000, "a"), wakeUps::add, List.of());
            leader.replica(SECOND).append(Batches.batch(1000, "b"), wakeUps::add, List.of());
            leader.onEventLoop(() -> wakeUps.forEach(Runnable::run));

            assertThat(withRecords(first)).containsExactly(ORDERS);
            assertThat(withRecords(second)).containsExactly(SECOND);
        } finally {
            loops.shutdownGracefully(0, 10, TimeUnit.SECONDS).syncUninterruptibly();
            leader.kill();
        }
    }

    private static List<TopicPartition> withRecords(CompletableFuture<Reply<Fetch.Result>> request) throws Exception {
        try (Reply<Fetch.Result> reply = request.get(20, TimeUnit.SECONDS)) {
            return reply.result().partitions.stream()
                    .filter(element -> element.size > 0)
                    .map(element -> element.partition)
                    .toList();
        }
    }

    /** Appends one batch at most. A marker without an open transaction writes nothing, but wakes the fetch. */
    private void step(ReplicaBroker leader) {
        Partition partition = leader.replica(ORDERS);
        switch (random.nextInt(5)) {
            case 0 -> partition.append(Batches.batch(1000, "v".repeat(random.nextInt(2000))));
            case 1 ->
                partition
                        .transactions()
                        .guard(producerId, (short) 0, 1)
                        .ifPresent(guard -> partition.append(
                                Batches.transactional(producerId, 0, 0, "v"), Runnable::run, List.of(guard)));
            case 2 ->
                partition.appendMarker(new TransactionMarker(producerId++, (short) 0, random.nextBoolean(), 0, 1));
            case 3 -> partition.log().durability().syncNow().join();
            default -> leader.apply(image(random.nextBoolean() ? "os" : "commit"));
        }
    }

    private MetadataImage image(String flushPolicy) {
        TopicImage topic = new TopicImage(
                ORDERS.topic(),
                TopicIds.text(new UUID(1, 1)),
                Collections.nCopies(2, PartitionImage.create(List.of(1, 2))),
                2,
                Map.of("flush.policy", flushPolicy),
                0);
        return new MetadataImage(++version, Map.of(topic.name(), topic), Map.of(), 0, SecurityImage.EMPTY);
    }

    private static CompletableFuture<Reply<Fetch.Result>> fetch(Connection follower, long offset) {
        CompletableFuture<Reply<Fetch.Result>> reply =
                call(follower, ofReplica(1 << 20, List.of(from(ORDERS, offset))));
        awaitRead(follower);
        return reply;
    }

    /** Returns when the leader has read all requests, because it has answered a later one. */
    private static void awaitRead(Connection follower) {
        call(follower, new Fetch.Request(0, 0, 0, IsolationLevel.READ_UNCOMMITTED, false, List.of()))
                .join()
                .close();
    }

    private static CompletableFuture<Reply<Fetch.Result>> call(Connection follower, Fetch.Request request) {
        return follower.call(request, Unpooled.EMPTY_BUFFER, HOUR);
    }

    private static Fetch.Request ofReplica(int maxBytes, List<Fetch.Partition> partitions) {
        return Fetch.Request.ofReplica(new Fetch.Replica(2, 1, List.of()), (int) HOUR.toMillis(), maxBytes, partitions);
    }

    private static Fetch.Partition from(TopicPartition partition, long offset) {
        Fetch.Epochs epochs = new Fetch.Epochs(0, offset == 0 ? -1 : 0);
        return new Fetch.Partition(partition, Optional.empty(), offset, 1 << 20, epochs, -1);
    }
}
