package io.minikafka.broker.feature.bucket.core;

import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.random.RandomGenerator;

/**
 * Replaces a broken chain with a <em>rebuilt</em> restore point, which has only the remote segments of tiered partitions. All brokers read
 * it like any other, so they agree on the result. A restore passes over it, and the next round uploads everything else from the logs.
 *
 * <p>Threads: that of the driver.
 */
final class ChainRepair {
    static final String COMMAND = "\"mini-kafka bucket save --begin-anew\"";
    static final String REMEDY = "Nothing is uploaded or deleted until the objects are back. To continue with the"
            + " tiered records of all intact objects, run " + COMMAND + ", and then repeat any recent \"topics trim\"";

    /** A refused rebuild is not repeated in each round, because it reads the whole chain. */
    private static final long RETRY_MS = 600_000;

    private final Bucket bucket;
    private final Brokers brokers;
    private final InstantSource clock;
    private final RandomGenerator random;
    private final Rebuild rebuild;
    private Optional<Refusal> refusal = Optional.empty();

    private record Refusal(String cause, Map<PartitionId, String> tiered, String message, long timeMs) {}

    ChainRepair(Bucket bucket, Brokers brokers, InstantSource clock, RandomGenerator random) {
        this.bucket = bucket;
        this.brokers = brokers;
        this.clock = clock;
        this.random = random;
        this.rebuild = new Rebuild(bucket, clock);
    }

    /**
     * Repairs the chain if the result neither lacks tiered records nor may have deleted ones.
     * A bucket that is still being copied must not lose the rest.
     *
     * @param cause names the lost object
     * @return the rebuilt restore point; empty if no tiered partition has remote segments
     */
    Optional<PointHead> withoutLoss(PointHead newest, String cause) {
        Map<PartitionId, String> tiered = tieredPartitions();
        refusal = refusal.filter(last -> last.cause.equals(cause)
                && last.tiered.equals(tiered)
                && Math.abs(clock.millis() - last.timeMs) < RETRY_MS);
        if (refusal.isEmpty()) {
            Rebuild.Result rebuilt = rebuild.of(newest, tiered.keySet());
            refusal = firstGap(rebuilt.partitions(), tiered)
                    .or(() -> uncertainty(rebuilt, tiered))
                    .map(why -> new Refusal(cause, tiered, cause + ", and " + why + ". " + REMEDY, clock.millis()));
            if (refusal.isEmpty()) {
                return write(newest, rebuilt.partitions(), Step.Kind.REBUILD);
            }
        }
        throw Failures.lasting(refusal.get().message);
    }

    /** The same after an operator has accepted what is lost. */
    Optional<PointHead> withWhatRemains(PointHead newest) {
        return write(newest, rebuild.of(newest, tieredPartitions().keySet()).partitions(), Step.Kind.REBUILD_WITH_LOSS);
    }

    /** Whether an unsaved partition has further remote segments than the catalog knows, as after the loss of the newest restore point. */
    boolean wouldExtend(Catalog catalog) {
        Map<PartitionId, String> unsaved = tieredPartitions();
        unsaved.values().retainAll(catalog.head().unsaved().keySet());
        return rebuild.of(catalog.head(), unsaved.keySet()).partitions().entrySet().stream()
                .anyMatch(one -> one.getValue().range().segmentEnd()
                        > catalog.range(one.getKey()).segmentEnd());
    }

    private Map<PartitionId, String> tieredPartitions() {
        Map<PartitionId, String> names = new TreeMap<>();
        brokers.view(0).partitions().forEach((id, assignment) -> {
            if (assignment.isTiered()) {
                names.put(id, assignment.name());
            }
        });
        return names;
    }

    private static Optional<String> firstGap(Map<PartitionId, SavedPartition> rebuilt, Map<PartitionId, String> names) {
        return rebuilt.keySet().stream()
                .flatMap(id -> rebuilt.get(id).segments().stream()
                        .filter(RebuiltPartition::isGap)
                        .map(gap -> "no intact object has offsets " + gap.firstOffset() + " to " + (gap.endOffset() - 1)
                                + " of " + names.get(id)))
                .findFirst();
    }

    /** If nothing was found, the brokers know whether there should be tiered records. */
    private static Optional<String> uncertainty(Rebuild.Result rebuilt, Map<PartitionId, String> names) {
        int more = rebuilt.uncertain().size() - 1;
        if (more < 0 || rebuilt.partitions().isEmpty()) {
            return Optional.empty();
        }
        return Optional.of("it may have deleted or added old records of "
                + names.get(rebuilt.uncertain().get(0)) + (more > 0 ? " and " + more + " more partitions" : ""));
    }

    /** The restore point keeps the tag of its predecessor, so the brokers own the bucket whether or not it arrives. */
    private Optional<PointHead> write(PointHead newest, Map<PartitionId, SavedPartition> rebuilt, Step.Kind step) {
        if (rebuilt.isEmpty()) {
            return Optional.empty();
        }
        PointId id = new PointId(
                newest.number() + 1,
                newest.number() == 0 ? random.nextLong() : newest.id().tag());
        Round.askAll(brokers, brokers.view(0).running(), Step.of(step, id));
        PointHead head = new PointHead(id, newest.id().tag(), clock.millis(), id.number(), 0, true, Map.of());
        List<PartitionChange> changes = rebuilt.entrySet().stream()
                .map(one -> PartitionChange.between(one.getKey(), SavedPartition.EMPTY, one.getValue(), List.of()))
                .toList();
        if (!bucket.put(new RestorePoint(head, Optional.empty(), changes, List.of(), List.of()))
                || bucket.newestNumber() != id.number()) {
            throw Failures.repeat("another driver has written restore point " + id.number());
        }
        rebuild.forget();
        return Optional.of(head);
    }
}
