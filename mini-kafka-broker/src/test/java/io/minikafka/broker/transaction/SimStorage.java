package io.minikafka.broker.transaction;

import io.minikafka.broker.log.DiskLog;
import io.minikafka.broker.log.MemoryLog;
import io.minikafka.broker.log.SimulatedLog;
import io.minikafka.common.TopicPartition;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.stream.Stream;

/** What outlives a broker: its logs. */
final class SimStorage {
    private static final int STATE_PARTITIONS = 2;
    private static final List<Long> PRODUCER_EXPIRATIONS_MS = List.of(20_000L, 86_400_000L);

    private final TransactionSimulation world;
    private final Random random;
    final boolean syncsCommits; // the flush policy is commit, not os
    final List<SimStateLog> states;
    final List<SimPartition> partitions; // the first one is for offsets

    /** @param disks where real logs have their disks; without it, logs are in memory */
    SimStorage(TransactionSimulation world, Optional<Path> disks) {
        this.world = world;
        this.random = world.random;
        this.syncsCommits = random.nextBoolean();
        this.states = Stream.generate(() -> new SimStateLog(world))
                .limit(STATE_PARTITIONS)
                .toList();
        long producerExpirationMs = PRODUCER_EXPIRATIONS_MS.get(random.nextInt(2));
        this.partitions = Stream.of("__consumer_offsets", "out", "other")
                .map(topic -> newPartition(topic, disks, producerExpirationMs))
                .toList();
    }

    private SimPartition newPartition(String topic, Optional<Path> disks, long producerExpirationMs) {
        TopicPartition name = new TopicPartition(topic, 0);
        SimulatedLog log = disks.isPresent()
                ? new DiskLog(name, disks.get(), syncsCommits, producerExpirationMs, world.clock, random)
                : new MemoryLog(name, syncsCommits, producerExpirationMs, world.clock::millis, random);
        return new SimPartition(world, new TransactionPartition(topic, "id of " + topic, 0), log);
    }

    SimPartition offsets() {
        return partitions.get(0);
    }

    List<SimPartition> outputs() {
        return partitions.subList(1, partitions.size());
    }

    SimPartition partition(TransactionPartition id) {
        return partitions.stream()
                .filter(partition -> partition.id.equals(id))
                .findFirst()
                .orElseThrow();
    }

    SimPartition somePartition() {
        return partitions.get(random.nextInt(partitions.size()));
    }

    void syncSome() {
        if (random.nextBoolean()) {
            states.get(random.nextInt(states.size())).sync();
        } else {
            somePartition().log.sync();
        }
    }

    void syncAll() {
        states.forEach(SimStateLog::sync);
        partitions.forEach(partition -> partition.log.sync());
    }

    /** After {@code kill -9}, or after a power cut. */
    void reopen(boolean powerCut) {
        if (powerCut) {
            states.forEach(state -> state.cutPower(random));
            partitions.forEach(partition -> partition.log.reopenAfterPowerCut());
        } else {
            partitions.forEach(partition -> partition.log.reopen());
        }
        states.forEach(SimStateLog::compact);
    }

    /** What a broker would load now. */
    Map<String, TransactionMetadata> storedTransactions() {
        TransactionLoader loader = new TransactionLoader();
        states.forEach(state -> state.replay(loader::replay));
        return loader.ids();
    }

    void close() {
        partitions.forEach(partition -> partition.log.close());
    }
}
