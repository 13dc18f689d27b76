package io.minikafka.cli.mirror;

import io.minikafka.common.mirror.MirrorDescription;
import io.minikafka.common.mirror.MirrorState;
import io.minikafka.common.mirror.MirroredTopic;
import io.minikafka.common.mirror.MirroredTopic.State;
import java.util.List;
import java.util.function.LongSupplier;

/** Decides when a new mirror has caught up. A topic that is being written is never without lag, so a small one that lasts will do. */
final class CatchUp {
    private static final long SMALL_LAG_MS = 1_000;
    private static final long LASTING_NANOS = 2_000_000_000L; // a backlog begins with a small lag in time, too
    private static final long FOUND_NANOS = 15_000_000_000L; // a topic that is missing by then was skipped or deleted
    private static final long GROUPS_NANOS = 15_000_000_000L; // several syncs, so groups then have an obstacle

    private final int topics;
    private final LongSupplier nanoTime;
    private final long startNanos;
    private long behindNanos; // when a topic was last seen far behind

    CatchUp(int topics, LongSupplier nanoTime) {
        this.topics = topics;
        this.nanoTime = nanoTime;
        this.startNanos = nanoTime.getAsLong();
        this.behindNanos = startNanos;
    }

    /** Whether there is nothing more to wait for. */
    boolean isOver(MirrorDescription mirror) {
        if (!hasRecords(mirror)) {
            return false;
        }
        return mirror.state != MirrorState.RUNNING
                || !hasAllTopics(mirror)
                || hasGroups(mirror)
                || nanoTime.getAsLong() - behindNanos >= GROUPS_NANOS;
    }

    /** Whether the offsets of all groups have been copied at least once, or the source has none. */
    static boolean hasGroups(MirrorDescription mirror) {
        return mirror.offsetsCopiedMs >= 0 || mirror.groupCount == 0;
    }

    private boolean hasRecords(MirrorDescription mirror) {
        long now = nanoTime.getAsLong();
        List<MirroredTopic> behind = mirror.topics.stream()
                .filter(topic ->
                        topic.state == State.STARTING || (topic.state == State.COPYING && topic.lagRecords != 0))
                .toList();
        if ((mirror.topics.size() < topics && now - startNanos < FOUND_NANOS)
                || behind.stream()
                        .anyMatch(topic ->
                                topic.state == State.STARTING || topic.lagMs < 0 || topic.lagMs >= SMALL_LAG_MS)) {
            behindNanos = now;
            return mirror.state != MirrorState.RUNNING;
        }
        return mirror.state != MirrorState.RUNNING || behind.isEmpty() || now - behindNanos >= LASTING_NANOS;
    }

    boolean hasAllTopics(MirrorDescription mirror) {
        return mirror.topics.size() >= topics
                && mirror.topics.stream().noneMatch(topic -> topic.state == State.STOPPED);
    }
}
