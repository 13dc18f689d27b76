/**
 * The map of the flow, and the throughput of the last day. A {@link io.minikafka.broker.feature.flow.FlowRecorder} turns each sample
 * of the metrics into rates and trends, on the sampler's thread. Each broker knows only its own writes and the groups that it
 * coordinates, and the broker that is asked adds up the parts.
 */
package io.minikafka.broker.feature.flow;
