package io.minikafka.broker.feature.schema;

import io.minikafka.broker.coordinator.InternalTopic;
import io.minikafka.broker.coordinator.ShardLog;
import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.function.BiConsumer;
import java.util.stream.Stream;

/** {@code __schemas} in memory, as the leaders of a cluster have it one after the other. On the test's thread. */
class MemoryTopic implements InternalTopic {
    final List<List<StateRecord>> batches = new ArrayList<>();
    int committed; // batches
    int epoch;
    boolean exists;
    boolean commitsAtOnce = true;
    boolean hasLost; // until a batch of a later leader is committed
    private final Queue<Waiter> waiters = new ArrayDeque<>();

    private record Waiter(int end, CompletableFuture<Void> settled) {}

    SchemaTopic topic() {
        return new SchemaTopic(
                this,
                false,
                () -> {
                    exists = true;
                    return CompletableFuture.completedFuture(null);
                },
                () -> false);
    }

    void append(List<StateRecord> batch) {
        batches.add(batch);
        if (commitsAtOnce) {
            commitNext();
        }
    }

    CompletableFuture<Void> settled() {
        if (committed == batches.size()) {
            return CompletableFuture.completedFuture(null);
        }
        Waiter waiter = new Waiter(batches.size(), new CompletableFuture<>());
        waiters.add(waiter);
        return waiter.settled;
    }

    void commitNext() {
        committed++;
        hasLost = false;
        while (!waiters.isEmpty() && waiters.element().end <= committed) {
            waiters.remove().settled.complete(null);
        }
    }

    /** The leader ends. The next one has the first {@code kept} batches. */
    void failOver(int kept) {
        hasLost |= kept < committed;
        committed = Math.min(committed, kept);
        batches.subList(kept, batches.size()).clear();
        epoch++;
        while (!waiters.isEmpty()) {
            waiters.remove().settled.completeExceptionally(deposed());
        }
    }

    private static BrokerException deposed() {
        return BrokerException.ofElement(ErrorCode.NOT_COORDINATOR, "deposed");
    }

    /** All records, after the committed ones were compacted and their tombstones removed. */
    List<StateRecord> compacted() {
        Map<String, StateRecord> last = new LinkedHashMap<>();
        batches.subList(0, committed).stream().flatMap(List::stream).forEach(record -> {
            last.remove(key(record));
            record.value().ifPresent(value -> last.put(key(record), record));
        });
        return Stream.concat(
                        last.values().stream(), batches.stream().skip(committed).flatMap(List::stream))
                .toList();
    }

    static String key(StateRecord record) {
        return new String(record.key(), StandardCharsets.UTF_8);
    }

    @Override
    public int partitionCount() {
        return exists ? 1 : 0;
    }

    @Override
    public int leaderEpoch(int partition) {
        return epoch;
    }

    @Override
    public ShardLog log(int partition, int leaderEpoch) {
        return new ShardLog() {
            @Override
            public boolean replay(BiConsumer<byte[], byte[]> keyAndValue) {
                compacted()
                        .forEach(record ->
                                keyAndValue.accept(record.key(), record.value().orElse(null)));
                return false;
            }

            @Override
            public void append(List<StateRecord> records) {
                requireLease();
                MemoryTopic.this.append(records);
            }

            @Override
            public CompletableFuture<Void> settled() {
                return MemoryTopic.this.settled();
            }

            @Override
            public int leaderEpoch() {
                return leaderEpoch;
            }

            @Override
            public boolean hasLostRecords() {
                return hasLost && committed == batches.size();
            }

            @Override
            public void requireLease() {
                if (epoch != leaderEpoch) {
                    throw deposed();
                }
            }
        };
    }
}
