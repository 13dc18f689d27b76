package io.minikafka.broker.feature.mirror;

import io.minikafka.broker.metadata.MirrorImage;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.rpc.JsonObject;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

/**
 * What stays behind if a mirror ends now, without waiting for its source. The messages are still true afterwards, and give no
 * advice.
 *
 * @param messages about everything but transactions
 * @param withOpenTransactions the partitions in which a transaction would be aborted
 */
record Leftovers(List<String> messages, List<TopicPartition> withOpenTransactions) {
    private static final int MAX_MESSAGES = 100;
    private static final String TORN = "; if the source commits it, other partitions may show the rest of it here";

    /**
     * @param lags of the topics, in records; -1 if one is not known
     * @param controllerReport what {@link MirrorController#report} says; empty if the mirror controller has not answered
     */
    static Leftovers of(
            MirrorImage mirror,
            List<TopicImage> topics,
            Map<String, Long> lags,
            List<CopyStatus> logs,
            JsonObject controllerReport) {
        List<String> general = new ArrayList<>();
        general.add(
                Set.copyOf(lags.values()).equals(Set.of(0L))
                        ? "the copied partitions had no lag when the source was last reached; what it gets after that is not copied"
                        : "records and offsets may be missing that the source has got since it was last reached");
        long offsetsMs = controllerReport.int64("offsetsCopiedMs", -1, Long.MAX_VALUE, -1);
        general.add(
                offsetsMs < 0
                        ? "it is not known how old the offsets of groups are, and groups may be missing"
                        : "the offsets of groups are those of " + Instant.ofEpochMilli(offsetsMs)
                                + ", so what was done after that is done again");
        if (!mirror.schemasFrom().isEmpty() || mirror.acls()) {
            general.add("the latest changes of schemas or ACLs at the source may be missing");
        }
        if (!controllerReport.bool("hasLooked", false)) {
            general.add(
                    "this list may be incomplete, because the mirror has not examined the source since a broker here started");
            general.add("any queue may repeat jobs that were finished at the source: the number is unknown");
        }
        List<String> stops = new ArrayList<>();
        topics.forEach(topic -> topic.mirror()
                .orElseThrow()
                .stopped()
                .keySet()
                .forEach(number -> stops.add(stopped(new TopicPartition(topic.name(), number)))));
        List<String> behind = new ArrayList<>();
        List<String> maybeBehind = new ArrayList<>();
        lags.forEach((topic, lag) -> {
            if (lag > 0) {
                behind.add("topic " + topic + " is behind by " + lag + " records");
            } else if (lag < 0) {
                maybeBehind.add("topic " + topic + " is behind by an unknown number of records");
            }
        });
        List<String> producers = new ArrayList<>();
        PromoteRules.writesByTopic(logs).forEach((topic, writes) -> {
            if (writes.expectedForMs(System.currentTimeMillis(), 0) > 0) {
                producers.add("a producer may still write to topic " + topic + " at the source");
            }
        });
        // The facts have several kinds, so they must precede the other long lists.
        return new Leftovers(
                ShortLists.merged(List.of(
                        general, controllerReport.stringsOrEmpty("facts"), stops, behind, maybeBehind, producers)),
                logs.stream()
                        .filter(CopyStatus::hasOpenTransaction)
                        .map(CopyStatus::partition)
                        .toList());
    }

    static String stopped(TopicPartition partition) {
        return "partition " + partition + " is stopped";
    }

    /** The messages about the transactions that a leader aborts when it seals these partitions. */
    static List<String> aborted(Collection<TopicPartition> partitions) {
        return naming("an open transaction was aborted in ", partitions);
    }

    /** The first messages. In the stored list, they leave room for those about aborted transactions. */
    List<String> shortened() {
        return ShortLists.limited(messages, MAX_MESSAGES);
    }

    /** The messages, including the transactions that would be aborted, for an operator who decides whether to end the mirror. */
    List<String> preview() {
        List<String> aborts = ShortLists.limited(
                naming("an open transaction will be aborted in ", withOpenTransactions), MAX_MESSAGES);
        return Stream.concat(shortened().stream(), aborts.stream()).toList();
    }

    private static List<String> naming(String start, Collection<TopicPartition> partitions) {
        return ShortLists.inParts(partitions.stream()
                        .sorted()
                        .map(TopicPartition::toString)
                        .toList())
                .stream()
                .map(names -> start + names + TORN)
                .toList();
    }
}
