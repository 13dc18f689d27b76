package io.minikafka.broker.log.producer;

import io.minikafka.broker.overload.Budget;
import java.time.Duration;
import java.util.List;

/**
 * Keeps a quarter of the budget for producers free, so that new ones need not wait for logs to which nobody writes any more. It
 * removes the producers that have been silent for the longest time, in whichever log, but none that may still retry.
 *
 * <p>Threads: any; takes the append lock of one log at a time.
 */
public final class ProducerSweep {
    private static final long FIRST_SILENCE_MS = Duration.ofDays(1).toMillis();

    /** The producers of one log. */
    public interface Log {
        /** Removes producers that have been silent for so long, down to {@code kept}. */
        void makeRoom(long silenceMs, int kept);
    }

    private ProducerSweep() {}

    static boolean isNeeded(Budget budget) {
        return budget.used() > budget.limit() - budget.limit() / 4;
    }

    public static void run(List<Log> logs, Budget budget) {
        for (int kept : new int[] {ProducerStates.FEW_PRODUCERS, 0}) { // a busy log gives way before a quiet one
            long silenceMs = 2 * FIRST_SILENCE_MS;
            while (isNeeded(budget) && silenceMs > ProducerStates.RETRY_MS) {
                silenceMs = Math.max(ProducerStates.RETRY_MS, silenceMs / 2);
                for (Log log : logs) {
                    log.makeRoom(silenceMs, kept);
                }
            }
        }
    }
}
