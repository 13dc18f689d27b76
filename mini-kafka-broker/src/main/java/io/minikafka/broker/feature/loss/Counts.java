package io.minikafka.broker.feature.loss;

import io.minikafka.common.api.DescribeQueues;
import java.util.List;
import java.util.Locale;
import java.util.OptionalLong;

/** How the sentences about a loss state numbers. */
final class Counts {
    private Counts() {}

    static String of(long count) {
        return String.format(Locale.ROOT, "%,d", count);
    }

    /** Such as "1,234 records". */
    static String of(OptionalLong count, String noun) {
        return count.isPresent() ? of(count.getAsLong(), noun) : "an unknown number of " + noun + "s";
    }

    static String of(long count, String noun) {
        return of(count) + " " + noun + (count == 1 ? "" : "s");
    }

    /** Empty if a leader has not reported its number. */
    static OptionalLong unfinished(List<DescribeQueues.Partition> partitions) {
        return partitions.stream().anyMatch(one -> one.progress.lagUnknown)
                ? OptionalLong.empty()
                : OptionalLong.of(
                        partitions.stream().mapToLong(one -> one.progress.lag).sum());
    }
}
