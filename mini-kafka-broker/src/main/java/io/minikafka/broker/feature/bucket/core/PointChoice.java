package io.minikafka.broker.feature.bucket.core;

import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Which restore point to restore.
 *
 * @param atMs the newest restore point up to this time is chosen
 * @param acceptsIncomplete whether it may have partitions in an earlier state than the others
 */
public record PointChoice(long atMs, boolean acceptsIncomplete) {
    private static final int SHOWN_PARTITIONS = 5;

    /** Returns the chosen restore point, which is never that of a take-over. */
    public PointHead in(Bucket bucket, long newestNumber) {
        PointHead chosen = newest(bucket, newestNumber, head -> true)
                .orElseThrow(() -> Failures.lasting(bucket.url() + " has no restore point"
                        + (atMs == Long.MAX_VALUE ? " whose upload was finished" : " up to " + time(atMs))));
        if (chosen.isComplete() || acceptsIncomplete) {
            return chosen;
        }
        String complete = newest(bucket, chosen.number(), PointHead::isComplete)
                .map(head -> "--at " + time(head.timeMs()) + " restores the last consistent state, and ")
                .orElse("");
        throw Failures.lasting("the restore point of " + time(chosen.timeMs()) + " has only an earlier state of "
                + unsavedOf(chosen) + ". " + complete + "--accept-incomplete restores this one");
    }

    private Optional<PointHead> newest(Bucket bucket, long from, Predicate<PointHead> wanted) {
        long number = from;
        while (number > 0) {
            // A gap is the end of the history. A damaged restore point is an error, because it may be the wanted one.
            Optional<PointHead> found = bucket.findPoint(number).map(RestorePoint::head);
            if (found.isEmpty()) {
                return requireNoneBefore(bucket, number);
            }
            PointHead head = found.get();
            if (head.timeMs() <= atMs) {
                Optional<PointHead> state = stateOf(bucket, head).filter(one -> !one.isBacklog());
                if (state.isPresent() && wanted.test(state.get())) {
                    return state;
                }
            }
            number = mayPassOverChain(bucket, head) ? head.full() - 1 : number - 1;
        }
        return Optional.empty();
    }

    /** Saves up to a thousand requests for each full restore point that is too new. */
    private boolean mayPassOverChain(Bucket bucket, PointHead head) {
        return head.timeMs() > atMs
                && !head.isTakeOver()
                && !head.isFull()
                && (head.number() - head.full()) % 100 == 1
                && bucket.point(head.full()).head().timeMs() > atMs;
    }

    private static Optional<PointHead> requireNoneBefore(Bucket bucket, long missing) {
        List<Long> numbers = bucket.pointNumbers();
        boolean isInChain = numbers.contains(missing + 1)
                && !bucket.point(missing + 1).head().isFull();
        if (isInChain && numbers.get(0) < missing) {
            throw Failures.damaged(bucket.name(ObjectKeys.point(missing)) + " is missing");
        }
        return Optional.empty();
    }

    /** Returns empty for a take-over whose restore point was swept meanwhile. That take-over has failed, and restored nothing. */
    private static Optional<PointHead> stateOf(Bucket bucket, PointHead head) {
        if (!head.isTakeOver()) {
            return Optional.of(head);
        }
        return bucket.findPoint(head.full())
                .flatMap(full -> bucket.findPoint(head.restores()))
                .map(RestorePoint::head);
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
