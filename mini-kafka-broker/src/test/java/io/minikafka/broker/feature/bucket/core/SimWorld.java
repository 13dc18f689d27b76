package io.minikafka.broker.feature.bucket.core;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.RecordBatch;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.concurrent.Executor;
import java.util.function.Consumer;
import java.util.function.Supplier;

/**
 * The clock, the randomness and the findings of one simulation. The core blocks, so everything else happens inside its calls: see
 * {@link #move}.
 */
final class SimWorld {
    static final long HISTORY_MS = 4_000;
    static final Executor DIRECT = Runnable::run;

    /** With an odd seed, most actions and faults concern the tiered topic. With an even one, that topic is idle. */
    final boolean hasTiering;

    final Random random;
    final BackupLimits limits;
    final Set<Situation> reached = EnumSet.noneOf(Situation.class);
    final InstantSource clock = () -> Instant.ofEpochMilli(this.nowMs);
    private final List<SimBatch> batches = new ArrayList<>();
    long nowMs = 1_000_000;
    boolean hasFaults;
    boolean rollsAtRandom = true;
    Consumer<SimBroker> duringCall = caller -> {};
    private AssertionError finding; // kept here, because the core wraps or ignores the failures of futures

    /** Unwinds a process that was killed. */
    static final class Killed extends RuntimeException {
        private static final long serialVersionUID = 1L;

        Killed() {
            super("killed", null, false, false);
        }
    }

    SimWorld(long seed) {
        hasTiering = seed % 2 != 0;
        random = new Random(new SplittableRandom(seed).nextLong());
        limits = new BackupLimits(oneIn(2) ? 230 : 600, 220, 400, 3 + random.nextInt(5), () -> HISTORY_MS);
    }

    boolean oneIn(int count) {
        return random.nextInt(count) == 0;
    }

    boolean faultOneIn(int count) {
        return hasFaults && oneIn(count);
    }

    <T> T pick(Collection<T> choices) {
        return List.copyOf(choices).get(random.nextInt(choices.size()));
    }

    void reach(Situation situation) {
        reached.add(situation);
    }

    void reachIf(boolean isReached, Situation situation) {
        if (isReached) {
            reach(situation);
        }
    }

    SimBatch newBatch(SimBatch.Meaning meaning, long offset, int records, int epoch) {
        SimBatch batch = new SimBatch(batches.size(), meaning, offset, records, epoch);
        batches.add(batch);
        return batch;
    }

    SimBatch recognize(RecordBatch restored) {
        SimBatch batch = batches.get((int) restored.baseTimestamp());
        check(batch.bytes().equals(restored.slice()), () -> "a damaged batch is restored: " + batch);
        return batch;
    }

    /** Lets other things happen while {@code caller} waits, which is null for a restore. */
    void move(SimBroker caller) {
        nowMs++;
        if (hasFaults) {
            duringCall.accept(caller);
        }
    }

    void check(boolean holds, Supplier<String> otherwise) {
        if (!holds) {
            throw fail(otherwise.get(), null);
        }
    }

    AssertionError fail(String message, Throwable cause) {
        if (finding == null) {
            finding = new AssertionError("at " + nowMs + ": " + message, cause);
        }
        return finding;
    }

    /** Runs a task of the core, and returns its failure if that is one of the expected kinds. */
    Optional<RuntimeException> attempt(Runnable task) {
        RuntimeException failure = null;
        try {
            task.run();
        } catch (RuntimeException e) {
            boolean isWrapped = e instanceof BrokerException wrapper && wrapper.code() == ErrorCode.INTERNAL_ERROR;
            Throwable cause = isWrapped ? e.getCause() : e;
            if (!(cause instanceof BrokerException || cause instanceof Killed)) {
                throw fail("Throws " + cause, cause);
            }
            failure = e;
        }
        if (finding != null) {
            throw finding;
        }
        return Optional.ofNullable(failure);
    }
}
