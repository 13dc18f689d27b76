package io.minikafka.broker.feature.queue;

import io.minikafka.broker.feature.queue.core.Acknowledgement;
import io.minikafka.broker.topic.Partition;
import java.util.List;

/**
 * What a worker says about records of one partition. It applies all or not at all.
 *
 * @param ranges ascending, without overlap
 */
public record Acknowledgements(Partition partition, List<Acknowledgement> ranges) {}
