package io.minikafka.broker.feature.queue;

import io.minikafka.broker.feature.queue.core.Acknowledgement;
import io.minikafka.broker.topic.Partition;
import java.util.List;

/**
 * A worker's acknowledgements for one partition. The queue applies all of them or none.
 *
 * @param ranges ascending, without overlap
 */
public record Acknowledgements(Partition partition, List<Acknowledgement> ranges) {}
