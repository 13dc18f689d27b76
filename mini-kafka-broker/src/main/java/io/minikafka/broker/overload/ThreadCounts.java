package io.minikafka.broker.overload;

/** How many threads serve clients. Each needs some heap for its current batch, so a small heap limits them on a large machine. */
public final class ThreadCounts {
    /** Inline work decompresses up to 4 MiB. */
    private static final long LOOP_BYTES = 7_500_000;

    /** Offloaded work holds a decompressed batch of up to 8 MiB, and what it makes of it. */
    private static final long OFFLOAD_BYTES = 15_000_000;

    private ThreadCounts() {}

    /** The default of {@code num.network.threads}. */
    public static int eventLoops() {
        return Math.max(2, fitting(Runtime.getRuntime().availableProcessors(), LOOP_BYTES));
    }

    /** The number of workers, and that of writers. */
    public static int offloadThreads(int eventLoops) {
        return Math.max(1, fitting(eventLoops, OFFLOAD_BYTES));
    }

    private static int fitting(int wanted, long bytesOfEach) {
        return (int) Math.min(wanted, HeapBudgets.THREADS.bytes() / bytesOfEach);
    }
}
