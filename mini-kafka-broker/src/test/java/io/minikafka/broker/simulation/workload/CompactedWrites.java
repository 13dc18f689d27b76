package io.minikafka.broker.simulation.workload;

import static io.minikafka.broker.simulation.workload.Checks.check;

import io.minikafka.common.TopicPartition;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.function.Function;

/** Writes and deletes keys of a compacted topic whose tombstones expire quickly. No key may be lost, and no deleted key may return. */
public final class CompactedWrites implements Workload {
    public static final TopicPartition PARTITION = new TopicPartition("table", 0);
    private static final int MIN_KEYS = 8;

    private final Clients clients;
    private final RpcClient producer;
    private final List<String> present = new ArrayList<>(); // a key whose last write has failed is in neither list
    private final List<String> deleted = new ArrayList<>();
    private int keyCount;
    private int acknowledged;
    private boolean stopped;

    public CompactedWrites(Clients clients) {
        this.clients = clients;
        this.producer = clients.newClient();
    }

    @Override
    public void start() {
        clients.createTopic(
                PARTITION.topic(),
                1,
                "'cleanup.policy':'compact','segment.bytes':'1024','delete.retention.ms':'500','min.cleanable.dirty.ratio':'0.01'");
        writeNext();
    }

    @Override
    public long progress() {
        return acknowledged;
    }

    @Override
    public void stop() {
        stopped = true;
    }

    @Override
    public void verify(Function<TopicPartition, List<StoredLog>> replicas) {
        for (StoredLog replica : replicas.apply(PARTITION)) {
            Set<String> keys = replica.table().keySet();
            present.forEach(key -> check(keys.contains(key), replica.name(), "has lost", key));
            deleted.forEach(key -> check(!keys.contains(key), replica.name(), "still has the deleted", key));
        }
    }

    private void writeNext() {
        if (stopped) {
            return;
        }
        if (present.size() > MIN_KEYS && !clients.oneIn(3)) {
            write(present.remove(clients.scheduler().random().nextInt(present.size())), "null", deleted);
        } else {
            write("key-" + keyCount++, "'" + "v".repeat(100) + "'", present);
        }
    }

    private void write(String key, String valueJson, List<String> outcome) {
        String params = "{'acks':-1,'partitions':[{%s,'records':[{'key':'%s','value':%s}]}]}"
                .formatted(Clients.fields(PARTITION), key, valueJson);
        producer.call("produce", params, response -> {
            if (response.succeeded()) {
                outcome.add(key);
                acknowledged++;
            }
            writeNext();
        });
    }
}
