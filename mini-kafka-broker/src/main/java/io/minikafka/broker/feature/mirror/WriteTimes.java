package io.minikafka.broker.feature.mirror;

/**
 * In which seconds a partition or topic of the source got records, for the 64 seconds up to the last of them. Pure.
 *
 * @param lastSecond since the epoch
 * @param seconds bit n is set if there were records n seconds before {@code lastSecond}
 */
record WriteTimes(long lastSecond, long seconds) {
    public static final WriteTimes NONE = new WriteTimes(0, 0);

    /** The longest silence after which another write is still expected. */
    static final long LONGEST_WAIT_MS = waitAfter(Long.SIZE - 1);

    /** Adds a write at this time, in milliseconds since the epoch. */
    WriteTimes with(long timeMs) {
        long second = timeMs / 1000;
        return timeMs < 0 || (second == lastSecond && seconds != 0) ? this : with(new WriteTimes(second, 1));
    }

    WriteTimes with(WriteTimes other) {
        long last = Math.max(lastSecond, other.lastSecond);
        return new WriteTimes(last, secondsBefore(last) | other.secondsBefore(last));
    }

    private long secondsBefore(long last) {
        return last - lastSecond < Long.SIZE ? seconds << (last - lastSecond) : 0;
    }

    /** The longest time between two writes that followed each other; 0 if all came within one second. */
    int longestPauseSeconds() {
        int longest = 0;
        for (long rest = seconds >>> 1; rest != 0; ) {
            int pause = Long.numberOfTrailingZeros(rest) + 1;
            longest = Math.max(longest, pause);
            rest >>>= pause;
        }
        return longest;
    }

    /**
     * For how much longer the next write is to be expected. That is 0 once the silence has lasted clearly longer than any pause.
     *
     * @param quietMs for how long the source is known to have got no records, whatever the clocks say
     */
    long expectedForMs(long nowMs, long quietMs) {
        int pause = longestPauseSeconds();
        long silenceMs = Math.max(quietMs, nowMs - 1000 * (lastSecond + 1));
        return pause == 0 ? 0 : Math.max(0, waitAfter(pause) - silenceMs);
    }

    private static long waitAfter(int pauseSeconds) {
        return 1000 + 1500L * pauseSeconds;
    }
}
