package io.minikafka.it.compatibility;

import static org.awaitility.Awaitility.await;

import java.lang.reflect.Field;
import java.lang.reflect.Method;
import java.time.Duration;
import java.util.HashSet;
import java.util.concurrent.Callable;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.internals.Sender;
import org.apache.kafka.clients.producer.internals.TransactionManager;

/** Pauses the sender thread of Kafka's producer as the operating system could. It depends on the producer's private fields. */
final class PausedSender {
    private PausedSender() {}

    /** Returns when the sender has seen that no batch is unfinished. It continues once the caller has begun to commit. */
    static void untilCommit(KafkaProducer<?, ?> producer) throws ReflectiveOperationException {
        Object transactions = field(producer, "transactionManager").get(producer);
        Method isCompleting = TransactionManager.class.getDeclaredMethod("isCompleting");
        isCompleting.setAccessible(true);
        Object accumulator = field(producer, "accumulator").get(producer);
        Object batches = field(accumulator, "incomplete").get(accumulator);
        Sender sender = (Sender) field(producer, "sender").get(producer);
        producer.flush();
        await().until(() -> ((HashSet<?>) field(batches, "incomplete").get(batches)).isEmpty());

        PausingSet pausing = new PausingSet(() -> (Boolean) isCompleting.invoke(transactions));
        field(batches, "incomplete").set(batches, pausing);

        await().pollInterval(Duration.ofMillis(10)).until(() -> {
            sender.wakeup();
            return pausing.hasPaused;
        });
    }

    private static Field field(Object owner, String name) throws NoSuchFieldException {
        Field field = owner.getClass().getDeclaredField(name);
        field.setAccessible(true);
        return field;
    }

    /** Replaces the set of unfinished batches. The producer uses it as its lock, which {@code wait} releases. */
    @SuppressWarnings("serial") // never serialized
    private static final class PausingSet extends HashSet<Object> {
        private final Callable<Boolean> mayContinue;
        private volatile boolean hasPaused; // written by the sender

        PausingSet(Callable<Boolean> mayContinue) {
            this.mayContinue = mayContinue;
        }

        @Override
        public synchronized boolean isEmpty() {
            boolean wasEmpty = super.isEmpty();
            if (!hasPaused) {
                hasPaused = true;
                try {
                    while (!mayContinue.call()) {
                        wait(1);
                    }
                } catch (Exception e) {
                    throw new IllegalStateException(e);
                }
            }
            return wasEmpty;
        }
    }
}
