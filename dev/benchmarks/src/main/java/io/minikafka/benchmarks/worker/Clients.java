package io.minikafka.benchmarks.worker;

import java.util.Map;
import java.util.concurrent.Future;

/** The clients of one system. The interface is thin, so that it does not influence the results. */
interface Clients {
    static Clients of(String system) {
        return switch (system) {
            case "mini" -> new MiniKafkaClients();
            case "kafka" -> new KafkaClients();
            default -> throw new IllegalArgumentException("a system is mini or kafka, not " + system);
        };
    }

    /** Creates a producer that calls {@code done} for each record. */
    Sending producer(String address, Map<String, String> settings, Done done);

    /** Creates a consumer. It commits no offsets unless the settings say so. */
    Receiving consumer(String address, Map<String, String> settings);

    Wire wire();

    default void createTopic(String address, String topic, int partitions, Map<String, String> configs) {
        createTopic(address, Map.of(), topic, partitions, configs);
    }

    /** {@code connection} has further settings that a client needs, such as those of TLS. */
    void createTopic(
            String address, Map<String, String> connection, String topic, int partitions, Map<String, String> configs);

    /** The id of the broker that leads partition 0. */
    int leader(String address, String topic);

    void deleteTopic(String address, Map<String, String> connection, String topic);

    /** Receives the result of each record. The producer's own thread calls it. */
    interface Done {
        /** The record was acknowledged if {@code exception} is null. */
        void done(Exception exception);
    }

    interface Sending extends AutoCloseable {
        /** Sends a record without a key. The client chooses the partition. */
        void send(String topic, byte[] value);

        void send(String topic, int partition, byte[] value);

        /** The key may be null. */
        default Future<?> sendKeyed(String topic, byte[] key, byte[] value) {
            throw new UnsupportedOperationException("this system has no keys");
        }

        /** Returns when all records are acknowledged or have failed. */
        void flush();

        @Override
        void close();
    }

    /** A consumer for one thread. */
    interface Receiving extends AutoCloseable {
        /** Assigns the partitions from 0 on. */
        void assign(String topic, int partitions);

        void subscribe(String topic);

        void seekToBeginning();

        /** Returns the sum over all assigned partitions. */
        long endOffsets();

        /**
         * Moves the position to the end. When this returns, the consumer will get every record that is written later.
         */
        void seekToEnd();

        /** Passes on the fetched records. Waits for the first one, but no longer than the given time. */
        void poll(long millis, Sink sink);

        @Override
        void close();
    }

    /** Receives the value of each record. */
    interface Sink {
        void take(int partition, byte[] value);
    }
}
