package io.minikafka.cli.copy;

import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.Fetch;
import io.minikafka.common.api.InitProducerId;
import io.minikafka.common.api.Produce;
import io.minikafka.common.client.ClientConfig;
import io.minikafka.common.client.ClientThread;
import io.minikafka.common.client.ClusterClient;
import io.minikafka.common.config.ClientSettings;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import io.minikafka.common.rpc.Reply;
import io.minikafka.common.rpc.RpcCall;
import io.minikafka.common.rpc.RpcError;
import io.netty.buffer.ByteBufUtil;
import io.netty.buffer.Unpooled;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;

/** Writes and finds whole batches in the target. A producer cannot do this, because it chooses its own id and sequences. */
final class TargetLog implements AutoCloseable {
    private static final int ACKS_ALL = -1;
    private static final int FETCH_BYTES = 1 << 20;

    private final Session session;
    private final CopyJob job;
    private final Optional<String> topicId;
    private final Duration timeout;
    private final ClientThread thread;
    private final ClusterClient cluster;

    TargetLog(Session session, CommonOptions common, CopyJob job, String topicId) {
        ClientConfig config = ClientConfig.of(
                ClientSettings.of(common.clientSettings()).parse(ClientConfig.KEYS, (name, ofAnotherClient) -> {}));
        this.session = session;
        this.job = job;
        this.topicId = Optional.of(topicId);
        this.timeout = Duration.ofMillis(Math.min(Integer.MAX_VALUE, common.timeoutMs()));
        this.thread = new ClientThread("mini-kafka-copy");
        this.cluster = new ClusterClient(config, thread.loop(), (method, params) -> {});
    }

    long newProducerId() {
        try {
            return session.retrying(() -> session.get(cluster.callAny(new InitProducerId.Request()))).producerId;
        } catch (CliException e) {
            // The request names no topic, so its refusal does not say which ACL is missing.
            if (e.getCause() instanceof BrokerException cause
                    && cause.code() == ErrorCode.CLUSTER_AUTHORIZATION_FAILED) {
                throw session.failure(BrokerException.ofElement(
                        ErrorCode.TOPIC_AUTHORIZATION_FAILED,
                        cause.getMessage().replace("to any topic", "topic " + job.target())));
            }
            throw e;
        }
    }

    /** Returns the offset after the batch. The broker does not write a batch again that it already has. */
    long append(int partition, ByteBuffer batch) {
        Produce.Request request = new Produce.Request(
                ACKS_ALL,
                (int) timeout.toMillis(),
                List.of(new Produce.Partition(job.target(), partition, topicId, batch.remaining(), Optional.empty())));
        return session.retrying(() -> {
            try (Reply<Produce.Result> reply = callLeader(partition, request, batch)) {
                Produce.Written written = reply.result().partitions.get(0);
                requireNone(written.error);
                return written.baseOffset + RecordBatch.at(batch, 0).recordCount();
            }
        });
    }

    /**
     * Looks for the pending batch of a checkpoint.
     *
     * @return the offset after it; empty if it is safe to send the batch again
     */
    OptionalLong find(int partition, Checkpoint at, long startOffset, long endOffset) {
        Checkpoint.Pending wanted = at.pending().orElseThrow();
        boolean hasGaps = startOffset > at.targetOffset();
        long next = Math.max(startOffset, at.targetOffset());
        while (next < endOffset) {
            long asked = next;
            for (RecordBatch batch : RecordBatches.in(fetch(partition, asked))) {
                if (batch.producerId() == wanted.producerId() && batch.baseSequence() == wanted.baseSequence()) {
                    return OptionalLong.of(batch.nextOffset());
                }
                hasGaps |= batch.baseOffset() > next || batch.recordCount() == 0;
                next = batch.nextOffset();
            }
            if (next <= asked) {
                hasGaps = true;
                break;
            }
        }
        if (hasGaps && !remembers(partition, wanted.producerId())) {
            throw job.cannotContinue(job.to(partition) + " has deleted records from offset " + at.targetOffset()
                    + " on, so it is unknown whether the last batch before the interruption was written");
        }
        return OptionalLong.empty();
    }

    @Override
    public void close() {
        cluster.close();
        thread.close();
    }

    private boolean remembers(int partition, long producerId) {
        TopicPartition id = job.to(partition);
        return session.get(session.admin().describeProducers(List.of(id)).value(id)).stream()
                .anyMatch(producer -> producer.producerId() == producerId);
    }

    private ByteBuffer fetch(int partition, long offset) {
        Fetch.Request request = new Fetch.Request(
                (int) timeout.toMillis() / 2,
                1,
                FETCH_BYTES,
                IsolationLevel.READ_UNCOMMITTED,
                false,
                List.of(new Fetch.Partition(job.to(partition), topicId, offset, FETCH_BYTES)));
        return session.retrying(() -> {
            try (Reply<Fetch.Result> reply = callLeader(partition, request, ByteBuffer.allocate(0))) {
                requireNone(reply.result().partitions.get(0).error);
                return ByteBuffer.wrap(ByteBufUtil.getBytes(reply.attachment()));
            }
        });
    }

    private <R> Reply<R> callLeader(int partition, RpcCall<R> request, ByteBuffer attachment) {
        return session.get(cluster.refresh(List.of(job.target()), false)
                .thenCompose(view -> {
                    OptionalInt leader = view.topic(job.target())
                            .map(topic -> topic.leader(partition))
                            .orElse(OptionalInt.empty());
                    // Any broker can say why a partition has no leader.
                    return leader.isPresent() ? cluster.connection(leader.getAsInt()) : cluster.any();
                })
                .thenComposeAsync(
                        broker -> broker.call(request, Unpooled.wrappedBuffer(attachment), timeout), thread.loop()));
    }

    private void requireNone(Optional<RpcError> error) {
        if (error.isPresent()) {
            throw error.get().code == ErrorCode.INCONSISTENT_TOPIC_ID
                    ? job.recreated(job.target())
                    : session.failure(error.get().exception());
        }
    }
}
