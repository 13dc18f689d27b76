package io.minikafka.broker.coordinator;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiConsumer;

/** An internal topic whose records outlive the coordinator; appends can be made to fail. */
public final class MemoryTopic implements InternalTopic {
    public static final int PARTITIONS = 4;

    private static final int READ_RECORDS = 10;

    private final List<Stored> stored = new ArrayList<>();
    private volatile boolean failingReads;
    private int appends;
    private boolean failing;
    private volatile boolean replicated;
    private volatile int endless = -1;
    private final Set<Integer> ledByOthers = ConcurrentHashMap.newKeySet();
    private CompletableFuture<Void> settled = CompletableFuture.completedFuture(null);

    private record Stored(int partition, StateRecord record) {}

    @Override
    public int partitionCount() {
        return PARTITIONS;
    }

    @Override
    public int leaderEpoch(int partition) {
        return 0;
    }

    @Override
    public Optional<BrokerException> refusal(int partition) {
        return ledByOthers.contains(partition)
                ? Optional.of(new BrokerException(ErrorCode.NOT_COORDINATOR, "broker 2 leads partition " + partition))
                : Optional.empty();
    }

    /** From now on another broker leads the partition, or this one does again. */
    public void leadByOther(int partition, boolean other) {
        if (other) {
            ledByOthers.add(partition);
        } else {
            ledByOthers.remove(partition);
        }
    }

    @Override
    public ShardLog log(int partition, int leaderEpoch) {
        if (partition < 0 || partition >= PARTITIONS) {
            throw new IllegalArgumentException("there is no partition " + partition);
        }
        return new Log(partition, leaderEpoch);
    }

    private final class Log implements ShardLog {
        private final int partition;
        private final int leaderEpoch;
        private int read; // records of all partitions

        Log(int partition, int leaderEpoch) {
            this.partition = partition;
            this.leaderEpoch = leaderEpoch;
        }

        @Override
        public boolean replay(BiConsumer<byte[], byte[]> keyAndValue) {
            if (failingReads) {
                throw new BrokerException(ErrorCode.KAFKA_STORAGE_ERROR, "too many open files");
            }
            int end = Math.min(stored.size(), read + READ_RECORDS);
            for (Stored each : stored.subList(read, end)) {
                if (each.partition() == partition) {
                    keyAndValue.accept(
                            each.record().key(), each.record().value().orElse(null));
                }
            }
            read = end;
            return read < stored.size() || endless == partition;
        }

        @Override
        public void append(List<StateRecord> batch) {
            if (batch.isEmpty()) {
                throw new IllegalArgumentException("append of no records to " + partition);
            }
            if (failing) {
                throw new BrokerException(ErrorCode.KAFKA_STORAGE_ERROR, "no room");
            }
            appends++;
            batch.forEach(record -> stored.add(new Stored(partition, record)));
        }

        @Override
        public CompletableFuture<Void> settled() {
            return settled;
        }

        @Override
        public boolean isReplicated() {
            return replicated;
        }

        @Override
        public int leaderEpoch() {
            return leaderEpoch;
        }
    }

    /** What is appended from now on is settled when the future is. */
    public void settleWith(CompletableFuture<Void> future) {
        settled = future;
    }

    /** A load of this partition does not end until another number is set. */
    public void endlessLoadOf(int partition) {
        endless = partition;
    }

    /** Of all partitions, in the order in which they were appended. */
    public List<StateRecord> records() {
        return stored.stream().map(Stored::record).toList();
    }

    public void takeAll(MemoryTopic other) {
        stored.addAll(other.stored);
    }

    public void replicate() {
        replicated = true;
    }

    public void fail(boolean now) {
        failing = now;
    }

    public void failReads(boolean now) {
        failingReads = now;
    }

    public int appends() {
        return appends;
    }

    /**
     * Puts a record there that no coordinator of this version writes.
     *
     * @param shardKey a group or a transactional id; its shard will find the record
     */
    public void put(String shardKey, String key, String value) {
        StateRecord record = new StateRecord(
                key.getBytes(StandardCharsets.UTF_8),
                Optional.ofNullable(value).map(text -> text.getBytes(StandardCharsets.UTF_8)));
        stored.add(new Stored(CoordinatorRuntime.partitionOf(shardKey, PARTITIONS), record));
    }

    /** Key and value of each record as text. */
    public List<String> lines() {
        return records().stream()
                .map(record -> new String(record.key(), StandardCharsets.UTF_8) + " = "
                        + record.value()
                                .map(value -> new String(value, StandardCharsets.UTF_8))
                                .orElse("-"))
                .toList();
    }
}
