package io.minikafka.broker.simulation.workload;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.record.Compression;
import io.minikafka.common.record.RecordBatchBuilder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.function.Function;

/** An idempotent producer repeats each batch until it is acknowledged. The topic has the brokers' retention, so nothing may be deleted. */
public final class IdempotentWrites implements Workload {
    public static final TopicPartition PARTITION = new TopicPartition("orders", 0);

    private final Clients clients;
    private final RpcClient producer;
    private final Ledger ledger;
    private long producerId;
    private int sequence;
    private boolean stopped;

    public IdempotentWrites(Clients clients) {
        this.clients = clients;
        this.producer = clients.newClient();
        this.ledger = new Ledger(clients, PARTITION, Long.MAX_VALUE);
    }

    @Override
    public void start() {
        clients.createTopic(
                PARTITION.topic(),
                1,
                "'segment.bytes':'%d','index.interval.bytes':'512'".formatted(clients.segmentBytes()));
        producerId = producer.insist("initProducerId", "{}").result().int64("producerId");
        writeNext();
        ledger.readFrom(0);
        new Ends(clients, PARTITION, "read_uncommitted").start();
    }

    @Override
    public long progress() {
        return sequence;
    }

    @Override
    public void readAgain() {
        ledger.readAgain();
    }

    @Override
    public void stop() {
        stopped = true;
    }

    @Override
    public void verify(Function<TopicPartition, List<StoredLog>> replicas) {
        ledger.verify(replicas.apply(PARTITION));
    }

    private void writeNext() {
        if (!stopped) {
            write(clients.scheduler().random().nextInt(1, 4), clients.clock().millis());
        }
    }

    private void write(int count, long timestampMs) {
        RecordBatchBuilder builder = new RecordBatchBuilder(new byte[1024], Compression.NONE);
        byte[] value = "v".repeat(100).getBytes(StandardCharsets.UTF_8);
        for (int i = 0; i < count; i++) {
            builder.append(timestampMs, key(i).getBytes(StandardCharsets.UTF_8), value, List.of());
        }
        ByteBuffer batch = builder.build(producerId, (short) 0, sequence);
        String params =
                "{'acks':-1,'partitions':[{%s,'size':%d}]}".formatted(Clients.fields(PARTITION), batch.remaining());
        producer.call("produce", params, batch, response -> {
            if (!response.succeeded()) {
                write(count, timestampMs);
                return;
            }
            for (int i = 0; i < count; i++) {
                ledger.committed(response.partition().int64("baseOffset") + i, key(i), timestampMs);
            }
            sequence += count;
            writeNext();
        });
    }

    private String key(int indexInBatch) {
        return "order-" + (sequence + indexInBatch);
    }
}
