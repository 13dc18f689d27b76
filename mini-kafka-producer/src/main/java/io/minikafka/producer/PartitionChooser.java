package io.minikafka.producer;

/**
 * Asks the partitioner and checks its answer. Where one of our partitioners takes the partitions in turn, it is only offered the
 * available ones.
 *
 * <p>Threads: any.
 */
final class PartitionChooser {
    /** Returns the partition for the topic's number of partitions. If the record names its partition, that may not exist. */
    interface Choice {
        int of(byte[] key, byte[] value, int count);
    }

    private final Partitioner partitioner;
    private final AvailablePartitions available;
    private final boolean builtIn;
    private final boolean ignoresKeys;

    PartitionChooser(Partitioner partitioner, AvailablePartitions available, ProducerConfig config) {
        this.partitioner = partitioner;
        this.available = available;
        this.builtIn = partitioner instanceof DefaultPartitioner || partitioner instanceof RoundRobinPartitioner;
        this.ignoresKeys = config.ignoresKeys || partitioner instanceof RoundRobinPartitioner;
    }

    /**
     * The partition that the record names, even if it does not exist, or else the partitioner's.
     *
     * @param queues of the topic; if null, the result may be {@link RecordMetadata#UNKNOWN_PARTITION}
     */
    int choose(ProducerRecord<?, ?> record, byte[] key, byte[] value, PartitionQueue[] queues) {
        if (record.partition() != null) {
            return record.partition();
        }
        if (queues == null) {
            return RecordMetadata.UNKNOWN_PARTITION;
        }
        return builtIn
                ? askBuiltIn(record.topic(), key, value, queues.length)
                : askCustom(record, key, value, queues.length);
    }

    /** Chooses later, unless {@code chosen} is a partition. Keeps the application's objects only for its own partitioner. */
    Choice later(ProducerRecord<?, ?> record, int chosen) {
        if (chosen >= 0) {
            return (key, value, count) -> chosen;
        }
        String topic = record.topic();
        return builtIn
                ? (key, value, count) -> askBuiltIn(topic, key, value, count)
                : (key, value, count) -> askCustom(record, key, value, count);
    }

    private int askBuiltIn(String topic, byte[] key, byte[] value, int count) {
        byte[] hashed = ignoresKeys ? null : key;
        int[] offered = hashed == null ? available.of(topic) : null;
        if (offered == null || offered[offered.length - 1] >= count) { // the topic may just have grown
            return partitioner.partition(topic, null, hashed, null, value, count);
        }
        return offered[partitioner.partition(topic, null, null, null, value, offered.length)];
    }

    private int askCustom(ProducerRecord<?, ?> record, byte[] key, byte[] value, int count) {
        int chosen = partitioner.partition(record.topic(), record.key(), key, record.value(), value, count);
        if (chosen < 0 || chosen >= count) {
            throw new IllegalArgumentException(partitioner.getClass().getName() + " chose partition " + chosen
                    + " of topic " + record.topic() + ", which has " + count);
        }
        return chosen;
    }
}
