package io.minikafka.broker.feature.mirror;

import io.minikafka.common.TopicPartition;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Chooses in each sync the {@link GroupSnapshot} up to which offsets may advance. One for each mirror, on the mirror thread. */
final class GroupProgress {
    /** Offsets that wait for longer get a warning. */
    static final long PATIENCE_MS = 30_000;

    private GroupSnapshot waiting; // the oldest one whose records were not all here yet; null if there is none
    private GroupSnapshot previous; // null before the first sync
    private long copiedMs = -1;

    /**
     * The latest snapshot whose records are all here. The source writes the markers of a transaction one after the other, so a
     * snapshot with open transactions waits for one more sync, by which the markers of committed transactions have arrived.
     *
     * @param now has the ends of all partitions
     */
    Optional<GroupSnapshot> covered(GroupSnapshot now, Map<TopicPartition, CopyStatus> logs, SyncProblems problems) {
        noteCommits(now, problems);
        if (now.behind(now, logs, CopyStatus::stableOffset).isEmpty()) {
            waiting = null;
            return Optional.of(now);
        }
        GroupSnapshot earlier = waiting;
        List<String> behind = earlier == null ? List.of() : earlier.behind(now, logs, CopyStatus::highWatermark);
        if (behind.isEmpty()) {
            waiting = now;
            return Optional.ofNullable(earlier);
        }
        if (now.timeMs() - earlier.timeMs() > PATIENCE_MS) {
            problems.warnings.add(
                    "the offsets of groups wait until the copy of " + ShortLists.some(behind) + " has caught up");
        }
        return Optional.empty();
    }

    /** Reports groups whose offsets have moved since the last sync. Only this reveals consumers that assign partitions manually. */
    private void noteCommits(GroupSnapshot now, SyncProblems problems) {
        if (previous != null) {
            now.groups().byId().forEach((id, group) -> {
                if (group.offsets().entrySet().stream()
                        .anyMatch(
                                one -> hasMoved(id, one.getKey(), one.getValue().offset()))) {
                    problems.groupWaits.add("group " + ShortLists.shown(id) + " still commits offsets at the source");
                }
            });
        }
        previous = now;
    }

    private boolean hasMoved(String group, TopicPartition partition, long offset) {
        return previous.offsetOf(group, partition)
                .filter(before -> before.offset() == offset)
                .isEmpty();
    }

    /** Records that all offsets of this snapshot have been copied. */
    void copied(GroupSnapshot snapshot) {
        copiedMs = snapshot.timeMs();
    }

    /** The time at which the source had the offsets that are here; -1 if that is not known. */
    long copiedMs() {
        return copiedMs;
    }
}
