package io.minikafka.benchmarks.testkit;

import com.sun.management.OperatingSystemMXBean;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;

/**
 * A process that starts brokers as tests do, one after the other. It prints what that took: a line {@code name=value} for each
 * figure.
 */
public final class TestProcess {
    private static final String TOPIC = "first";

    private TestProcess() {}

    /** Expects {@code mini} or {@code kafka}, and the number of starts. */
    public static void main(String[] args) throws Exception {
        Supplier<TestBroker> start = args[0].equals("mini") ? TestBroker::mini : TestBroker::embedded;
        int starts = Integer.parseInt(args[1]);
        double[] startMs = new double[starts];
        double[] firstRecordMs = new double[starts];
        for (int i = 0; i < starts; i++) {
            long cpuNanos = cpuNanos();
            int threads = Thread.activeCount();
            long begin = System.nanoTime();
            try (TestBroker broker = start.get()) {
                startMs[i] = (System.nanoTime() - begin) / 1e6;
                if (i == 0) {
                    print("CPU for the first start", (cpuNanos() - cpuNanos) / 1e9);
                    print("threads", Thread.activeCount() - threads);
                }
                readFirstRecord(broker.address());
                firstRecordMs[i] = (System.nanoTime() - begin) / 1e6;
            }
        }
        print("first start", startMs[0] / 1000);
        print("first start and a record", firstRecordMs[0] / 1000);
        print("later start", medianOfLater(startMs));
        print("later start and a record", medianOfLater(firstRecordMs));
        if (args[0].equals("mini")) {
            print("reset of ten topics between tests", medianOfLater(Resets.measureMs()));
        }
        System.exit(0); // embedded Kafka leaves threads behind
    }

    private static double medianOfLater(double[] values) {
        double[] later = Arrays.copyOfRange(values, 1, values.length);
        Arrays.sort(later);
        return later[later.length / 2];
    }

    private static long cpuNanos() {
        return ((OperatingSystemMXBean) ManagementFactory.getOperatingSystemMXBean()).getProcessCpuTime();
    }

    private static void print(String name, double value) {
        System.out.println(name + "=" + value);
    }

    private static void readFirstRecord(String address) throws Exception {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", address, "group.id", "test", "auto.offset.reset", "earliest");
        try (KafkaProducer<String, String> producer =
                        new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
                KafkaConsumer<String, String> consumer =
                        new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            producer.send(new ProducerRecord<>(TOPIC, "key", "value")).get();
            consumer.subscribe(List.of(TOPIC));
            while (consumer.poll(Duration.ofSeconds(1)).isEmpty()) {
                // it joins its group
            }
        }
    }
}
