package io.minikafka.broker.feature.bucket;

import io.minikafka.broker.config.BucketConfig;
import io.minikafka.broker.feature.bucket.core.Driver;
import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.broker.feature.bucket.core.OwnerFile;
import io.minikafka.broker.feature.bucket.core.PointChoice;
import io.minikafka.broker.feature.bucket.core.PointHead;
import io.minikafka.broker.feature.bucket.core.Sweeper;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What the driver knows about the health of the backup. It logs each change of it once.
 *
 * <p>Threads: any. The monitor of {@code lock} guards the fields.
 */
public final class BackupStatus {
    private static final Logger LOG = LoggerFactory.getLogger(Backup.class);
    private static final int LATE_INTERVALS = 6;
    private static final long MIN_LATE_MS = 30_000;
    private static final int MAX_EVENTS = 10;

    private final BucketConfig config;
    private final OwnerFile owner;
    private final UnsavedTime unsavedTime;
    private final InstantSource clock;
    private final Object lock = new Object();
    private final Deque<Event> events = new ArrayDeque<>();
    private long drivingSinceMs = -1;
    private long savedUpToMs = -1;
    private long lastPointMs = -1; // of the newest complete restore point
    private long restorableFromMs = -1;
    private long roundSinceMs = -1; // when the running round began
    private boolean isIdle;
    private Optional<PointHead> head = Optional.empty();
    private Optional<BrokerException> failure = Optional.empty();
    private Optional<String> sweepFailure = Optional.empty();
    private List<String> unreadable = List.of();
    private Verified verified = Verified.NEVER;
    private Optional<String> verifyFailure = Optional.empty();

    /** Something that an operator should know for as long as the history reaches back to it. */
    private record Event(long timeMs, String message) {}

    /** The end and the result of a verification. */
    public record Verified(long timeMs, long damagedObjects) {
        static final Verified NEVER = new Verified(-1, 0);
    }

    /** The state at one moment. A time is -1 if it is not known. */
    public record Summary(
            String url,
            long savedUpToMs,
            long restorableFromMs,
            long unsavedMs,
            List<String> faults,
            List<String> warnings,
            Verified verified) {}

    BackupStatus(BucketConfig config, OwnerFile owner, UnsavedTime unsavedTime, InstantSource clock) {
        this.unsavedTime = unsavedTime;
        this.owner = owner;
        this.config = config;
        this.clock = clock;
    }

    /** A round begins. */
    void driving() {
        synchronized (lock) {
            roundSinceMs = clock.millis();
            drivingSinceMs = drivingSinceMs < 0 ? roundSinceMs : drivingSinceMs;
        }
    }

    void notDriving() {
        synchronized (lock) {
            drivingSinceMs = -1;
            savedUpToMs = -1;
            unreadable = List.of();
            failure = Optional.empty();
            head = Optional.empty();
        }
    }

    void ended(Driver.Outcome outcome) {
        PointHead now = outcome.catalog().head();
        // The first restore point of a new broker leaves two tags: its own, and that of its absent predecessor.
        boolean wasEmptied =
                outcome.hasWritten() && now.number() == 1 && owner.tags().size() > 2;
        synchronized (lock) {
            outcome.notices().forEach(this::note);
            if (wasEmptied || outcome.isAfterDamage()) {
                noteNewChain(now, wasEmptied);
            }
            if (failure.isPresent() || head.isEmpty()) {
                LOG.info("Saving to {}, where the newest restore point is number {}", config.url(), now.number());
            }
            if (!now.unsaved().isEmpty()
                    && !now.unsaved()
                            .keySet()
                            .equals(head.map(PointHead::unsaved)
                                    .orElse(Map.of())
                                    .keySet())) {
                LOG.warn("{}", unsaved(now));
            }
            outcome.cutBack().forEach(this::noteCutBack);
            unreadable = outcome.unreadable().stream().limit(MAX_EVENTS).toList();
            failure = Optional.empty();
            head = Optional.of(now);
            roundSinceMs = -1;
            isIdle = !outcome.hasWritten() && now.isComplete();
            if (now.isComplete()) {
                savedUpToMs = outcome.timeMs();
                lastPointMs = now.timeMs();
                restorableFromMs = restorableFromMs < 0 && now.isFull() ? now.timeMs() : restorableFromMs;
            }
        }
    }

    private void noteNewChain(PointHead first, boolean wasEmptied) {
        restorableFromMs = -1;
        note("the backup has begun anew at " + Instant.ofEpochMilli(first.timeMs()) + ", because " + config.url()
                + (wasEmptied
                        ? " had no restore point, although this broker has uploaded before. Unless bucket.url is new,"
                                + " check whether the bucket was emptied, or a volume is not mounted"
                        : " has lost objects, or has damaged restore points. Earlier times may not be restorable"));
    }

    private void noteCutBack(String partition, long roundMs) {
        // Each restore point before the one of that round still has the records.
        note(partition + " has lost records that were saved, and the backup now follows its log. They are still in the"
                + " result of: mini-kafka broker restore --copy --accept-incomplete --at "
                + Instant.ofEpochMilli(Math.max(lastPointMs, roundMs - 1)));
    }

