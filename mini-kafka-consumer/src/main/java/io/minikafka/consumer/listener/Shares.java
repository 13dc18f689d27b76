package io.minikafka.consumer.listener;

import io.minikafka.common.TopicPartition;
import java.util.HashMap;
import java.util.Map;

/**
 * Divides one limit of the buffer, records or bytes, among the partitions. Half of it is reserved for them in equal parts, so that
 * a stuck partition cannot starve the others. A tenth stays free for the reserves of partitions that are assigned later. The rest is
 * a pool for whichever partition is busy.
 *
 * <p>An object describes one moment.
 */
final class Shares {
    private final long limit;
    private final long reserve;
    private final Map<TopicPartition, Long> used = new HashMap<>();
    private long free;
    private long pool;

    Shares(long limit, int partitions) {
        this.limit = limit;
        this.reserve = limit / 2 / Math.max(1, partitions);
        this.free = limit;
        this.pool = limit - limit / 10 - reserve * partitions;
    }

    void use(TopicPartition partition, long amount) {
        used.put(partition, amount);
        free -= amount;
        pool -= Math.max(0, amount - reserve);
    }

    long used(TopicPartition partition) {
        return used.getOrDefault(partition, 0L);
    }

    long room(TopicPartition partition) {
        return Math.min(Math.max(0, free), Math.max(0, reserve - used(partition)) + openPool());
    }

    /** How much all partitions together may take, although the room of each includes the whole pool. */
    long roomOfAll() {
        return Math.min(Math.max(0, free), openPool() > 0 ? pool : limit);
    }

    /** A nearly empty pool is closed, or it would be refilled by polls of a few records. */
    private long openPool() {
        return pool > limit / 16 ? pool : 0;
    }
}
