package io.minikafka.broker.feature.mirror;

import io.minikafka.common.TopicPartition;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;

/**
 * When a mirror may stop copying, and when its topics may be written. Pure. Nothing of it is stored: after a crash, the wait begins
 * anew.
 *
 * @param ends of the source's partitions, at the last sync
 * @param sinceMs when the first response with these ends came
 * @param waitingFor empty if the mirror may be sealed
 */
record PromoteRules(Map<TopicPartition, Long> ends, long sinceMs, String waitingFor) {
    /** The least time without new records at the source before a mirror is sealed. */
    static final long QUIET_MS = 1000;

    static final PromoteRules START = new PromoteRules(Map.of(), Long.MAX_VALUE, "a first look at the source");

    /**
     * What one sync has found, in this order: our logs, the source's stable offsets of groups, and the source's ends.
     *
     * @param holdUps what keeps topics, configs or offsets from being copied
     * @param groupWaits why the groups here may differ from those of the source even so
     * @param askedMs before the ends were asked for, by a clock that never jumps
     * @param answeredMs after they came, by the same clock
     * @param epochMs {@code askedMs} in milliseconds since the epoch
     */
    record SyncResult(
            Map<TopicPartition, CopyStatus> logs,
            List<String> holdUps,
            List<String> groupWaits,
            Map<TopicPartition, Long> ends,
            long askedMs,
            long answeredMs,
            long epochMs) {}

    PromoteRules next(SyncResult sync) {
        boolean isSame = sinceMs != Long.MAX_VALUE && ends.equals(sync.ends());
        long since = isSame ? sinceMs : sync.answeredMs();
        return new PromoteRules(sync.ends(), since, waitingFor(sync, sync.askedMs() - since));
    }

    private String waitingFor(SyncResult sync, long quietMs) {
        if (!sync.holdUps().isEmpty()) {
            return sync.holdUps().get(0);
        }
        List<String> written = topics(
                ends.keySet(),
                partition -> !ends.get(partition).equals(sync.ends().get(partition)));
        if (!written.isEmpty()) {
            return "the source still gets records in " + ShortLists.some(written) + "; stop the producers there";
        }
        List<String> behind = topics(
                sync.ends().keySet(),
                partition -> !hasAll(sync.logs().get(partition), sync.ends().get(partition)));
        if (!behind.isEmpty()) {
            return "records of " + ShortLists.some(behind) + " are not copied yet";
        }
        List<CopyStatus> logs =
                sync.ends().keySet().stream().sorted().map(sync.logs()::get).toList();
        List<String> open = logs.stream()
                .filter(CopyStatus::hasOpenTransaction)
                .map(log -> log.partition().toString())
                .toList();
        if (!open.isEmpty()) {
            return "a transaction is open at the source in " + ShortLists.some(open)
                    + "; its producer or its timeout ends it";
        }
        if (!sync.groupWaits().isEmpty()) {
            return sync.groupWaits().get(0);
        }
        for (Map.Entry<String, WriteTimes> topic : writesByTopic(logs).entrySet()) {
            long leftMs = topic.getValue().expectedForMs(sync.epochMs(), quietMs);
            if (leftMs > 0) {
                return "topic " + topic.getKey() + " got records with pauses of up to "
                        + topic.getValue().longestPauseSeconds()
                        + " s, so a producer may still run at the source; it has to be silent for "
                        + (leftMs + 999) / 1000 + " s more";
            }
        }
        return quietMs < QUIET_MS ? "a second without new records at the source" : "";
    }

    /** A producer may go from one partition to the next, so only the pauses of a whole topic say how slow it is. */
    static Map<String, WriteTimes> writesByTopic(Collection<CopyStatus> logs) {
        Map<String, WriteTimes> writes = new TreeMap<>();
        logs.forEach(log -> writes.merge(log.partition().topic(), log.writes(), WriteTimes::with));
        return writes;
    }

    private static boolean hasAll(CopyStatus log, long sourceEnd) {
        return log != null
                && log.error().isEmpty()
                && log.sourceEndOffset() != CopyStatus.UNKNOWN
                && log.highWatermark() == sourceEnd
                && log.endOffset() == sourceEnd;
    }

    /** The topics with a partition whose leader has not said that it is sealed. */
    static List<String> unsealed(Collection<TopicPartition> partitions, Map<TopicPartition, CopyStatus> logs) {
        return topics(
                partitions,
                partition ->
                        !logs.containsKey(partition) || !logs.get(partition).sealed());
    }

    static List<String> topics(Collection<TopicPartition> partitions, Predicate<TopicPartition> test) {
        return partitions.stream()
                .filter(test)
                .map(TopicPartition::topic)
                .distinct()
                .sorted()
                .toList();
    }
}
