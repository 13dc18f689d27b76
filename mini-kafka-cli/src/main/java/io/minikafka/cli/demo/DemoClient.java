package io.minikafka.cli.demo;

import io.minikafka.cli.demo.ReportFile.Report;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.consumer.AcknowledgeType;
import io.minikafka.consumer.ConsumerRebalanceListener;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.consumer.MiniKafkaShareConsumer;
import io.minikafka.consumer.ShareConsumer;
import io.minikafka.consumer.WakeupException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * A consumer or a worker of the demo, which runs as its own process and writes to the {@link ReportFile}. It ends when its standard
 * input is closed, so that it never outlives the demo.
 */
@Command(name = "demo-client", hidden = true)
public final class DemoClient implements Callable<Integer> {
    private static final Duration POLL = Duration.ofSeconds(1);
    private static final int WORK_MS = 25;

    @Option(names = "--name", required = true)
    private String name;

    @Option(names = "--set")
    private final Map<String, String> settings = new HashMap<>();

    private final StringDeserializer text = new StringDeserializer();

    static List<String> arguments(String name, String address, Map<String, String> settings) {
        List<String> words = new ArrayList<>(List.of("demo-client", "--name", name));
        words.addAll(List.of("--set", "bootstrap.servers=" + address, "--set", "client.id=" + name));
        settings.forEach((key, value) -> words.addAll(List.of("--set", key + "=" + value)));
        return words;
    }

    @Override
    public Integer call() throws IOException, InterruptedException {
        try {
            return name.startsWith("worker") ? work() : consume();
        } catch (WakeupException e) {
            return 0; // the demo is over
        }
    }

    /** Reports the partitions that it {@code owns}, and partition, offset, number and hash of each event that it {@code got}. */
    private int consume() {
        try (MiniKafkaConsumer<String, String> consumer = new MiniKafkaConsumer<>(settings, text, text)) {
            atEndOfInput(consumer::wakeup);
            consumer.subscribe(List.of(Demo.TOPIC), new ConsumerRebalanceListener() {
                @Override
                public void onPartitionsRevoked(Collection<TopicPartition> partitions) {}

                @Override
                public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                    write(new Report(
                            name,
                            "owns",
                            partitions.stream().map(TopicPartition::partition).toList()));
                }
            });
            while (true) {
                StringBuilder lines = new StringBuilder();
                for (ConsumerRecord<String, String> record : consumer.poll(POLL)) {
                    int event = ByteBuffer.wrap(
                                    record.headers().lastHeader("event").value())
                            .getInt();
                    int hash = record.value().hashCode();
                    lines.append(
                            new Report(name, "got", List.of(record.partition(), (int) record.offset(), event, hash)));
                }
                write(lines); // before the next poll, which may commit them
            }
        }
    }

    /** Reports the number and the delivery count of each job that it {@code took}, and then {@code did} or {@code failed}. */
    private int work() throws IOException, InterruptedException {
        try (ShareConsumer<String, String> worker = new MiniKafkaShareConsumer<>(settings, text, text)) {
            atEndOfInput(worker::wakeup);
            worker.subscribe(List.of(QueueDemo.TOPIC));
            while (true) {
                for (ConsumerRecord<String, String> record : worker.poll(POLL)) {
                    List<Integer> job = List.of(Integer.valueOf(record.value()), (int)
                            record.deliveryCount().orElseThrow());
                    write(new Report(name, "took", job));
                    if (job.equals(List.of(QueueDemo.FATAL_JOB, 1))) {
                        System.in.readAllBytes(); // so that it is certain to hold a job when it is killed
                    }
                    TimeUnit.MILLISECONDS.sleep(WORK_MS);
                    boolean isDone = job.get(0) != QueueDemo.FAILING_JOB;
                    write(new Report(name, isDone ? "did" : "failed", job));
                    worker.acknowledge(record, isDone ? AcknowledgeType.ACCEPT : AcknowledgeType.RELEASE);
                }
            }
        }
    }

    private static void atEndOfInput(Runnable action) {
        Thread.ofPlatform().name("demo-input").start(new FutureTask<>(System.in::readAllBytes) {
            @Override
            protected void done() {
                action.run();
            }
        });
    }

    /** Writes with one call, so that lines of two processes do not mix. A killed process may have left an incomplete line. */
    private static void write(Object reports) {
        System.out.writeBytes(("\n" + reports).getBytes(StandardCharsets.US_ASCII));
        System.out.flush();
    }
}
