package io.minikafka.broker.group.store;

import io.minikafka.broker.coordinator.CoordinatorClock;
import io.minikafka.broker.coordinator.ShardLog;
import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.broker.group.model.GroupConfig;
import io.minikafka.broker.group.model.LogEnds;
import io.netty.util.concurrent.EventExecutor;
import java.util.List;
import java.util.function.Supplier;

/**
 * What every group of a shard works with.
 *
 * @param owner the only thread that touches groups
 * @param memory of all shards together
 * @param memberIds unique ids for members that have none
 */
public record GroupContext(
        GroupConfig config,
        ShardLog log,
        LogEnds logEnds,
        CoordinatorClock clock,
        EventExecutor owner,
        GroupMemory memory,
        Supplier<String> memberIds) {
    public void assertOwner() {
        assert owner.inEventLoop() : "on " + Thread.currentThread() + ", not on the owner of the groups";
    }

    public long offsetsRetentionMs() {
        return config.live()
                .offsetsRetention()
                .orElse(config.expiry().retention())
                .toMillis();
    }

    /** Writes all records of one event of one group, or on failure none. */
    public void write(List<StateRecord> records) {
        assertOwner();
        if (!records.isEmpty()) {
            log.append(records);
        }
    }
}
