/**
 * The metadata log of a cluster, on Apache Ratis. Nothing outside this package knows Ratis.
 *
 * <p>Threads: those of Ratis, which hand work over and never do it themselves.
 *
 * <p>Their names contain the broker id and {@code group-}, or begin with {@code grpc}, {@code timer}, {@code null-} or
 * {@code JvmPauseMonitor}. They make one call at a time to {@code QuorumLog.Listener}, and {@code QuorumLog.close}
 * stops them.
 *
 * <p>Start reading at {@code RatisLog}.
 */
package io.minikafka.quorum;
