package io.minikafka.broker.cluster.repair;

import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.log.RepairedSegment;
import io.minikafka.broker.log.recovery.Damage;
import io.minikafka.broker.log.recovery.LogCheck;
import io.minikafka.broker.log.segment.LogView;
import io.minikafka.broker.log.segment.Segment;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.topic.Partition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * One attempt to repair one segment. A corrupt segment is written anew from its intact batches and those of other replicas, and a gap gets a
 * new segment. Only a follower can change its log, so a leader just finds out whether another replica has the records.
 *
 * <p>Threads: the cleaner's. Each step moves about one megabyte, so that retention and compaction go on.
 */
final class SegmentRepair {
    private static final Logger LOG = LoggerFactory.getLogger(SegmentRepair.class);

    enum Outcome {
        REPAIRED,
        /** The offsets are intact or deleted by now. */
        UNNECESSARY,
        /** No replica has the records. */
        LOST
    }

    private final Partition replica;
    private final PartitionLog log;
    private final RepairContext context;
    private final CompletableFuture<Outcome> outcome = new CompletableFuture<>();

    private Damage damage; // null before it is confirmed, as the next one
    private Segment segment;
    private long endOffset; // where the next segment begins
    private long offset; // to be copied next
    private long lacksUpTo; // this replica has nothing between the offset and this one
    private RepairedSegment copy; // null until a replica is known to have the records

    SegmentRepair(Partition replica, RepairContext context) {
        this.replica = replica;
        this.log = replica.log();
        this.context = context;
    }

    /** Completes on the cleaner's thread, and fails if the repair has to be tried again. */
    CompletableFuture<Outcome> run(Damage suspected) {
        later(() -> confirm(suspected), 0);
        return outcome;
    }

    private void confirm(Damage suspected) throws IOException {
        Optional<Damage> found = log.damage()
                .check()
                .step(suspected.from(), OtherCopies.PART_BYTES)
                .damage();
        if (found.isEmpty()) {
            outcome.complete(Outcome.UNNECESSARY);
            return;
        }
        damage = found.get();
        List<Damage> all = log.damage().all();
        long last = all.isEmpty() ? damage.from() : all.get(all.size() - 1).from();
        log.rollIf(active -> active.segment().baseOffset() <= last, log.nowMs());
        LogView view = log.view();
        segment = view.segment(view.indexOf(damage.from()));
        endOffset = view.endOffsetOf(view.indexOf(damage.from()));
        offset = Math.max(damage.from(), view.logStartOffset());
        if (offset < damage.upTo()) {
            askOthers(damage.upTo(), this::probed);
        } else {
            if (all.stream().noneMatch(other -> other.from() < endOffset && other.upTo() > offset)) {
                log.damage().expectRepair(damage); // a trim has given up all that was lost, so a leader hands over
            }
            beginCopy();
        }
    }

    private void probed(LogCheck.Part part) {
        if (part.isIntact()) {
            // Other corrupt bytes could still prevent the repair, and the leadership would move back and forth.
            if (damage.kind() == Damage.Kind.MISSING || log.damage().all().size() == 1) {
                log.damage().expectRepair(damage);
            }
            beginCopy();
        } else if (damage.kind() == Damage.Kind.MISSING && part.nextOffset() < damage.upTo()) {
            offset = part.nextOffset();
            askOthers(damage.upTo(), this::probed);
        } else {
            giveUp();
        }
    }

    private void beginCopy() {
        if (context.replicas().leads(replica)) {
            throw notNow("this broker leads the partition, and an intact replica has to take over first");
        }
        if (damage.kind() == Damage.Kind.CORRUPT) {
            offset = Math.max(segment.baseOffset(), log.logStartOffset());
        } else {
            lacksUpTo = endOffset;
        }
        copy = new RepairedSegment(log, offset);
        later(this::copyNext, 0);
    }

    private void copyNext() throws IOException {
        if (log.isClosed()
                || segment.isDeleted()
                || offset < log.logStartOffset()
                || endOffset <= log.logStartOffset()) {
            outcome.complete(Outcome.UNNECESSARY); // the next attempt sees what is left
        } else if (offset >= endOffset) {
            install();
        } else if (offset < lacksUpTo) {
            askOthers(lacksUpTo, this::received);
        } else {
            LogCheck.Part own =
                    log.damage().check().read(offset, endOffset, OtherCopies.PART_BYTES, LogCheck.Gaps.EXPECTED);
            if (own.isIntact()) {
                append(own);
            } else {
                lacksUpTo = own.nextOffset();
            }
            later(this::copyNext, 0);
        }
    }

