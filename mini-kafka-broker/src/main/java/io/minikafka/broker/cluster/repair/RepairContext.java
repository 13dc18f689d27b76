package io.minikafka.broker.cluster.repair;

import io.minikafka.broker.clock.TimerClock;
import io.minikafka.broker.cluster.replica.ReplicaManager;
import io.minikafka.broker.overload.TokenBucket;
import io.netty.util.concurrent.EventExecutor;

/**
 * What the repairs of a broker share.
 *
 * @param throttle limits the bytes that are copied from other brokers
 */
public record RepairContext(
        OtherCopies others, ReplicaManager replicas, TokenBucket throttle, TimerClock clock, EventExecutor cleaner) {}
