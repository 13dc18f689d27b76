package io.minikafka.broker.cluster;

import io.minikafka.broker.metadata.PartitionLeaders;
import io.minikafka.broker.queue.Appender;
import io.minikafka.common.api.Produce;
import io.minikafka.common.api.TopicIdPartition;
import java.nio.ByteBuffer;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** Has the leader of a partition write a batch; {@code own} does it if that is this broker, or says that there is none. */
public record ClusterAppender(PartitionLeaders leaders, Peers peers, Appender own) implements Appender {
    @Override
    public CompletableFuture<Void> append(TopicIdPartition id, ByteBuffer batch) {
        int leader = leaders.of(id.partition).orElse(leaders.brokerId());
        if (leader == leaders.brokerId()) {
            return own.append(id, batch);
        }
        Produce.Partition element = new Produce.Partition(
                id.partition.topic(),
                id.partition.partition(),
                Optional.of(id.topicId),
                batch.remaining(),
                Optional.empty());
        Produce.Request request = new Produce.Request(Produce.ACKS_ALL, TIMEOUT_MS, List.of(element));
        return peers.ask(leader, request, batch, Duration.ofMillis(2 * TIMEOUT_MS))
                .thenAccept(result -> result.partitions.get(0).error.ifPresent(error -> {
                    throw error.exception();
                }));
    }
}
