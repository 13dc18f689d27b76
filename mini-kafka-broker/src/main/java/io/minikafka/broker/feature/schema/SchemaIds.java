package io.minikafka.broker.feature.schema;

import java.time.Instant;

/**
 * Decides which id a new schema gets. Ids count up from 1, and none may get a second schema, even if the log has lost the record
 * that says that it is taken. A log that was cut or restored cannot know what it had. So the clock bounds the ids: none is given
 * out above {@link #limit}, which grows by one each second. After a loss, the ids go on above the limit of that moment, which is
 * above all lost ones.
 *
 * @param last no id above it is known to have been given out
 * @param clockOffset keeps the limit above ids that did not come from this clock, such as large imported ones
 * @param jumpedAt the id after which the ids last jumped because records were lost, or 0
 * @param jumpedMs when that was, or 0 if it is not known
 */
record SchemaIds(int last, int clockOffset, int jumpedAt, long jumpedMs) {
    static final SchemaIds NONE = new SchemaIds(0, 0, 0, 0);

    /** More ids than another registry gives out after the last one that we know of. */
    static final int GAP = 100_000;

    /**
     * Where new ids begin in a registry that has ids or records of another registry. Other registries stay below this range, and
     * the ids of the clock are above it.
     */
    static final int FIRST_APART = 10_000_000;

    private static final int FIRST_OF_CLOCK = 2 * FIRST_APART;
    private static final long CLOCK_START_MS =
            Instant.parse("2026-01-01T00:00:00Z").toEpochMilli();
    private static final int LAST_OF_CLOCK = 2_100_000_000;

    /** An id that is further above the limit has not outrun the clock: the clock was set back, or the id was imported. */
    private static final int MAX_LEAD = 2;

    SchemaIds atLeast(int id) {
        return id <= last ? this : new SchemaIds(id, clockOffset, jumpedAt, jumpedMs);
    }

    /** The state in which {@link #last} is the next id. The caller has checked that there is one. */
    SchemaIds next(long nowMs) {
        return atLeast(last + 1).belowClock(nowMs);
    }

    /** Whether {@link #last} may be given out. Only in the time after a jump can registrations be faster than the clock. */
    boolean isDue(long nowMs) {
        return last <= limit(nowMs);
    }

    /** Leaves out all ids that can have been given out until {@code lossMs}. It changes nothing if that has been done. */
    SchemaIds afterLoss(long lossMs, long nowMs) {
        SchemaIds ids = belowClock(nowMs);
        return ids.atLeast(ids.limit(Math.min(lossMs, nowMs)));
    }

    /** The same for a loss that is certain, and that {@code doctor} reports. */
    SchemaIds afterReportedLoss(long nowMs) {
        SchemaIds ids = afterLoss(nowMs, nowMs);
        return new SchemaIds(ids.last, ids.clockOffset, Math.max(1, last), nowMs);
    }

    /** Leaves room for the ids that the registry of an imported one has deleted, or is going to give out. */
    SchemaIds afterImport(int id, long nowMs) {
        return apart(nowMs).atLeast(id + GAP).belowClock(nowMs);
    }

    /** Leaves the ids from 1 on to another registry. That one may have done the same, so the first id varies with the time. */
    SchemaIds apart(long nowMs) {
        return last >= FIRST_APART ? this : atLeast(FIRST_APART + Math.floorMod(nowMs, FIRST_APART));
    }

    private SchemaIds belowClock(long nowMs) {
        return last - MAX_LEAD <= limit(nowMs) ? this : new SchemaIds(last, last, jumpedAt, jumpedMs);
    }

    /** The highest id that may be given out at a time. A clock that is evidently wrong gives only a gap. */
    private int limit(long timeMs) {
        long limit = (long) FIRST_OF_CLOCK + clockOffset + (timeMs - CLOCK_START_MS) / 1000;
        return (int)
                (timeMs >= CLOCK_START_MS && limit <= LAST_OF_CLOCK
                        ? limit
                        : Math.min(Integer.MAX_VALUE, (long) last + GAP));
    }
}
