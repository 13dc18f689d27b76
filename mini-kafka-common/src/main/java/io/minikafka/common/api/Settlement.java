package io.minikafka.common.api;

import io.minikafka.common.error.ErrorCode;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The caller's side of {@code settleDeadLetters}: it says which request comes next, and adds up the results. A request that has failed
 * may be sent again. Not thread-safe.
 */
public final class Settlement {
    /** Producers and consumers wait for these to pass, but they need a decision of whoever manages a queue. */
    private static final Set<ErrorCode> LASTING = Set.of(
            ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
            ErrorCode.INCONSISTENT_TOPIC_ID,
            ErrorCode.CORRUPT_MESSAGE,
            ErrorCode.KAFKA_STORAGE_ERROR);

    public final Set<String> targets = new TreeSet<>();
    public final Set<String> otherReaders = new TreeSet<>();
    public final Set<String> uncheckedTopics = new TreeSet<>();

    private final SettleDeadLetters.Request first;
    private final Deque<SettleDeadLetters.Request> requests = new ArrayDeque<>();
    private final Map<Integer, List<LetterRange>> chosen = new TreeMap<>(); // by partition
    private String topicId = "";
    private long records;
    private long skipped;

    /** @param first a dry run, if {@link #application} is to follow */
    public Settlement(SettleDeadLetters.Request first) {
        this.first = first;
        requests.add(first);
    }

    /** Whether a request about a queue that has failed with this code may succeed soon. */
    public static boolean isPassing(ErrorCode code) {
        return code.retriable() && !LASTING.contains(code);
    }

    /** The reason for which a retry needs {@code force}. */
    public static String aboutReaders(Collection<String> topics, Collection<String> groups) {
        return "other groups read " + String.join(", ", topics) + ", and would get the records again: "
                + String.join(", ", groups);
    }

    /** Empty after the last step. */
    public Optional<SettleDeadLetters.Request> next() {
        return Optional.ofNullable(requests.peek());
    }

    /** Takes the result of the request that {@link #next} has returned. */
    public void add(SettleDeadLetters.Result step) {
        SettleDeadLetters.Request answered = requests.remove();
        if (step.cursor.isPresent()) {
            requests.push(answered.withCursor(step.cursor));
        }
        topicId = step.topicId;
        records += step.records;
        skipped += step.skipped;
        targets.addAll(step.targets);
        otherReaders.addAll(step.otherReaders);
        uncheckedTopics.addAll(step.uncheckedTopics);
        step.chosen.forEach(range -> chosen.computeIfAbsent(range.partition, none -> new ArrayList<>())
                .add(range));
    }

    /** The dead letters that are copied, discarded or listed so far. */
    public long records() {
        return records;
    }

    /** The selected dead letters so far that cannot be copied. */
    public long skipped() {
        return skipped;
    }

    /**
     * Settles exactly what this dry run has chosen, except for what others settle first. The caller must have accepted the
     * {@link #otherReaders} and {@link #uncheckedTopics}.
     */
    public Settlement application() {
        SettleDeadLetters.Request applied = new SettleDeadLetters.Request(
                first.groupId, first.action, Optional.empty(), false, true, first.compression, Optional.empty());
        Settlement application = new Settlement(applied);
        application.requests.clear();
        chosen.values()
                .forEach(ranges -> application.requests.add(applied.withCursor(
                        Optional.of(new SettleDeadLetters.Cursor(topicId, ranges, 0, List.copyOf(targets), -1, "")))));
        return application;
    }
}