    private void note(String message) {
        LOG.warn("{}", message);
        if (events.size() == MAX_EVENTS) {
            events.removeFirst();
        }
        events.add(new Event(clock.millis(), message));
    }

    void failed(BrokerException why) {
        synchronized (lock) {
            if (failure.filter(earlier -> earlier.code() == why.code()).isEmpty()) {
                if (Failures.isRepeatable(why)) { // as during each restart of a broker
                    LOG.warn("The next restore point has to wait: {}", why.getMessage());
                } else {
                    LOG.error("Nothing is being saved to the bucket: {}", why.getMessage());
                }
            }
            failure = Optional.of(why);
            drivingSinceMs = drivingSinceMs < 0 ? clock.millis() : drivingSinceMs;
            isIdle = false;
        }
    }

    void swept(Sweeper.Result result) {
        synchronized (lock) {
            sweepFailure = Optional.empty();
            restorableFromMs = result.restorableFromMs().orElse(restorableFromMs);
        }
    }

    void freed(PointHead newest) {
        synchronized (lock) {
            restorableFromMs = -1;
            note(config.url() + " was full, so records that have been deleted for longer than bucket.history.ms were"
                    + " removed from it. The restore points up to " + Instant.ofEpochMilli(newest.timeMs())
                    + " may lack records");
        }
    }

    void sweepFailed(BrokerException why) {
        synchronized (lock) {
            if (!Failures.isRepeatable(why) && why.code() != ErrorCode.NETWORK_EXCEPTION) {
                String message = "old objects are not being deleted: " + why.getMessage();
                if (sweepFailure.isEmpty()) {
                    LOG.warn("In {}, {}", config.url(), message);
                }
                sweepFailure = Optional.of(message);
            }
        }
    }

    void verified(Verified result) {
        synchronized (lock) {
            verified = result;
        }
    }

    /** @param interruption why the last step of the verification has failed */
    void verifying(Optional<String> interruption) {
        synchronized (lock) {
            verifyFailure = interruption;
        }
    }

    /** Whether this broker drives, and its last round has succeeded. */
    boolean isSaving() {
        synchronized (lock) {
            return head.isPresent() && failure.isEmpty();
        }
    }

    /** Stores the beginning of an outage, or its end. It waits for the disk. */
    void storeUnsavedTime() {
        long lateSinceMs;
        long savedMs;
        synchronized (lock) {
            boolean isLate =
                    hasOutage() || summary().unsavedMs() > config.interval().toMillis() + MIN_LATE_MS / 3;
            lateSinceMs = isLate ? unsavedSinceMs() : -1;
            savedMs = savedUpToMs;
        }
        unsavedTime.update(lateSinceMs, savedMs);
    }

    private boolean hasOutage() {
        return failure.filter(why -> !Failures.isRepeatable(why)).isPresent();
    }

    private long unsavedSinceMs() {
        return savedUpToMs < 0 ? unsavedTime.sinceMs(drivingSinceMs, hasOutage()) : savedUpToMs;
    }

    boolean isFailing() {
        synchronized (lock) {
            return failure.isPresent();
        }
    }

    String whyUnsaved() {
        synchronized (lock) {
            return failure.map(BrokerException::getMessage)
                    .orElse("the upload is still running; the store may be slow or down");
        }
    }

    public Summary summary() {
        synchronized (lock) {
            long nowMs = clock.millis();
            long intervalMs = config.interval().toMillis();
            boolean isSaved = isIdle && (roundSinceMs < 0 || nowMs - roundSinceMs < intervalMs);
            long unsavedMs = isSaved || drivingSinceMs < 0 ? 0 : Math.max(0, nowMs - unsavedSinceMs());
            List<String> faults = new ArrayList<>();
            List<String> warnings = new ArrayList<>();
            if (failure.filter(Failures::isLasting).isPresent()) {
                faults.add(failure.get().getMessage());
            } else if (unsavedMs >= Math.max(MIN_LATE_MS, LATE_INTERVALS * intervalMs)
                    && (failure.isPresent()
                            || head.filter(last -> !last.unsaved().isEmpty()).isEmpty())) {
                warnings.add("changes have been unsaved for " + unsavedMs / 1000 + " s: " + whyUnsaved());
            }
            head.filter(last -> !last.unsaved().isEmpty()).ifPresent(last -> faults.add(unsaved(last)));
            faults.addAll(unreadable);
            sweepFailure.ifPresent(warnings::add);
            verifyFailure
                    .filter(why -> isSaving())
                    .ifPresent(why -> warnings.add("the verification is interrupted: " + why));
            events.removeIf(event -> nowMs - event.timeMs > config.history().toMillis());
            events.forEach(event -> warnings.add(event.message));
            return new Summary(
                    config.url(),
                    savedUpToMs,
                    restorableFromMs,
                    unsavedMs,
                    faults,
                    warnings,
                    drivingSinceMs < 0 ? Verified.NEVER : verified);
        }
    }

    private static String unsaved(PointHead head) {
        return "the backup has only an earlier state of " + PointChoice.unsavedOf(head);
    }
}
