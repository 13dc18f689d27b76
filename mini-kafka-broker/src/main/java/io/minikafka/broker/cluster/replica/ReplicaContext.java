package io.minikafka.broker.cluster.replica;

import io.minikafka.broker.overload.TokenBucket;
import java.time.Duration;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;
import java.util.function.Supplier;

/**
 * What the replicas of a broker share.
 *
 * @param brokerEpoch of this start of the broker
 * @param lagTimeMax a follower that has not caught up for so long leaves the ISR
 * @param nowMs a clock that nobody sets back
 * @param hasLease whether the controller has heard of this broker lately, so that no other broker can lead its partitions
 * @param cutOffFrom the brokers that may have taken over from this one, after it has had no lease for a while
 * @param ownDelayMs how long its disk or a pause has lately held up this broker
 * @param slowDisks the brokers whose fsyncs stay far slower than those of the others
 * @param isr asks the controller for changes
 * @param connections to the leaders
 * @param moves limits what is copied for partitions that move to this broker; on the clock of {@code nowMs}
 */
public record ReplicaContext(
        int brokerId,
        long brokerEpoch,
        Duration lagTimeMax,
        LongSupplier nowMs,
        BooleanSupplier hasLease,
        Supplier<Set<Integer>> cutOffFrom,
        LongSupplier ownDelayMs,
        Supplier<Set<Integer>> slowDisks,
        IsrRequests isr,
        BrokerConnections connections,
        TokenBucket moves) {}
