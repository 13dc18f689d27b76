package io.minikafka.broker.group;

import io.minikafka.broker.group.model.GroupTopics;
import io.minikafka.broker.group.store.GroupContext;
import io.minikafka.broker.group.store.GroupMemory;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.PartitionLag;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Ends idle groups while all groups take more than half of their memory: first those without unread records, and the oldest first. Nothing
 * else bounds the offsets unless {@code offsets.retention.minutes} is set.
 *
 * <p>Threads: the coordinator's owner. Any thread may call the public methods.
 */
public final class IdleGroups {
    private static final Logger LOG = LoggerFactory.getLogger(IdleGroups.class);
    private static final int STEP = 500;
    private static final int NAMED = 5;

    /** The expiry of each loaded shard. */
    final Set<OffsetsExpiry> shards = new LinkedHashSet<>();

    private final Supplier<GroupTopics> topics;
    private final LeaderLag leaders;

    private volatile List<String> next = List.of(); // this and the next field: written by the owner
    private volatile List<String> ended = List.of();

    record Idle(OffsetsExpiry shard, Group group, long lastUsedMs) {}

    private enum Unread {
        NONE,
        UNKNOWN,
        SOME
    }

    IdleGroups(Supplier<GroupTopics> topics, LeaderLag leaders) {
        this.topics = topics;
        this.leaders = leaders;
    }

    /** The charge above which idle groups end. */
    public static long limitBytes(GroupMemory memory) {
        return memory.limitBytes() / 2;
    }

    /** The first groups that would end. Empty while memory is far from short. */
    public List<String> next() {
        return next;
    }

    /** The last groups that have ended since memory became short. */
    public List<String> ended() {
        return ended;
    }

    /** If memory is short, asks the leaders where the logs end, and then ends groups in steps. */
    void makeRoom(GroupContext context) {
        if (!context.keepsOffsets() || context.memory().keptBytes() <= limitBytes(context.memory()) / 2) {
            next = List.of();
            ended = List.of();
            return;
        }
        List<Idle> idle = idle();
        List<PartitionLag> logs = idle.stream()
                .flatMap(one -> topicsOf(one.group))
                .distinct()
                .flatMap(topics.get()::partitionsOf)
                .map(one -> GroupView.partition(
                        one, Optional.empty(), 0, context.logEnds().offsets(one)))
                .toList();
        leaders.complete(logs)
                .thenAcceptAsync(ends -> evict(context, Set.copyOf(idle), ends), context.owner())
                .exceptionally(failure -> {
                    LOG.warn("idle groups could not be removed; the next check will: {}", failure.getMessage());
                    return null;
                });
    }

    private List<Idle> idle() {
        List<Idle> idle = new ArrayList<>();
        shards.forEach(shard -> shard.addIdle(idle));
        return idle;
    }

    private static Stream<String> topicsOf(Group group) {
        return group.offsets().all().stream().map(TopicPartition::topic).distinct();
    }

    /** @param asked the groups for which the ends were looked up; some may have been used since */
    private void evict(GroupContext context, Set<Idle> asked, List<PartitionLag> ends) {
        Map<String, List<PartitionLag>> logs = ends.stream()
                .filter(log -> log.lag > 0 || log.isLagUnknown())
                .collect(Collectors.groupingBy(log -> log.partition.topic()));
        Map<Unread, List<Idle>> byUnread = idle().stream()
                .filter(asked::contains)
                .sorted(Comparator.comparingLong(Idle::lastUsedMs))
                .collect(Collectors.groupingBy(one -> unread(one.group, logs)));
        List<Idle> idle = new ArrayList<>(byUnread.getOrDefault(Unread.NONE, List.of()));
        if (!byUnread.containsKey(Unread.UNKNOWN)) { // else those may have to give way first
            idle.addAll(byUnread.getOrDefault(Unread.SOME, List.of()));
        }
        GroupMemory memory = context.memory();
        int done = 0;
        while (done < Math.min(STEP, idle.size())
                && memory.keptBytes() > limitBytes(memory)
                && !context.config().live().isDeletionPaused()) {
            Idle first = idle.get(done++);
            if (first.shard.evict(first.group)) {
                ended = Stream.concat(Stream.of(first.group.id()), ended.stream())
                        .limit(NAMED)
                        .toList();
            }
        }
        next = idle.stream().skip(done).limit(NAMED).map(one -> one.group.id()).toList();
        if (done == STEP) {
            makeRoom(context);
        }
    }

    /** @param logs by topic, without the empty ones */
    private static Unread unread(Group group, Map<String, List<PartitionLag>> logs) {
        return topicsOf(group)
                .flatMap(topic -> logs.getOrDefault(topic, List.of()).stream())
                .filter(log -> log.isLagUnknown() || group.offsets().offsetOf(log.partition) < log.logEndOffset)
                .findFirst()
                .map(log -> log.isLagUnknown() ? Unread.UNKNOWN : Unread.SOME)
                .orElse(Unread.NONE);
    }
}
