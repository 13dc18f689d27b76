package io.minikafka.broker.feature.bucket.core;

import io.minikafka.broker.feature.bucket.store.Listing;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;

/** Finds out which restore points exist. It never lists them all, because a month of them has 260 pages. Threads: any. */
record PointNumbers(Bucket bucket) {
    private static final int GROWTH = 16;

    /** Returns the numbers from {@code from} to {@code to}, in ascending order. */
    List<Long> between(long from, long to) {
        List<Long> numbers = new ArrayList<>();
        bucket.listWhile(ObjectKeys.POINTS, keyBefore(from), page -> {
            add(page, numbers);
            return numbers.isEmpty() || numbers.getLast() < to;
        });
        numbers.removeIf(number -> number > to);
        return numbers;
    }

    OptionalLong firstFrom(long from) {
        List<Long> numbers = new ArrayList<>();
        addPage(from, numbers);
        return numbers.isEmpty() ? OptionalLong.empty() : OptionalLong.of(numbers.get(0));
    }

    /**
     * Exponential search for the last page. Returns 0 if there is no restore point.
     *
     * @param guess any number. One request suffices if it is on the last page
     */
    long newest(long guess) {
        long seen = 0;
        long noneFrom = Long.MAX_VALUE;
        long step = Listing.PAGE_SIZE / GROWTH;
        for (long from = Math.max(1, guess); ; ) {
            List<Long> numbers = new ArrayList<>();
            boolean isLast = addPage(from, numbers);
            seen = numbers.isEmpty() ? seen : numbers.getLast();
            if (isLast && from <= seen + 1) {
                return seen;
            }
            if (numbers.isEmpty()) {
                noneFrom = from;
            } else if (noneFrom == Long.MAX_VALUE) {
                step = Math.min(step * GROWTH, Integer.MAX_VALUE);
            }
            boolean isNear = seen == 0 || noneFrom - seen <= Listing.PAGE_SIZE;
            from = seen + (isNear ? 1 : noneFrom == Long.MAX_VALUE ? step : (noneFrom - seen) / 2);
        }
    }

    /** Adds the first page that has restore points from {@code from} on, and returns whether no page follows. */
    private boolean addPage(long from, List<Long> numbers) {
        return bucket.listWhile(ObjectKeys.POINTS, keyBefore(from), page -> {
            add(page, numbers);
            return numbers.isEmpty();
        });
    }

    private static void add(Listing.Page page, List<Long> numbers) {
        page.objects().forEach(object -> ObjectKeys.numberOfPoint(object.key()).ifPresent(numbers::add));
    }

    private static String keyBefore(long number) {
        return number <= 1 ? "" : ObjectKeys.point(number - 1);
    }
}
