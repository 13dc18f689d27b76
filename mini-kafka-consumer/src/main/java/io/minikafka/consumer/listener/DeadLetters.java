package io.minikafka.consumer.listener;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.minikafka.common.QueueHeaders;
import io.minikafka.common.api.Produce;
import io.minikafka.common.client.ClientConfig;
import io.minikafka.common.client.ClientLoop;
import io.minikafka.common.client.Cluster;
import io.minikafka.common.client.ClusterClient;
import io.minikafka.common.client.SerializedRecord;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.Compression;
import io.minikafka.common.record.Header;
import io.minikafka.common.record.Headers;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatchBuilder;
import io.minikafka.common.rpc.RpcError;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Copies failed records to a topic, with the headers of a queue's dead letters. It sends its own requests, because the consumer
 * does not depend on the producer. A retry can store a copy twice.
 *
 * <p>Threads: the handlers' threads wait in {@link #decide}. An event loop of its own owns the connections.
 */
final class DeadLetters<K extends @Nullable Object, V extends @Nullable Object>
        implements Attempts.LastFailure<K, V>, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(Listener.class);
    private static final Duration BACKOFF = Duration.ofMillis(500);
    private static final int MAX_CAUSE_CHARS = 1024;

    private final String topic;
    private final ListenerConfig config;
    private final Buffer<K, V> buffer;
    private final ClientLoop loop;
    private final ClusterClient client;
    private final Duration timeout;

    private DeadLetters(
            String topic, ListenerConfig config, ClientConfig connections, Buffer<K, V> buffer, ClientLoop loop) {
        this.topic = topic;
        this.config = config;
        this.buffer = buffer;
        this.loop = loop;
        this.client = new ClusterClient(connections, loop.eventLoop(), (method, params) -> {});
        this.timeout = connections.requestTimeout;
    }

    static <K extends @Nullable Object, V extends @Nullable Object> DeadLetters<K, V> start(
            String topic, ListenerConfig config, Buffer<K, V> buffer, String threadName) {
        ClientConfig connections = ClientConfig.of(config.common());
        return new DeadLetters<>(topic, config, connections, buffer, ClientLoop.dedicated(threadName));
    }

    /** For a listener that processes exactly once, in which a dead letter is the output of its task. */
    static <K extends @Nullable Object, V extends @Nullable Object> Attempts.LastFailure<K, V> asOutputs(
            String topic, String groupId) {
        return (task, cause) -> {
            task.outputs = List.of(letterOf(task, cause, topic, groupId));
            LOG.warn("{} goes to {}, because of {}", task, topic, cause.toString());
            return Task.Outcome.DEAD_LETTER;
        };
    }

    /** Waits until all in-sync replicas have the copy, or until the task is cancelled. Throws if the topic refuses it. */
    @Override
    public Task.Outcome decide(Task<K, V> task, Exception cause) throws Exception {
        ByteBuffer batch = batchOf(task, cause);
        int sourcePartition = task.record.partition();
        CompletableFuture<Cluster> metadata = client.cluster().topic(topic).isPresent()
                ? CompletableFuture.completedFuture(client.cluster())
                : refresh();
        for (long attempts = 1; ; attempts++) {
            try {
                metadata.thenCompose(cluster -> send(cluster, sourcePartition, batch))
                        .get();
                LOG.warn("{} was copied to {}, because of {}", task, topic, cause.toString());
                return Task.Outcome.DEAD_LETTER;
            } catch (InterruptedException | ExecutionException e) {
                if (!buffer.owns(task) || !awaitRetry(task, cause, e, attempts)) {
                    return Task.Outcome.UNFINISHED;
                }
            }
            metadata = refresh();
        }
    }

    @Override
    public void close() {
        client.close();
        loop.stop();
    }

    /** Returns false if the task was cancelled meanwhile. */
    private boolean awaitRetry(Task<K, V> task, Exception cause, Exception thrown, long attempts) throws Exception {
        if (thrown instanceof InterruptedException) {
            throw thrown;
        }
        BrokerException failure = BrokerException.of(thrown.getCause());
        if (!failure.retriable()) {
            throw new BrokerException(
                    failure.code(),
                    "the dead-letter topic " + topic + " refused the record: " + failure.getMessage(),
                    cause);
        }
        if (attempts % 100 == 2) { // a single failure is usual when the topic is new or its leader moves
            LOG.warn("{} is not copied to {} yet: {}", task, topic, failure.toString());
        }
        return !buffer.awaitCancelled(new Turn<>(List.of(task)), BACKOFF);
    }

    private CompletableFuture<Cluster> refresh() {
        return client.refresh(List.of(topic), config.createsTopics);
    }

    /** The dead letters of one partition stay together, and those of one key therefore in order. */
    private CompletableFuture<Void> send(Cluster cluster, int sourcePartition, ByteBuffer batch) {
        Cluster.Topic known = cluster.topic(topic).orElseThrow(this::noLeader);
        RpcError.throwIf(known.error());
        int partition = sourcePartition % Math.max(1, known.partitionCount());
        Produce.Request request = new Produce.Request(
                Produce.ACKS_ALL,
                (int) timeout.toMillis(),
                List.of(new Produce.Partition(
                        topic, partition, Optional.empty(), batch.remaining(), Optional.empty())));
        return client.connection(known.leader(partition).orElseThrow(this::noLeader))
                .thenCompose(connection -> connection.call(request, Unpooled.wrappedBuffer(batch), timeout))
                .thenAccept(reply -> {
                    try (reply) {
                        RpcError.throwIf(reply.result().partitions.get(0).error);
                    }
                });
    }

    private BrokerException noLeader() {
        return new BrokerException(ErrorCode.LEADER_NOT_AVAILABLE, "a partition of " + topic + " has no leader");
    }

    private ByteBuffer batchOf(Task<K, V> task, Exception cause) {
        SerializedRecord letter = letterOf(task, cause, topic, config.groupId);
        List<Header> headers = letter.headers.toList();
        RecordBatchBuilder builder = new RecordBatchBuilder(
                new byte[RecordBatchBuilder.sizeUpperBound(letter.key, letter.value, headers)], Compression.NONE);
        builder.append(System.currentTimeMillis(), letter.key, letter.value, headers);
        return builder.build(RecordBatch.NO_PRODUCER_ID, RecordBatch.NO_PRODUCER_EPOCH, RecordBatch.NO_SEQUENCE);
    }

    private static SerializedRecord letterOf(Task<?, ?> task, Exception cause, String topic, String groupId) {
        Original original = Objects.requireNonNull(task.original);
        String message = cause.toString();
        List<Header> headers = new ArrayList<>(original.headers);
        headers.removeIf(header -> header.key().startsWith(QueueHeaders.DEAD_PREFIX)); // of an earlier copy
        headers.add(header(QueueHeaders.DEAD_TOPIC, task.record.topic()));
        headers.add(header(QueueHeaders.DEAD_PARTITION, task.record.partition()));
        headers.add(header(QueueHeaders.DEAD_OFFSET, task.record.offset()));
        headers.add(header(QueueHeaders.DEAD_GROUP, groupId));
        task.record.deliveryCount().ifPresent(count -> headers.add(header(QueueHeaders.DEAD_DELIVERY_COUNT, count)));
        headers.add(
                header(QueueHeaders.DEAD_MESSAGE, message.substring(0, Math.min(message.length(), MAX_CAUSE_CHARS))));
        SerializedRecord letter = new SerializedRecord(
                topic, task.record.partition(), null, original.key, original.value, new Headers(headers));
        letter.wrapsPartition = true;
        return letter;
    }

    private static Header header(String name, Object value) {
        return new Header(name, value.toString().getBytes(UTF_8));
    }
}
