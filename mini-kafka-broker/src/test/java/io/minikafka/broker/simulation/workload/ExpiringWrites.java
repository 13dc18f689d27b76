package io.minikafka.broker.simulation.workload;

import static io.minikafka.broker.simulation.workload.Checks.check;

import io.minikafka.common.TopicPartition;
import java.util.List;
import java.util.function.Function;

/** Writes with {@code acks=1} and {@code acks=all} to a topic whose start is moved by a short retention and by requests. */
public final class ExpiringWrites implements Workload {
    public static final TopicPartition PARTITION = new TopicPartition("events", 0);
    private static final long RETENTION_MS = 8_000;

    private final Clients clients;
    private final RpcClient producer;
    private final Ledger ledger;
    private final Deletions deletions;
    private final List<String> flushPolicies; // the topic gets one of them
    private int sent;
    private long expiredAtStop;
    private boolean stopped;

    public ExpiringWrites(Clients clients, List<String> flushPolicies) {
        this.clients = clients;
        this.producer = clients.newClient();
        this.ledger = new Ledger(clients, PARTITION, RETENTION_MS);
        this.deletions = new Deletions(clients, PARTITION);
        this.flushPolicies = flushPolicies;
    }

    @Override
    public void start() {
        String policy = clients.scheduler().oneOf(flushPolicies);
        deletions.start();
        clients.createTopic(
                PARTITION.topic(),
                1,
                "'segment.bytes':'1024','retention.ms':'%d','flush.policy':'%s'".formatted(RETENTION_MS, policy));
        write();
        ledger.readFrom(0);
    }

    @Override
    public long progress() {
        return ledger.readUpTo();
    }

    @Override
    public void readAgain() {
        ledger.readAgain();
    }

    @Override
    public void stop() {
        stopped = true;
        expiredAtStop = ledger.lastExpired();
    }

    @Override
    public void verify(Function<TopicPartition, List<StoredLog>> replicas) {
        ledger.verify(replicas.apply(PARTITION));
        for (StoredLog replica : replicas.apply(PARTITION)) {
            check(
                    replica.entries().floorKey(expiredAtStop) == null,
                    replica.name(),
                    "keeps the expired offset",
                    replica.entries().floorKey(expiredAtStop));
        }
    }

    private void write() {
        if (stopped) {
            return;
        }
        int acks = clients.oneIn(2) ? 1 : -1;
        long timestampMs = clients.clock().millis();
        List<String> keys = List.of("event-" + sent++, "event-" + sent++); // two, so that a trim can split a batch
        List<String> records = keys.stream()
                .map(key -> "{'key':'%s','value':'v','timestamp':%d}".formatted(key, timestampMs))
                .toList();
        String params =
                "{'acks':%d,'partitions':[{%s,'records':%s}]}".formatted(acks, Clients.fields(PARTITION), records);
        producer.call("produce", params, response -> {
            if (response.succeeded() && acks == -1) {
                long baseOffset = response.partition().int64("baseOffset");
                keys.forEach(key -> ledger.committed(baseOffset + keys.indexOf(key), key, timestampMs));
            }
            if (clients.oneIn(15)) {
                trim();
            } else {
                write();
            }
        });
    }

    private void trim() {
        long offset =
                Math.max(0, ledger.readUpTo() - clients.scheduler().random().nextInt(10));
        ledger.allowTrim(offset);
        deletions.deleteBefore(offset, producer, this::write);
    }
}
