package io.minikafka.broker.feature.queue.core;

import java.util.List;
import java.util.Optional;

/**
 * What a leader asks the coordinator to store of one partition, in one batch. It may be repeated.
 *
 * @param number one more than that of the last write; the same if there are no changes
 * @param position empty if there are no changes: such a write only checks the owner
 * @param pages those that have changed
 */
public record QueueWrite(String owner, long number, Optional<Position> position, List<Page> pages) {}
