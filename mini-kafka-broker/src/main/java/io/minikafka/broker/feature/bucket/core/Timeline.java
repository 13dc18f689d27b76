package io.minikafka.broker.feature.bucket.core;

import io.minikafka.broker.feature.bucket.store.Listing;
import io.minikafka.common.error.BrokerException;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The heads of the restore points, for one search. It reads each at most once, and passes over lost ones. Threads: one. */
final class Timeline {
    /** So many restore points are read one by one before a search takes longer steps. */
    private static final int SINGLE_STEPS = 16;

    private final Bucket bucket;
    private final long newest;
    private final Map<Long, Optional<PointHead>> heads = new HashMap<>();
    private final Map<Long, String> damage = new HashMap<>();
    private long oldest; // 0 until it is known

    Timeline(Bucket bucket, long newest) {
        this.bucket = bucket;
        this.newest = newest;
    }

    /** Returns empty if the restore point is missing or damaged. */
    Optional<PointHead> head(long number) {
        return number < 1 ? Optional.empty() : heads.computeIfAbsent(number, this::read);
    }

    private Optional<PointHead> read(long number) {
        try {
            return bucket.findHead(number);
        } catch (BrokerException e) {
            damage.put(number, Failures.damageOf(e));
            return Optional.empty();
        }
    }

    /** Describes a restore point of the history that cannot be read. */
    Optional<String> lossOf(long number) {
        return number < 1 || number > newest || head(number).isPresent() || number < oldest()
                ? Optional.empty()
                : Optional.of(damage.getOrDefault(number, bucket.name(ObjectKeys.point(number)) + " is missing"));
    }

    /** The start of the history. A driver that has slept may have written a swept number again, which then lies before a gap. */
    long oldest() {
        if (oldest == 0) {
            long firstKept = bucket.announcedSweeps().stream()
                    .filter(number -> number <= newest)
                    .reduce(0L, Math::max);
            oldest = bucket.numbers().firstFrom(firstKept).orElse(newest + 1);
            Set<Long> unswept = firstKept == 0
                    ? Set.of()
                    : new HashSet<>(bucket.numbers().between(firstKept - Listing.PAGE_SIZE, firstKept - 1));
            while (unswept.contains(oldest - 1)) {
                oldest--;
            }
        }
        return oldest;
    }

    /** Binary search for the last readable restore point up to a time. */
    Optional<PointHead> lastUpTo(long atMs) {
        Optional<PointHead> last = head(newest);
        return last.filter(head -> head.timeMs() <= atMs)
                .or(() -> lastUpTo(
                        atMs, oldest(), newest - 1, last.map(PointHead::timeMs).orElse(Long.MAX_VALUE)));
    }

    /** @param laterMs the time of a restore point after {@code high}. One with a later time is from a wrong clock, and excludes nothing */
    private Optional<PointHead> lastUpTo(long atMs, long low, long high, long laterMs) {
        if (low > high) {
            return Optional.empty();
        }
        long middle = (low + high) >>> 1;
        Optional<PointHead> found = firstReadable(middle, high);
        if (found.isEmpty()) {
            return lastUpTo(atMs, low, middle - 1, laterMs);
        }
        long timeMs = found.get().timeMs();
        Optional<PointHead> after = timeMs <= atMs || timeMs > laterMs
                ? lastUpTo(atMs, found.get().number() + 1, high, laterMs)
                : Optional.empty();
        return after.or(() -> timeMs <= atMs ? found : lastUpTo(atMs, low, middle - 1, timeMs));
    }

    private Optional<PointHead> firstReadable(long from, long to) {
        long number = from;
        while (number <= to && head(number).isEmpty()) {
            number = damage.containsKey(number)
                    ? number + 1
                    : bucket.numbers().firstFrom(number + 1).orElse(to + 1);
        }
        return number <= to ? head(number) : Optional.empty();
    }

    /**
     * Exponential search for the complete restore point after which a partition has stayed unsaved. That may have been days ago. If it
     * was saved for a short time in between, the result may be an earlier one.
     */
    Optional<PointHead> completeBefore(PointHead incomplete) {
        long high = incomplete.number();
        long low = high - 1;
        for (long step = 1; !isComplete(low); step *= incomplete.number() - low < SINGLE_STEPS ? 1 : 2) {
            if (low <= oldest()) {
                return Optional.empty();
            }
            high = low;
            low = Math.max(low - step, low > incomplete.full() ? incomplete.full() : oldest());
        }
        while (high - low > 1) {
            long middle = (low + high) >>> 1;
            if (isComplete(middle)) {
                low = middle;
            } else {
                high = middle;
            }
        }
        return stateOf(low);
    }

    private boolean isComplete(long number) {
        return stateOf(number).filter(PointHead::isComplete).isPresent();
    }

    /**
     * Returns the restore point itself, or the one for which a take-over stands. It is empty if that was swept meanwhile: the take-over
     * has then failed, and restored nothing.
     */
    Optional<PointHead> stateOf(long number) {
        return head(number)
                .flatMap(head -> head.isTakeOver()
                        ? bucket.findHead(head.full()).flatMap(full -> bucket.findHead(head.restores()))
                        : Optional.of(head));
    }
}