    private void received(LogCheck.Part part) throws IOException {
        if (part.isIntact()) {
            append(part);
            boolean isFull =
                    lacksUpTo == endOffset && copy.sizeInBytes() >= log.config().segmentBytes();
            later(
                    isFull ? this::install : this::copyNext,
                    context.throttle()
                            .take(part.batches().remaining(), context.clock().nanos()));
        } else if (offset > copy.baseOffset() && isInGap()) {
            install();
        } else {
            // A copy without the corrupt batch would let readers skip it unnoticed.
            log.damage().giveUp(offset, lacksUpTo);
            giveUp();
        }
    }

    private boolean isInGap() {
        return log.damage().all().stream()
                .anyMatch(gap -> gap.kind() == Damage.Kind.MISSING && gap.from() <= offset && gap.upTo() == endOffset);
    }

    private void append(LogCheck.Part part) throws IOException {
        if (part.nextOffset() <= offset || part.nextOffset() > endOffset) {
            throw notNow("the batches from offset " + offset + " end at " + part.nextOffset() + ", and the segment at "
                    + endOffset);
        }
        copy.append(part.batches());
        offset = part.nextOffset();
    }

    private void install() throws IOException {
        copy.finish(offset);
        boolean wasUnconfirmed = log.damage().isUnconfirmed(damage);
        then(copy.flushLog().thenCompose(flushed -> context.replicas().install(copy)), installed -> {
            if (wasUnconfirmed) {
                LOG.warn(
                        "{}: offsets {} to {} were missing in {}, and are copied again",
                        replica.id(),
                        copy.baseOffset(),
                        offset - 1,
                        log.folder());
            } else if (damage.upTo() <= copy.baseOffset()) {
                LOG.info("{}: the corrupt bytes before offset {} are removed", replica.id(), copy.baseOffset());
            } else {
                LOG.info(
                        "{}: offsets {} to {} are repaired",
                        replica.id(),
                        Math.max(damage.from(), copy.baseOffset()),
                        Math.min(offset, Math.max(lacksUpTo, damage.upTo())) - 1);
            }
            outcome.complete(Outcome.REPAIRED);
        });
    }

    private void giveUp() {
        if (log.damage().isUnconfirmed(damage)) {
            LOG.info("{}: no replica has offsets before {}, so the log begins there", replica.id(), damage.upTo());
            log.deleteRecordsBefore(damage.upTo());
            outcome.complete(Outcome.UNNECESSARY);
            return;
        }
        log.damage().giveUp(damage.from(), damage.upTo());
        outcome.complete(Outcome.LOST);
    }

    private static BrokerException notNow(String why) {
        return new BrokerException(ErrorCode.KAFKA_STORAGE_ERROR, why);
    }

    /** Deletes an unfinished copy. */
    void close() {
        try {
            if (copy != null) {
                copy.close();
            }
        } catch (IOException e) {
            LOG.warn("{}: the next start deletes an unfinished repair: {}", replica.id(), e.toString());
        }
    }

    private interface Continuation<T> {
        void accept(T result) throws IOException;
    }

    private void askOthers(long upTo, Continuation<LogCheck.Part> next) {
        then(context.others().read(replica, offset, upTo), next);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the step gets the failure
    private <T> void then(CompletableFuture<T> future, Continuation<T> next) {
        future.whenComplete((result, failure) -> later(() -> next.accept(future.join()), 0));
    }

    @SuppressWarnings("FutureReturnValueIgnored") // the outcome gets the failure
    private void later(FileSystem.Change step, long delayNanos) {
        try {
            context.cleaner()
                    .schedule(
                            () -> {
                                try {
                                    step.run();
                                } catch (IOException | RuntimeException | Error e) {
                                    outcome.completeExceptionally(e);
                                }
                            },
                            delayNanos,
                            TimeUnit.NANOSECONDS);
        } catch (RejectedExecutionException e) {
            LOG.debug("The broker stops", e);
        }
    }
}
