package io.minikafka.broker.cluster.forward;

import io.minikafka.broker.metadata.PartitionLeaders;
import io.minikafka.broker.request.Client;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.record.KeyHash;
import io.minikafka.common.rpc.JsonObject;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Chooses the partitions of JSON records, as the broker does that writes them: only then it is known who leads them.
 *
 * <p>Threads: any.
 */
final class JsonProduce {
    private final PartitionLeaders leaders;
    private final AtomicInteger nextUnkeyed =
            new AtomicInteger((int) System.nanoTime()); // not partition 0 after each start

    JsonProduce(PartitionLeaders leaders) {
        this.leaders = leaders;
    }

    /** Has the topics created that do not exist, if that is allowed. */
    CompletableFuture<?> createMissing(JsonObject params, Brokers brokers, Client client) {
        List<String> missing = params.list("partitions", element -> element.string("topic")).stream()
                .filter(topic -> leaders.partitionCount(topic) == 0)
                .distinct()
                .toList();
        if (missing.isEmpty()) {
            return CompletableFuture.completedFuture(null);
        }
        JsonObject creation = JsonObject.EMPTY.with("topics", missing).with("autoCreate", true);
        return brokers.ask(client, brokers.self(), ApiMethod.METADATA, creation);
    }

    /** The elements of a request, each for one partition. Those of topics that do not exist stay as they are. */
    List<JsonObject> withPartitions(JsonObject params) {
        List<JsonObject> elements = new ArrayList<>();
        for (JsonObject element : params.list("partitions", one -> one)) {
            int count = leaders.partitionCount(element.string("topic"));
            List<JsonObject> records = element.list("records", record -> record);
            if (element.has("partition") || count == 0 || records.isEmpty()) {
                elements.add(element);
                continue;
            }
            Map<Integer, List<JsonObject>> byPartition = new TreeMap<>();
            for (JsonObject record : records) {
                byPartition
                        .computeIfAbsent(partitionFor(record.bytes("key"), count), p -> new ArrayList<>())
                        .add(record);
            }
            byPartition.forEach((partition, own) ->
                    elements.add(element.with("partition", (long) partition).with("records", own)));
        }
        return elements;
    }

    private int partitionFor(byte[] key, int partitions) {
        return key == null
                ? Math.floorMod(nextUnkeyed.getAndIncrement(), partitions)
                : KeyHash.partitionFor(key, partitions);
    }
}
