package io.minikafka.broker.group.verdict;

/** How a group's position and the end of a partition have moved between two moments. */
record Trend(Mark from, Mark to) {
    /** A sample comes up to 5 seconds after a commit, so the backlog varies by the writes of some seconds. */
    private static final long NOISE_MS = 10_000;

    /** @param expiresInMs of the record at {@code position}; 0 unless it is near {@code retention.ms} */
    record Mark(long timeMs, long position, long end, long expiresInMs) {
        long backlog() {
            return Math.max(0, end - position);
        }
    }

    long spanMs() {
        return Math.max(1, to.timeMs - from.timeMs);
    }

    long growth() {
        return to.backlog() - from.backlog();
    }

    boolean isSignificant() {
        return (double) Math.abs(growth()) > writtenPerMs() * NOISE_MS;
    }

    double readPerMs() {
        return (double) Math.max(0, to.position - from.position) / spanMs();
    }

    double writtenPerMs() {
        return (double) Math.max(0, to.end - from.end) / spanMs();
    }

    /** For a shrinking backlog. */
    long caughtUpInMs() {
        return Math.round((double) to.backlog() * spanMs() / -growth());
    }

    /** For a shrinking backlog: whether {@code retention.ms} gains on the group, and may reach it first. */
    boolean losesToRetention() {
        return to.expiresInMs != 0 && to.expiresInMs < from.expiresInMs && to.expiresInMs < caughtUpInMs();
    }
}
