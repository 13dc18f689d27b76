package io.minikafka.broker.group.store;

import io.minikafka.broker.clock.Lifetime;
import io.minikafka.broker.coordinator.CoordinatorClock;
import io.minikafka.broker.coordinator.ShardLog;
import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.broker.group.model.GroupConfig;
import io.minikafka.broker.group.model.LogEnds;
import io.netty.util.concurrent.EventExecutor;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * What every group of a shard works with.
 *
 * @param owner the only thread that touches groups
 * @param memory of all shards together
 * @param memberIds unique ids for members that have none
 * @param loadedMs when the shard was loaded
 */
public record GroupContext(
        GroupConfig config,
        ShardLog log,
        LogEnds logEnds,
        CoordinatorClock clock,
        EventExecutor owner,
        GroupMemory memory,
        Supplier<String> memberIds,
        long loadedMs) {
    /** After so long without members and commits, a group counts as idle. */
    public static final long IDLE_MS = TimeUnit.DAYS.toMillis(7);

    private static final long DEFAULT_RETENTION_MS = TimeUnit.MINUTES.toMillis(Integer.MAX_VALUE);

    public void assertOwner() {
        assert owner.inEventLoop() : "on " + Thread.currentThread() + ", not on the owner of the groups";
    }

    public long offsetsRetentionMs() {
        return config.live()
                .offsetsRetention()
                .orElse(config.expiry().retention())
                .toMillis();
    }

    /** Whether {@code offsets.retention.minutes} has its default, with which no offset expires. */
    public boolean keepsOffsets() {
        return offsetsRetentionMs() == DEFAULT_RETENTION_MS;
    }

    /** A group that was last used at this time or earlier is idle, also by the other clocks of a cluster. */
    public long idleUpToMs() {
        return clock.expiredUpToMs(Lifetime.COMMITTED_OFFSETS, DEFAULT_RETENTION_MS) + DEFAULT_RETENTION_MS - IDLE_MS;
    }

    /** Writes all records of one event of one group, or on failure none. */
    public void write(List<StateRecord> records) {
        assertOwner();
        if (!records.isEmpty()) {
            log.append(records);
        }
    }
}
