package io.minikafka.it.network;

import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.BiConsumer;

/** The clients of Kafka or ours, behind the few calls that the tests need. They have their defaults, except for {@code settings}. */
interface Library {
    Duration POLL = Duration.ofMillis(200);

    /** A record that a client has got. */
    record Got(int partition, long offset, String value) {}

    interface Writer {
        /** Calls {@code outcome} with the offset, or with the failure. */
        void send(String topic, int partition, String value, BiConsumer<Long, Exception> outcome);

        void initTransactions();

        void beginTransaction();

        void commitTransaction();

        void abortTransaction();
    }

    interface Reader extends AutoCloseable {
        void subscribe(String topic);

        void assign(String topic, int partition);

        List<Got> poll();

        void commit();

        @Override
        void close();
    }

    /** Accepts each job that it gets. */
    interface Worker {
        List<Got> poll();

        /** Returns the partitions whose acknowledgements the broker has confirmed. */
        Set<Integer> commit();
    }

    /** One word. */
    String name();

    Writer writer(Map<String, Object> settings);

    Reader reader(Map<String, Object> settings);

    Worker worker(Map<String, Object> settings, String topic);
}
