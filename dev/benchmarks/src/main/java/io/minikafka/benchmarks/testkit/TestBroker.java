package io.minikafka.benchmarks.testkit;

import io.minikafka.test.MiniKafka;

/**
 * A broker inside this process.
 *
 * @param stop ends it
 */
record TestBroker(String address, Runnable stop) implements AutoCloseable {
    private static final String EMBEDDED = "org.springframework.kafka.test.EmbeddedKafkaKraftBroker";

    static TestBroker mini() {
        MiniKafka kafka = MiniKafka.start();
        return new TestBroker(kafka.bootstrapServers(), kafka::close);
    }

    /** As {@code @EmbeddedKafka} starts it. Its libraries are on the class path of its own processes only. */
    static TestBroker embedded() {
        try {
            Object broker = Class.forName(EMBEDDED)
                    .getConstructor(int.class, int.class, String[].class)
                    .newInstance(1, 1, new String[] {"first"});
            call(broker, "afterPropertiesSet");
            return new TestBroker((String) call(broker, "getBrokersAsString"), () -> call(broker, "destroy"));
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(EMBEDDED + " cannot be created", e);
        }
    }

    private static Object call(Object broker, String method) {
        try {
            return broker.getClass().getMethod(method).invoke(broker);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(method + " of " + EMBEDDED + " failed", e);
        }
    }

    @Override
    public void close() {
        stop.run();
    }
}
