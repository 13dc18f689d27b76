package io.minikafka.broker.feature.bucket.restore;

import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.broker.feature.bucket.core.LostRange;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.common.TopicPartition;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Set;
import java.util.TreeMap;

/** What a restore cannot bring back. Adjacent offsets share one line, which names their first object. Threads: one. */
final class LossReport {
    private static final Map<String, String> OF_INTERNAL_TOPICS = Map.of(
            TopicNames.CONSUMER_OFFSETS, "Groups and queues may have earlier offsets, or none.",
            TopicNames.TRANSACTION_STATE, "The last transactions may be committed in only some of their partitions.",
            TopicNames.SCHEMAS, "Schemas may be missing.");

    private final boolean isAccepted;
    private final Map<TopicPartition, NavigableMap<Long, Run>> byFirstOffset = new TreeMap<>();
    private final Set<String> notes = new LinkedHashSet<>();

    private record Run(long endOffset, String cause, boolean hasMoreObjects) {}

    LossReport(boolean isAccepted) {
        this.isAccepted = isAccepted;
    }

    /** A range may come twice: from the listing, and from the download. */
    void add(TopicPartition partition, LostRange lost) {
        NavigableMap<Long, Run> runs = byFirstOffset.computeIfAbsent(partition, first -> new TreeMap<>());
        Map.Entry<Long, Run> before = runs.floorEntry(lost.firstOffset());
        if (before == null || before.getValue().endOffset < lost.firstOffset()) {
            runs.put(lost.firstOffset(), new Run(lost.endOffset(), lost.cause(), false));
        } else if (before.getValue().endOffset < lost.endOffset()) {
            Run run = before.getValue();
            runs.put(
                    before.getKey(),
                    new Run(lost.endOffset(), run.cause, run.hasMoreObjects || !run.cause.equals(lost.cause())));
        }
        if (OF_INTERNAL_TOPICS.containsKey(partition.topic())) {
            note(OF_INTERNAL_TOPICS.get(partition.topic()));
        }
    }

    /** Adds a loss that has no offsets, or a consequence of one. */
    void note(String sentence) {
        notes.add(sentence);
    }

    /** Throws if something is lost, unless the operator has accepted that. */
    void requireAccepted() {
        if (!isAccepted && !(byFirstOffset.isEmpty() && notes.isEmpty())) {
            throw Failures.lasting(
                    "the backup is damaged.\n" + String.join("\n", lines())
                            + "\nPut the objects back and repeat the command, or add --accept-incomplete to restore all the rest.");
        }
    }

    List<String> lines() {
        List<String> lines = new ArrayList<>();
        byFirstOffset.forEach(
                (partition, runs) -> runs.forEach((first, run) -> lines.add(partition + " has lost offsets "
                        + first + " to " + (run.endOffset - 1) + ": " + run.cause
                        + (run.hasMoreObjects ? ", and the next objects are lost too." : "."))));
        lines.addAll(notes);
        return lines;
    }
}
