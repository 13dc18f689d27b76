package io.minikafka.broker.feature.bucket;

import io.minikafka.broker.config.BucketConfig;
import io.minikafka.broker.feature.bucket.core.Bucket;
import io.minikafka.broker.feature.bucket.core.Catalog;
import io.minikafka.broker.feature.bucket.core.Follower;
import io.minikafka.broker.feature.bucket.core.Losses;
import io.minikafka.broker.feature.bucket.core.Verifier;
import io.minikafka.common.error.BrokerException;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.Queue;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs the {@link Verifier} at a limited rate while this broker drives the backup, and hands what it finds to the driver. A pass begins
 * with a listing, which finds missing and truncated objects at once. It continues after a restart.
 *
 * <p>Threads: {@code thread} owns the fields.
 */
final class Verifications {
    private static final Logger LOG = LoggerFactory.getLogger(Verifications.class);

    /** A smaller object counts as this size, which limits the rate of requests. */
    private static final int MIN_BYTES = 64 << 10;

    private static final Duration POLL = Duration.ofSeconds(1);
    private static final Duration RETRY_AFTER = Duration.ofMinutes(1);
    private static final Duration STORE_EVERY = Duration.ofMinutes(1);
    private static final Duration FIRST_AFTER = Duration.ofMinutes(10);

    private final Bucket bucket;
    private final Follower follower;
    private final BucketFile file;
    private final BackupStatus status;
    private final BucketConfig config;
    private final ScheduledExecutorService thread;
    private final Queue<Verifier.Position> toRecheck = new ArrayDeque<>();
    private final long startedNanos = System.nanoTime();
    private Consumer<Losses> driver; // null before the start
    private VerificationState state; // null until it is read
    private Verifier pass; // null between passes
    private long storedNanos = startedNanos;

    Verifications(
            Bucket bucket,
            Follower follower,
            BucketFile file,
            BackupStatus status,
            BucketConfig config,
            ScheduledExecutorService thread) {
        this.bucket = bucket;
        this.follower = follower;
        this.file = file;
        this.status = status;
        this.config = config;
        this.thread = thread;
    }

    /** @param driver gets each finding, and returns when it has taken it */
    void start(Consumer<Losses> driver) {
        this.driver = driver;
        thread.execute(this::run);
    }

    @SuppressWarnings("FutureReturnValueIgnored") // it fails only when the broker stops
    private void run() {
        Duration pause;
        try {
            pause = step();
            status.verifying(Optional.empty());
        } catch (RuntimeException | OutOfMemoryError e) { // the next attempt may succeed
            LOG.debug("The verification of the backup is interrupted", e);
            status.verifying(Optional.of(BrokerException.of(e).getMessage()));
            pause = atMostInterval(RETRY_AFTER);
        }

        thread.schedule(this::run, pause.toNanos(), TimeUnit.NANOSECONDS);
    }

    /** Returns the time until the next step. */
    private Duration step() {
        if (state == null) {
            state = VerificationState.read(file.verification());
            toRecheck.addAll(state.damaged()); // the driver's knowledge of them has ended with the last process
            status.verified(state.last());
        }
        Catalog catalog = follower.catalogOrEmpty();
        if (config.verifyBytesPerSecond() == 0 || !status.isSaving() || catalog.mustBeFull()) {
            return POLL;
        }
        if (!toRecheck.isEmpty()) {
            Verifier.Checked checked = Verifier.segmentAt(bucket, catalog, toRecheck.element());
            toRecheck.remove();
            return report(checked);
        }
        if (pass == null) {
            return isDue() ? begin(catalog) : POLL;
        }
        return pass.next(catalog).map(this::advance).orElseGet(this::end);
    }

    private boolean isDue() {
        if (state.isInPass()) {
            return true;
        }
        return state.last().timeMs() < 0
                ? System.nanoTime() - startedNanos
                        >= atMostInterval(FIRST_AFTER).toNanos()
                : Math.abs(System.currentTimeMillis() - state.last().timeMs())
                        >= config.verifyInterval().toMillis();
    }

    private Duration atMostInterval(Duration time) {
        return Collections.min(List.of(time, config.verifyInterval()));
    }

    private Duration begin(Catalog catalog) {
        Losses listed = Losses.listed(bucket, catalog);
        state = state.isInPass() ? state : state.begun();
        pass = new Verifier(bucket, catalog.head().number(), state.position());
        return advance(new Verifier.Checked(0, listed));
    }

    private Duration advance(Verifier.Checked checked) {
        state = state.after(pass.position(), checked.losses());
        Duration pause = report(checked);
        if (!checked.losses().isEmpty() || System.nanoTime() - storedNanos >= STORE_EVERY.toNanos()) {
            store();
        }
        return pause;
    }

    /** A loss causes a round, so it slows the pass down. */
    private Duration report(Verifier.Checked checked) {
        Duration pause =
                Duration.ofSeconds(Math.max(MIN_BYTES, checked.bytes())).dividedBy(config.verifyBytesPerSecond());
        if (checked.losses().isEmpty()) {
            return pause;
        }
        driver.accept(checked.losses());
        return pause.plus(POLL);
    }

    private Duration end() {
        pass = null;
        state = state.ended(System.currentTimeMillis());
        store();
        status.verified(state.last());
        LOG.info(
                "Verified {}: {} objects were missing or damaged",
                config.url(),
                state.last().damagedObjects());
        return POLL;
    }

    private void store() {
        storedNanos = System.nanoTime();
        file.storeVerification(state.toJson());
    }
}
