package io.minikafka.broker.feature.bucket.core;

import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** What the {@link Driver} needs of the cluster, or of a single broker. Threads: that of the driver. */
public interface Brokers {

    /** Returns the metadata. It waits until this broker has applied {@code leastVersion}. */
    View view(long leastVersion);

    /** Has the {@link Participant} of a broker take a step. The future ends in bounded time. */
    CompletableFuture<StepResult> ask(int broker, Step step);

    /**
     * The metadata at one moment.
     *
     * @param running the brokers that take part in a round
     * @param hasAllBrokers whether the cluster has no others
     * @param metadata what a restore needs, as JSON
     */
    record View(
            Set<Integer> running, boolean hasAllBrokers, String metadata, Map<PartitionId, Assignment> partitions) {}

    /** A partition in the metadata. {@code leaderEpoch} is empty on a single broker, whose partitions have no other leader. */
    record Assignment(String name, OptionalInt leaderEpoch, boolean isTiered) {}
}
