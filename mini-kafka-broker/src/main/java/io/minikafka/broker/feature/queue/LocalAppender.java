package io.minikafka.broker.feature.queue;

import io.minikafka.broker.records.BatchWriter;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.PartitionRole;
import io.minikafka.broker.topic.Safety;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.TopicIdPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.nio.ByteBuffer;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * Writes to the partitions that this broker leads, and syncs them: the original of a dead letter is deleted next, and a power cut
 * must not take both.
 */
record LocalAppender(TopicRegistry registry, BatchWriter writer, ScheduledExecutorService timers) implements Appender {
    @Override
    public CompletableFuture<Void> append(TopicIdPartition id, ByteBuffer batch) {
        Partition partition =
                registry.partition(Access.BROKER, AclOperation.WRITE, id.partition, Optional.of(id.topicId));
        PartitionRole role = partition.role();
        role.requireWritable(true);
        long last = writer.writeDeadLetter(partition, batch).lastOffset();
        CompletableFuture<Void> committed = partition.whenSafe(role, last + 1, Safety.SYNC);
        Future<?> timer = timers.schedule(
                () -> committed.completeExceptionally(BrokerException.ofElement(
                        ErrorCode.REQUEST_TIMED_OUT,
                        "the record is not on the disk and on all replicas in sync of " + id.partition + " after "
                                + TIMEOUT_MS + " ms")),
                TIMEOUT_MS,
                TimeUnit.MILLISECONDS);
        return committed.whenComplete((safe, failure) -> timer.cancel(false));
    }
}
