package io.minikafka.broker.cluster.replica;

import io.minikafka.common.TopicPartition;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Notices that the replication of a partition makes no progress.
 *
 * <p>Threads: one at a time calls {@link #update}, any {@link #stall}.
 */
final class StallWatch {
    static final long LIMIT_MS = 20_000;

    private record Seen(long offset, long sinceMs) {}

    private final TopicPartition partition;
    private final int leader;
    private Map<Integer, Seen> seen = Map.of();
    private volatile Optional<String> stall = Optional.empty();

    StallWatch(TopicPartition partition, int leader) {
        this.partition = partition;
        this.leader = leader;
    }

    /**
     * Returns whether a stall has begun.
     *
     * @param awaited see {@link LeaderState#awaitedOffsets}; the first one that stalls is named
     */
    boolean update(Map<Integer, Long> awaited, long nowMs) {
        if (awaited.isEmpty() && seen.isEmpty()) {
            return false;
        }
        Map<Integer, Seen> next = new HashMap<>();
        awaited.forEach((replica, offset) -> {
            Seen before = seen.get(replica);
            next.put(replica, before != null && before.offset == offset ? before : new Seen(offset, nowMs));
        });
        seen = next;
        boolean wasStalled = stall.isPresent();
        stall = awaited.keySet().stream()
                .filter(replica -> nowMs - next.get(replica).sinceMs >= LIMIT_MS)
                .findFirst()
                .map(replica -> describe(replica, next.get(replica), nowMs));
        return stall.isPresent() && !wasStalled;
    }

    private String describe(int replica, Seen last, long nowMs) {
        String what = replica == leader ? "the high watermark" : "the replica on broker " + replica + ", which runs,";
        return partition + " has made no progress for " + ((nowMs - last.sinceMs) / 1000) + " s: " + what
                + (last.offset < 0 ? " does not fetch from" : " stays at offset " + last.offset + " with")
                + " its leader, broker " + leader;
    }

    Optional<String> stall() {
        return stall;
    }
}
