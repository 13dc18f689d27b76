package io.minikafka.broker.config;

import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.topic.Topics;
import io.minikafka.broker.transaction.TransactionConfig;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Parser;
import io.minikafka.common.config.Settings;
import java.time.Duration;
import java.util.List;
import java.util.Map;

/**
 * The settings of transactions.
 *
 * @param statePartitions of {@code __transaction_state}
 * @param stateSegmentBytes the same
 * @param stateReplicas the same; -1 follows the number of brokers
 * @param stateMinInsync its {@code min.insync.replicas}
 */
public record TransactionSettings(
        int statePartitions,
        int stateSegmentBytes,
        int stateReplicas,
        int stateMinInsync,
        TransactionConfig coordinator) {
    /** Transactional ids in one partition of {@code __transaction_state}. Each takes about half a kilobyte of heap. */
    private static final int MAX_IDS = 5_000;

    /** Of the open transactions in one partition of {@code __transaction_state}. Each takes up to 300 bytes of heap. */
    private static final int MAX_OPEN_PARTITIONS = 20_000;

    static final Key<Integer> STATE_PARTITIONS = new Key<>(
            "transaction.state.log.num.partitions",
            "16",
            Parser.int32(1, 1000),
            "Number of partitions of __transaction_state. It is read only when the topic is created for the first"
                    + " transactional producer");
    static final Key<Integer> STATE_SEGMENT_BYTES = new Key<>(
            "transaction.state.log.segment.bytes",
            "104857600",
            Parser.int32(1, Integer.MAX_VALUE),
            "Segment size of __transaction_state, in bytes. Values below 1024 are treated as 1024");
    static final Key<Integer> STATE_REPLICAS = new Key<>(
            "transaction.state.log.replication.factor",
            "-1",
            Parser.int32Or(-1, 1, Short.MAX_VALUE),
            "Replication factor of __transaction_state, capped at the number of brokers; -1 means the larger of 3 and"
                    + " default.replication.factor. It is read only when the topic is created");
    static final Key<Integer> STATE_MIN_INSYNC = new Key<>(
            "transaction.state.log.min.isr",
            "-1",
            Parser.int32Or(-1, 1, Integer.MAX_VALUE),
            "In a cluster: min.insync.replicas of __transaction_state. Only used when the topic is created");
    static final Key<Integer> MAX_TIMEOUT_MS = new Key<>(
            "transaction.max.timeout.ms",
            "900000",
            Parser.int32(1, Integer.MAX_VALUE),
            "Longest transaction timeout that a producer may request, in ms");
    static final Key<Long> ID_EXPIRATION_MS = new Key<>(
            "transactional.id.expiration.ms",
            "604800000",
            Parser.int64(1, Long.MAX_VALUE),
            "Time after which an unused transactional id expires, in ms. The broker checks for expired ids ten times"
                    + " per period, and at least once an hour");

    static final List<Key<?>> KEYS = List.of(
            STATE_PARTITIONS, STATE_SEGMENT_BYTES, STATE_REPLICAS, STATE_MIN_INSYNC, MAX_TIMEOUT_MS, ID_EXPIRATION_MS);

    public Topics.Spec stateTopic() {
        Map<String, String> configs =
                stateMinInsync == -1 ? Map.of() : Map.of("min.insync.replicas", Integer.toString(stateMinInsync));
        return new Topics.Spec(TopicNames.TRANSACTION_STATE, statePartitions, stateReplicas, configs);
    }

    static TransactionSettings of(Settings s) {
        return new TransactionSettings(
                s.get(STATE_PARTITIONS),
                Math.max(BrokerConfig.SMALLEST_SEGMENT_BYTES, s.get(STATE_SEGMENT_BYTES)),
                s.get(STATE_REPLICAS),
                s.get(STATE_MIN_INSYNC),
                new TransactionConfig(
                        s.get(MAX_TIMEOUT_MS),
                        Duration.ofMillis(s.get(ID_EXPIRATION_MS)),
                        MAX_IDS,
                        MAX_OPEN_PARTITIONS,
                        TransactionConfig.MAX_EPOCH));
    }
}
