package io.minikafka.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.util.internal.PlatformDependent;
import java.util.List;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Test classes that run in parallel have a broker each. */
@Timeout(120)
@Tag("slow")
final class ManyBrokersTest {
    private static final int BROKERS = 50;
    private static final int MAX_THREADS = 5; // of each
    private static final long MAX_BYTES = 1 << 20; // of each, in and outside the heap

    private final Queue<MiniKafka> brokers = new ConcurrentLinkedQueue<>();

    @AfterEach
    void close() {
        brokers.parallelStream().forEach(MiniKafka::close);
    }

    @Test
    void fiftyBrokersServeInOneProcessWithFewThreadsAndLittleMemory() {
        startAndServe().close(); // loads the classes
        Set<Thread> threadsBefore = Thread.getAllStackTraces().keySet();
        long bytesBefore = usedBytes();

        IntStream.range(0, BROKERS).parallel().forEach(i -> brokers.add(startAndServe()));

        List<String> threads = Thread.getAllStackTraces().keySet().stream()
                .filter(thread -> !threadsBefore.contains(thread))
                .map(Thread::getName)
                .filter(name -> name.startsWith("mini-kafka-"))
                .sorted()
                .toList();
        long bytes = usedBytes() - bytesBefore;
        System.out.println(threads.size() + " threads and " + bytes + " bytes for " + BROKERS + " brokers");
        assertThat(threads).hasSizeLessThanOrEqualTo(BROKERS * MAX_THREADS);
        assertThat(bytes).isLessThan(BROKERS * MAX_BYTES);
    }

    private static MiniKafka startAndServe() {
        MiniKafka kafka = MiniKafka.start().createTopic("orders");
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(kafka.properties())) {
            producer.send(new ProducerRecord<>("orders", "one coffee"));
        }
        assertThat(kafka.topic("orders").awaitValues(1)).containsExactly("one coffee");
        return kafka;
    }

    private static long usedBytes() {
        System.gc();
        Runtime runtime = Runtime.getRuntime();
        return runtime.totalMemory() - runtime.freeMemory() + PlatformDependent.usedDirectMemory();
    }
}
