package io.minikafka.broker.metadata;

import java.util.Collections;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Says that a topic is the copy of one at a mirror's source. Clients cannot write to it.
 *
 * @param sourceTopicId empty if the source has no topic ids
 * @param confirmed false for a topic that was here before, until all its leaders have said that it is empty
 * @param stopped why partitions are copied no more, with the remedy. Stored, because the source may later hide the cause
 * @param progress of the partitions that have something to remember
 */
public record TopicMirror(
        String mirror,
        String sourceTopicId,
        boolean confirmed,
        Map<Integer, String> stopped,
        Map<Integer, Progress> progress) {
    /**
     * The configs that follow the source: those that say what a topic keeps and takes. All others, such as those of
     * replication, flushing and throttles, stay the operator's.
     */
    public static final Set<String> FOLLOWED_CONFIGS = Set.of(
            "cleanup.policy",
            "compression.type",
            "compression.gzip.level",
            "compression.lz4.level",
            "compression.zstd.level",
            "delete.retention.ms",
            "max.compaction.lag.ms",
            "max.message.bytes",
            "message.timestamp.after.max.ms",
            "message.timestamp.before.max.ms",
            "message.timestamp.type",
            "min.cleanable.dirty.ratio",
            "min.compaction.lag.ms",
            "retention.bytes",
            "retention.ms",
            "segment.bytes",
            "segment.ms");

    /**
     * What the next leader of a partition cannot read from its log. The epoch and the count only grow.
     *
     * @param sourceEpoch the source's leader epoch of the last copied batch; -1 unless the topic is compacted
     * @param missedOffsets how many offsets the source has deleted before they were copied
     * @param sourceBroker the broker of the source from which all records of a compacted partition were copied
     */
    public record Progress(int sourceEpoch, long missedOffsets, int sourceBroker) {
        public static final int NO_BROKER = -1;
        public static final int SEVERAL_BROKERS = -2;
        public static final Progress NONE = new Progress(-1, 0, NO_BROKER);

        public Progress max(Progress other) {
            return new Progress(
                    Math.max(sourceEpoch, other.sourceEpoch),
                    Math.max(missedOffsets, other.missedOffsets),
                    sourceBrokerWith(other.sourceBroker));
        }

        private int sourceBrokerWith(int other) {
            if (sourceBroker == NO_BROKER) {
                return other;
            }
            return other == NO_BROKER || other == sourceBroker ? sourceBroker : SEVERAL_BROKERS;
        }
    }

    public TopicMirror {
        stopped = Collections.unmodifiableMap(new TreeMap<>(stopped));
        progress = Collections.unmodifiableMap(new TreeMap<>(progress));
    }

    public TopicMirror(String mirror, String sourceTopicId, boolean confirmed, Map<Integer, String> stopped) {
        this(mirror, sourceTopicId, confirmed, stopped, Map.of());
    }

    public Progress progressOf(int partition) {
        return progress.getOrDefault(partition, Progress.NONE);
    }

    /** Those of a topic's configs that follow the source. */
    public static Map<String, String> followed(Map<String, String> configs) {
        Map<String, String> followed = new TreeMap<>(configs);
        followed.keySet().retainAll(FOLLOWED_CONFIGS);
        return followed;
    }
}
