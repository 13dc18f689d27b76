package io.minikafka.broker.feature.queue.core;

/**
 * One moment on two clocks.
 *
 * @param wallMs the broker's time since 1970, which ends backoffs and delays
 * @param steadyMs a clock that never jumps, with any origin, which ends locks
 */
public record QueueTime(long wallMs, long steadyMs) {}
