package io.minikafka.broker.feature.bucket.core;

import io.minikafka.common.error.BrokerException;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.stream.LongStream;

/**
 * The restore points that a restore reads, and what they add up to.
 *
 * @param numbers of the readable ones, in ascending order
 * @param losses sentences about the others
 */
public record Chain(Catalog catalog, List<Long> numbers, List<String> losses) {

    static Chain of(Catalog whole) {
        PointHead last = whole.head();
        return new Chain(
                whole,
                LongStream.rangeClosed(last.full(), last.number()).boxed().toList(),
                List.of());
    }

    /** Reads what remains of the chain that ends with {@code last}, which is not the restore point of a take-over. */
    public static Chain load(Bucket bucket, PointHead last, Executor downloads) {
        try {
            return of(Catalog.load(bucket, last, downloads));
        } catch (BrokerException e) {
            String damage = Failures.damageOf(e);
            return new Salvage(bucket, last)
                    .run(downloads)
                    .orElseThrow(
                            () -> Failures.damaged(
                                    damage
                                            + ", and the other restore points cannot make up for it. Put it back, or choose another time with --at"));
        }
    }

    public boolean isWhole() {
        return losses.isEmpty();
    }

    /** See {@link Catalog#withoutOldRecordsOf}. */
    public Chain withoutOldRecordsOf(Set<String> topicIds) {
        return new Chain(catalog.withoutOldRecordsOf(topicIds), numbers, losses);
    }

    /** Returns the offsets that a tail has to have, although no tail range does; empty unless {@code from} is before {@code upTo}. */
    Optional<LostRange> unnamed(Bucket bucket, PartitionId partition, long from, long upTo) {
        if (from >= upTo) {
            return Optional.empty();
        }
        String cause = bucket.name(ObjectKeys.point(catalog.head().number())) + " names no object for offset " + from
                + " of partition " + partition;
        return Optional.of(new LostRange(partition, from, upTo, -1, isWhole() ? cause : "their restore point is lost"));
    }

    Iterator<RestorePoint> points(Bucket bucket, Executor downloads) {
        return new Prefetch<>(numbers.iterator(), bucket::outline, downloads);
    }
}
