package io.minikafka.broker.cluster.repair;

import io.minikafka.broker.cluster.Peers;
import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.log.recovery.LogCheck;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ReadIntact;
import io.minikafka.common.api.TopicIdPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.RecordBatch;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.Base64;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Supplier;

/** Sends and answers {@code readIntact}. Threads: the cleaner's; the futures complete on any thread. */
public record OtherCopies(int brokerId, MetadataStore metadata, TopicRegistry registry, Peers peers) {
    static final int PART_BYTES = 1 << 20;

    private static final Duration TIMEOUT = Duration.ofSeconds(10);

    /** Asks one replica after the other for the batch at {@code offset}. Fails if none has it, but one has not answered. */
    CompletableFuture<LogCheck.Part> read(Partition replica, long offset, long upTo) {
        PartitionImage image = metadata.image()
                .existing(replica.id().topic())
                .replicas()
                .get(replica.id().partition());
        List<Integer> others = image.replicas().stream()
                .filter(id -> id != brokerId)
                .sorted(Comparator.comparing(id -> !image.isr().contains(id)))
                .toList();
        CompletableFuture<LogCheck.Part> best = CompletableFuture.completedFuture(LogCheck.Part.lacking(upTo));
        for (int other : others) {
            boolean isInSync = image.isr().contains(other);
            boolean isShared = isInSync && image.isr().contains(brokerId) && upTo <= replica.highWatermark();
            ReadIntact.Request request = new ReadIntact.Request(
                    new TopicIdPartition(replica.id(), replica.topicId()),
                    offset,
                    upTo,
                    isShared
                            ? RecordBatch.NO_LEADER_EPOCH
                            : replica.log().epochs().at(upTo - 1),
                    replica.log().replica().removed().mayHaveGaps());
            best = orElse(best, () -> ask(other, isInSync, request));
        }
        return best;
    }

    private static CompletableFuture<LogCheck.Part> orElse(
            CompletableFuture<LogCheck.Part> first, Supplier<CompletableFuture<LogCheck.Part>> second) {
        return first.handle((part, failure) -> failure == null && part.isIntact())
                .thenCompose(isFound -> isFound
                        ? first
                        : second.get()
                                .thenCompose(next -> next.isIntact()
                                        ? CompletableFuture.completedFuture(next)
                                        : first.thenApply(part -> LogCheck.Part.lacking(
                                                Math.min(part.nextOffset(), next.nextOffset())))));
    }

    private CompletableFuture<LogCheck.Part> ask(int other, boolean isInSync, ReadIntact.Request request) {
        return peers.ask(other, request, TIMEOUT).handle((answer, failure) -> {
            if (failure != null) {
                throw BrokerException.of(failure).explaining("broker " + other + " cannot be asked");
            }
            if (answer.differs && isInSync) { // replication or an election is about to settle that
                throw new BrokerException(
                        ErrorCode.OFFSET_NOT_AVAILABLE,
                        "the log of broker " + other + " does not match at offset " + (request.endOffset - 1));
            }
            return new LogCheck.Part(
                    answer.intact,
                    answer.nextOffset,
                    ByteBuffer.wrap(Base64.getDecoder().decode(answer.batches)));
        });
    }

    /** Two logs with the same leader epoch at an offset have the same records up to there. */
    public ReadIntact.Result answer(ReadIntact.Request request) {
        TopicPartition id = request.partition.partition;
        PartitionLog log = registry.replica(id)
                .filter(replica -> replica.topicId().equals(request.partition.topicId))
                .orElseThrow(() -> new BrokerException(
                        ErrorCode.NOT_LEADER_OR_FOLLOWER, "broker " + brokerId + " has no replica of " + id))
                .log();
        log.durability().requireInService();
        boolean isDeleted = request.endOffset <= log.logStartOffset();
        if (log.logEndOffset() < request.endOffset
                || (!isDeleted
                        && request.lastEpoch >= 0
                        && request.lastEpoch != log.epochs().at(request.endOffset - 1))) {
            return new ReadIntact.Result(true, false, request.endOffset, "");
        }
        LogCheck.Part part = log.damage()
                .check()
                .read(
                        request.offset,
                        request.endOffset,
                        PART_BYTES,
                        request.allowsGaps ? LogCheck.Gaps.EXPECTED : LogCheck.Gaps.UNEXPECTED);
        return new ReadIntact.Result(
                false,
                part.isIntact(),
                part.nextOffset(),
                Base64.getEncoder().encodeToString(part.batches().array()));
    }
}
