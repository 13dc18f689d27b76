package io.minikafka.bridge.quarkus;

import io.minikafka.test.MiniKafka;
import io.minikafka.test.bridge.KafkaSettings;
import java.util.HashMap;
import java.util.Map;
import java.util.function.BiFunction;

/**
 * One broker for each configured port, which runs until the process ends. Quarkus loads this jar in several class loaders and closes
 * them again, so they all use the class of the system's loader, through an interface of Java's own.
 *
 * <p>Threads: any. The monitor of {@code BROKERS} guards both collections.
 */
public final class SharedBroker implements BiFunction<String, Map<String, Integer>, String> {
    private static final Map<String, MiniKafka> BROKERS = new HashMap<>();
    private static final Map<String, Integer> TOPICS = new HashMap<>(); // the last wanted partitions, by PORT/NAME

    @SuppressWarnings("unchecked") // it is this class
    static BiFunction<String, Map<String, Integer>, String> ofProcess() {
        try {
            return (BiFunction<String, Map<String, Integer>, String>) ClassLoader.getSystemClassLoader()
                    .loadClass(SharedBroker.class.getName())
                    .getConstructor()
                    .newInstance();
        } catch (ReflectiveOperationException e) { // the test runner has a class loader of its own
            return new SharedBroker();
        }
    }

    /** Returns the address of the broker at this port, or at a free one for 0. It has these topics with so many partitions. */
    @Override
    public String apply(String port, Map<String, Integer> topics) {
        synchronized (BROKERS) {
            MiniKafka kafka = BROKERS.computeIfAbsent(
                    port,
                    wanted -> MiniKafka.start(
                            KafkaSettings.adapt(Map.of("listeners", "PLAINTEXT://localhost:" + wanted))));
            topics.forEach((name, partitions) -> {
                Integer before = TOPICS.get(port + "/" + name);
                if (before == null) {
                    kafka.createTopic(name, partitions);
                } else if (!before.equals(partitions)) {
                    KafkaSettings.warn("Topic " + name + " does not get " + partitions
                            + " partitions, because another test profile has created it");
                }
                TOPICS.put(port + "/" + name, partitions);
            });
            return kafka.bootstrapServers();
        }
    }
}
