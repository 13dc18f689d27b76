package io.minikafka.cli.demo;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.minikafka.common.record.Header;
import io.minikafka.common.serialization.ByteArraySerializer;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import io.minikafka.producer.RecordMetadata;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.concurrent.atomic.AtomicReference;

/**
 * Sends the events with two producers. All events of a key go through the same producer, so they stay in order. They are
 * spread evenly over a given time. The last two fifths wait for {@link #release}, so that events are left for the time after the
 * kill, however late the demo is.
 *
 * <p>Threads: one for each producer, which {@link #close} ends. Any thread may read the counters.
 */
final class EventStream implements AutoCloseable {
    static final int PRODUCERS = 2;

    private final Events events;
    private final String broker;
    private final Duration length;
    private final List<Thread> threads = new ArrayList<>();
    private final AtomicIntegerArray acknowledged; // for each partition
    private final AtomicInteger sent = new AtomicInteger();
    private final AtomicReference<String> failure = new AtomicReference<>(); // the first one
    private final CountDownLatch released = new CountDownLatch(1);

    EventStream(Events events, String broker, int partitions, Duration length) {
        this.events = events;
        this.broker = broker;
        this.length = length;
        this.acknowledged = new AtomicIntegerArray(partitions);
    }

    void start() {
        long startNanos = System.nanoTime();
        for (int i = 0; i < PRODUCERS; i++) {
            int number = i;
            Thread thread = new Thread(() -> run(number, startNanos), "demo-producer-" + (number + 1));
            thread.setDaemon(true);
            threads.add(thread);
            thread.start();
        }
    }

    /** The first event that waits for {@link #release}. At least half of the events come before it. */
    int firstHeldEvent() {
        return (int) Math.ceil(events.count() * 0.6);
    }

    void release() {
        released.countDown();
    }

    /** Fails if a producer has failed, because its events will never arrive. */
    void check() throws DemoException {
        String message = failure.get();
        if (message != null) {
            throw new DemoException(message);
        }
    }

    /** Whether all events were sent and acknowledged. */
    boolean isDone() {
        return threads.stream().noneMatch(Thread::isAlive);
    }

    int sent() {
        return sent.get();
    }

    int acknowledged(int partition) {
        return acknowledged.get(partition);
    }

    /** Stops sending. */
    @Override
    public void close() {
        threads.forEach(Thread::interrupt);
    }

    private void run(int number, long startNanos) {
        Map<String, String> settings = Map.of(
                "bootstrap.servers", broker, "client.id", Thread.currentThread().getName());
        ByteArraySerializer bytes = new ByteArraySerializer();
        try (MiniKafkaProducer<byte[], byte[]> producer = new MiniKafkaProducer<>(settings, bytes, bytes)) {
            for (int event = 0; event < events.count(); event++) {
                if (events.key(event) % PRODUCERS == number) {
                    if (event >= firstHeldEvent()) {
                        released.await();
                    }
                    TimeUnit.NANOSECONDS.sleep(dueNanos(event) - (System.nanoTime() - startNanos));
                    producer.send(record(event), this::onAnswer);
                    sent.incrementAndGet();
                }
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt(); // closed
        } catch (RuntimeException e) {
            fail(e);
        }
    }

    private long dueNanos(int event) {
        return (long) ((double) length.toNanos() * event / events.count());
    }

    private ProducerRecord<byte[], byte[]> record(int event) {
        Header header = new Header("event", String.valueOf(event).getBytes(US_ASCII));
        return new ProducerRecord<>(Demo.TOPIC, null, events.keyBytes(event), events.value(event), List.of(header));
    }

    private void onAnswer(RecordMetadata metadata, Exception e) {
        if (e == null) {
            acknowledged.incrementAndGet(metadata.partition());
        } else {
            fail(e);
        }
    }

    private void fail(Exception e) {
        failure.compareAndSet(
                null,
                "an event could not be written: "
                        + Optional.ofNullable(e.getMessage()).orElse(e.toString()));
    }
}
