package io.minikafka.cli.copy;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.InitProducerId;
import io.minikafka.common.api.Produce;
import io.minikafka.common.client.Cluster;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.error.ErrorDetail;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

/** Writes and finds whole batches in the target. A producer cannot do this, because it chooses its own id and sequences. */
record TargetLog(Session session, CopyJob job, Leaders leaders, String topicId) {
    private static final int FETCH_BYTES = 1 << 20;

    long newProducerId() {
        try {
            return leaders.callAny(new InitProducerId.Request()).producerId;
        } catch (CliException e) {
            // The request names no topic, so its refusal does not say which ACL is missing.
            if (e.getCause() instanceof BrokerException cause
                    && cause.code() == ErrorCode.CLUSTER_AUTHORIZATION_FAILED) {
                throw session.failure(new BrokerException(
                                ErrorCode.TOPIC_AUTHORIZATION_FAILED,
                                cause.getMessage().replace("to any topic", "topic " + job.target()),
                                cause)
                        .with(ErrorDetail.TOPIC, job.target()));
            }
            throw e;
        }
    }

    /**
     * Writes one batch to each of these partitions, all at the same time. The broker does not write a batch again that it already has.
     *
     * @return the offset after each batch
     */
    Map<Integer, Long> append(Map<Integer, ByteBuffer> batches) {
        Map<Integer, Long> ends = new TreeMap<>();
        return session.retrying(() -> {
            Cluster view = leaders.lookUp(job.target());
            Map<Integer, CompletableFuture<Produce.Written>> answers = new TreeMap<>();
            batches.forEach((partition, batch) -> {
                if (!ends.containsKey(partition)) {
                    answers.put(partition, send(view, partition, batch));
                }
            });
            answers.forEach((partition, answer) -> {
                Produce.Written written = session.get(answer);
                leaders.requireNone(job.target(), written.error);
                ends.put(
                        partition,
                        written.baseOffset
                                + RecordBatch.at(batches.get(partition), 0).recordCount());
            });
            return ends;
        });
    }

    /**
     * Looks for the pending batch of a partition.
     *
     * @return the offset after it; empty if it is safe to send the batch again
     */
    OptionalLong find(int partition, Position at, long startOffset, long endOffset) {
        Position.Pending wanted = at.pendingIn(partition).orElseThrow();
        int sequence = wanted.sequences().get(partition);
        boolean hasGaps = startOffset > at.targetOffset(partition);
        long next = Math.max(startOffset, at.targetOffset(partition));
        while (next < endOffset) {
            long asked = next;
            for (RecordBatch batch : RecordBatches.in(leaders.fetch(job.to(partition), topicId, asked, FETCH_BYTES))) {
                if (batch.producerId() == wanted.producerId() && batch.baseSequence() == sequence) {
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
            throw job.cannotContinue(
                    job.to(partition) + " has deleted records from offset " + at.targetOffset(partition)
                            + " on, so it is unknown whether the last batch before the interruption was written");
        }
        return OptionalLong.empty();
    }

    private boolean remembers(int partition, long producerId) {
        TopicPartition id = job.to(partition);
        return session.get(session.admin().describeProducers(List.of(id)).value(id)).stream()
                .anyMatch(producer -> producer.producerId() == producerId);
    }

    private CompletableFuture<Produce.Written> send(Cluster view, int partition, ByteBuffer batch) {
        Produce.Partition element = new Produce.Partition(
                job.target(), partition, Optional.of(topicId), batch.remaining(), Optional.empty());
        Produce.Request request = new Produce.Request(Produce.ACKS_ALL, leaders.timeoutMs(), List.of(element));
        return leaders.call(view, job.to(partition), request, batch).thenApply(reply -> {
            try (reply) {
                return reply.result().partitions.get(0);
            }
        });
    }
}
