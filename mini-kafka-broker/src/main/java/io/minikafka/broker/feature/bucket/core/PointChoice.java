package io.minikafka.broker.feature.bucket.core;

import io.minikafka.common.error.BrokerException;
import java.time.Instant;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Which restore point to restore.
 *
 * @param atMs the newest restore point up to this time is chosen
 * @param acceptsIncomplete whether it may have partitions in an earlier state than the others, or may be followed by lost ones
 */
public record PointChoice(long atMs, boolean acceptsIncomplete) {
    private static final int SHOWN_PARTITIONS = 5;

    /** Returns the chosen restore point, which is never that of a take-over. */
    public PointHead in(Bucket bucket, long newestNumber) {
        return in(bucket, newestNumber, warning -> {});
    }

    /** The same. {@code warnings} is told if a lost restore point may have been a better choice. */
    public PointHead in(Bucket bucket, long newestNumber, Consumer<String> warnings) {
        Timeline timeline = new Timeline(bucket, newestNumber);
        Optional<PointHead> last = timeline.lastUpTo(atMs);
        long number = last.map(PointHead::number).orElseGet(() -> timeline.oldest() - 1);
        Optional<String> lostNext = timeline.lossOf(number + 1);
        PointHead chosen = last.flatMap(head -> finished(timeline, number))
                .orElseThrow(() -> lostNext.map(Failures::damaged).orElseGet(() -> noneIn(bucket)));
        if (lostNext.isPresent() && last.get().timeMs() < atMs) {
            // The time of a lost restore point is not known. A single one has the changes of only one round.
            if (!acceptsIncomplete
                    && (atMs == Long.MAX_VALUE || timeline.lossOf(number + 2).isPresent())) {
                throw Failures.damaged(lostNext.get() + ". Put it back, or restore the state before it with --at "
                        + time(last.get().timeMs()));
            }
            warnings.accept(lostNext.get() + ", so changes after " + time(chosen.timeMs()) + " are not restored");
        }
        if (chosen.isComplete() || acceptsIncomplete) {
            return chosen;
        }
        String complete = timeline.completeBefore(chosen)
                .map(head -> "--at " + time(head.timeMs()) + " restores the last consistent state, and ")
                .orElse("");
        throw Failures.lasting("the restore point of " + time(chosen.timeMs()) + " has only an earlier state of "
                + unsavedOf(chosen) + ". " + complete + "--accept-incomplete restores this one");
    }

    /** Goes back over a backlog, which has one restore point a minute. */
    private Optional<PointHead> finished(Timeline timeline, long from) {
        long number = from;
        for (; timeline.head(number).isPresent(); number--) {
            Optional<PointHead> state =
                    timeline.stateOf(number).filter(head -> !head.isBacklog() && head.timeMs() <= atMs);
            if (state.isPresent()) {
                return state;
            }
        }
        Optional<String> lost = timeline.lossOf(number);
        if (lost.isPresent()) {
            throw Failures.damaged(lost.get() + ". Put it back, or choose an earlier time with --at");
        }
        return Optional.empty();
    }

    private BrokerException noneIn(Bucket bucket) {
        return Failures.lasting(
                bucket.url() + " has no restore point"
                        + (atMs == Long.MAX_VALUE
                                ? " whose upload was finished. Check the URL, and that its volume is mounted"
                                : " up to " + time(atMs)
                                        + ". Check the URL, or choose a later time; mini-kafka bucket describe shows how far back the backup reaches"));
    }

    /** Names the partitions that have an earlier state, with the reasons. */
    public static String unsavedOf(PointHead head) {
        int more = head.unsaved().size() - SHOWN_PARTITIONS;
        return head.unsaved().entrySet().stream()
                        .limit(SHOWN_PARTITIONS)
                        .map(unsaved -> unsaved.getKey() + " (" + unsaved.getValue() + ")")
                        .collect(Collectors.joining(", "))
                + (more > 0 ? " and " + more + " more partitions" : "");
    }

    private static Instant time(long epochMs) {
        return Instant.ofEpochMilli(epochMs);
    }
}
