package io.minikafka.benchmarks.worker;

import java.util.Map;
import java.util.function.Consumer;

/** The clients of one system for a queue. In Kafka's model, that is a topic and a share group of the same name. */
interface QueueClients {
    static QueueClients of(String system) {
        return switch (system) {
            case "mini" -> new MiniKafkaQueues();
            case "kafka" -> new KafkaQueues();
            case "rabbit" -> new RabbitQueues();
            default -> throw new IllegalArgumentException("a system is mini, kafka or rabbit, not " + system);
        };
    }

    /** Creates a queue whose workers begin at its first record. */
    void create(String address, String queue, int partitions, Map<String, String> groupConfigs);

    void delete(String address, String queue);

    /** Creates a producer. The settings are Kafka's. */
    Clients.Sending producer(String address, Map<String, String> settings, Clients.Done done);

    /** Creates a worker that holds so many records at a time. */
    Working worker(String address, String queue, int records);

    /** A worker for one thread. */
    interface Working extends AutoCloseable {
        /** Passes on the values of the next records, accepts them, and returns how many there were. */
        int work(long waitMillis, Consumer<byte[]> values);

        /** The same in a loop: the records may be accepted by the next call, which gets no others before the queue has stored that. */
        default int workOn(long waitMillis, Consumer<byte[]> values) {
            return work(waitMillis, values);
        }

        @Override
        void close();
    }
}
