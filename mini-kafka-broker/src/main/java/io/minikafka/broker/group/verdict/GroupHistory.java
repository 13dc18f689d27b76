package io.minikafka.broker.group.verdict;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.PartitionLag;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Passes the samples of one group on to the histories of its partitions, their readers and their former owners. */
final class GroupHistory {
    /** All that is known about one partition. */
    static final class Followed {
        final PartitionProgress progress;
        final OwnerHistory owners;
        Optional<MemberProgress> reader = Optional.empty();
        private long lastWaitMs; // of its latest reader

        private Followed(PartitionProgress progress) {
            this.progress = progress;
            this.owners = new OwnerHistory(progress);
        }
    }

    private final Map<TopicPartition, Followed> followed = new HashMap<>();
    private long timeMs;

    int size() {
        return followed.size();
    }

    boolean isOutdated(long nowMs) {
        return Math.abs(nowMs - timeMs) > PartitionProgress.MAX_GAP_MS;
    }

    /** Empty if the partition was not in the latest sample, or is not followed. */
    Optional<Followed> of(PartitionLag partition) {
        return Optional.ofNullable(followed.get(partition.partition)).filter(one -> one.progress.timeMs() == timeMs);
    }

    /**
     * @param limit for the number of partitions
     * @param idleLimit the lower limit for partitions that have neither a consumer nor a problem
     */
    void add(GroupActivity group, List<PartitionLag> partitions, int limit, int idleLimit) {
        if (group.timeMs() < timeMs && !isOutdated(group.timeMs())) {
            return; // it has waited longer for a leader than a later sample
        }
        timeMs = group.timeMs();
        followed.values().removeIf(one -> one.progress.isOutdated(timeMs));
        List<Followed> sampled = new ArrayList<>();
        for (PartitionLag partition : partitions) {
            if (!partition.isLagUnknown()) {
                follow(group, partition, limit, idleLimit).ifPresent(sampled::add);
            }
        }
        addDepartures(group, sampled);
        addToReaders(group, sampled);
        sampled.forEach(one -> one.owners.add(group, one.reader));
    }

    private Optional<Followed> follow(GroupActivity group, PartitionLag partition, int limit, int idleLimit) {
        Followed known = followed.get(partition.partition);
        List<Departure> departures = group.departuresFrom(partition);
        boolean isNeeded = isRead(group, partition)
                || (known != null
                        && (known.owners.isStuck() || known.owners.failsRepeatedly() || known.owners.isNeverReached()));
        if (known != null && (isNeeded || followed.size() <= idleLimit)) {
            known.progress.add(partition, timeMs);
        } else if (known != null) {
            followed.remove(partition.partition);
        } else if (isNeeded ? followed.size() < limit : !departures.isEmpty() && followed.size() < idleLimit) {
            followed.put(partition.partition, new Followed(new PartitionProgress(partition, timeMs)));
        }
        return Optional.ofNullable(followed.get(partition.partition));
    }

    private static boolean isRead(GroupActivity group, PartitionLag partition) {
        return group.hasConsumer(partition) && (partition.committedOffset >= 0 || partition.owner.isPresent());
    }

    private static void addDepartures(GroupActivity group, List<Followed> sampled) {
        Set<Departure> advanced = new HashSet<>();
        Set<Departure> busy = new HashSet<>();
        long backlog = 0;
        for (Followed one : sampled) {
            backlog += one.progress.backlog();
            if (one.progress.hasMoved()) {
                advanced.addAll(one.owners.newDepartures(group));
            }
            if (one.owners.hasUnfinishedBacklog()) {
                busy.addAll(one.owners.newDepartures(group));
            }
        }
        for (Followed one : sampled) {
            for (Departure departure : one.owners.newDepartures(group)) {
                one.owners.departed(departure, advanced.contains(departure), busy.contains(departure), backlog);
            }
        }
    }

    private void addToReaders(GroupActivity group, List<Followed> sampled) {
        Map<Optional<String>, List<Followed>> byOwner = new LinkedHashMap<>();
        for (Followed one : sampled) {
            if (isRead(group, one.progress.lag())) {
                byOwner.computeIfAbsent(one.progress.lag().owner, owner -> new ArrayList<>())
                        .add(one);
            } else {
                one.reader = Optional.empty();
            }
        }
        byOwner.forEach((owner, owned) -> {
            MemberProgress reader = owned.stream()
                    .flatMap(one -> one.reader.stream())
                    .filter(known -> known.id().equals(owner))
                    .findAny()
                    .orElseGet(() -> new MemberProgress(owner, timeMs, lastWaitMs(owned)));
            reader.add(owned.stream().map(one -> one.progress).toList(), group);
            owned.forEach(one -> {
                one.reader = Optional.of(reader);
                one.lastWaitMs = reader.lastWaitMs();
            });
        });
    }

    private static long lastWaitMs(List<Followed> owned) {
        return owned.stream().mapToLong(one -> one.lastWaitMs).max().orElse(0);
    }
}
