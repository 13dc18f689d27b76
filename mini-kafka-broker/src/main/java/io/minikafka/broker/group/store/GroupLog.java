package io.minikafka.broker.group.store;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.text.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Writes the broker's log of one group: a line for each event and for each change of owners. */
public final class GroupLog {
    private static final Logger LOG = LoggerFactory.getLogger(GroupLog.class);

    /** A group may have thousands of topics, and a client may make thousands of groups. */
    private static final int MAX_RANGES = 20;

    private final String groupId;
    private String lastFailure = ""; // already logged

    GroupLog(String groupId) {
        this.groupId = groupId;
    }

    public void happened(String what) {
        lastFailure = "";
        LOG.info("group {}: {}", groupId, what);
    }

    public void brokerStoodStill(long lateNanos) {
        happened("the broker stood still for " + TimeUnit.NANOSECONDS.toMillis(lateNanos)
                + " ms or more, all sessions start again");
    }

    public void couldNotWrite(String what, Exception cause) {
        String failure = what + " could not be written and will be tried again: " + cause.getMessage();
        if (!failure.equals(lastFailure)) {
            LOG.warn("group {}: {}", groupId, failure);
            lastFailure = failure;
        }
    }

    /** The old and the new owners, and why they changed. For example {@code orders-2..3 from a to nobody (epoch 4: b joined)}. */
    void ownershipChanged(Rebalance rebalance) {
        if (!LOG.isInfoEnabled()) {
            return;
        }
        SortedMap<String, SortedSet<TopicPartition>> byOwners = new TreeMap<>();
        for (Rebalance.Move move : rebalance.moves()) {
            String owners =
                    rebalance.name(move.from()).map(from -> " from " + from).orElse("") + " to "
                            + rebalance.name(move.to()).orElse("nobody");
            byOwners.computeIfAbsent(owners, key -> new TreeSet<>()).add(move.partition());
        }
        String moved = byOwners.entrySet().stream()
                .map(entry -> ranges(entry.getValue()) + entry.getKey())
                .collect(Collectors.joining("; "));
        LOG.info("group {}: {} (epoch {}: {})", groupId, moved, rebalance.epoch(), rebalance.cause());
    }

    /** For example {@code orders-0..3, orders-7}. */
    static String ranges(SortedSet<TopicPartition> partitions) {
        List<TopicPartition> sorted = List.copyOf(partitions);
        List<String> words = new ArrayList<>();
        int first = 0;
        for (int last = 0; last < sorted.size(); last++) {
            TopicPartition end = sorted.get(last);
            TopicPartition following = new TopicPartition(end.topic(), end.partition() + 1);
            if (last + 1 == sorted.size() || !sorted.get(last + 1).equals(following)) {
                words.add(sorted.get(first) + (first == last ? "" : ".." + end.partition()));
                first = last + 1;
            }
        }
        return Phrases.firstOf(words, MAX_RANGES);
    }
}
