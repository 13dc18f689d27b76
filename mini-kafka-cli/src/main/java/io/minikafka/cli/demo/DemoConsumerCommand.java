package io.minikafka.cli.demo;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.serialization.ByteArrayDeserializer;
import io.minikafka.consumer.ConsumerRebalanceListener;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.ConsumerRecords;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.consumer.WakeupException;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Properties;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/**
 * A consumer of the demo, which runs as its own process. Reports assigned partitions and processed events on standard output.
 * Ends when its standard input is closed, so that it never outlives the demo. Commits only reported events.
 */
@Command(name = "demo-consumer", hidden = true)
public final class DemoConsumerCommand implements Callable<Integer> {
    static final int SESSION_TIMEOUT_MS = 1000; // the shortest one with the default settings of a broker
    private static final Duration POLL = Duration.ofSeconds(1);

    @Option(names = "--broker", required = true)
    private String broker;

    @Option(names = "--name", required = true)
    private String name;

    @Option(names = "--session-ms", required = true)
    private int sessionMs;

    private final FileOutputStream out = new FileOutputStream(FileDescriptor.out);
    private final Set<Integer> owned = new TreeSet<>();

    @Override
    public Integer call() {
        ByteArrayDeserializer bytes = new ByteArrayDeserializer();
        try (MiniKafkaConsumer<byte[], byte[]> consumer = new MiniKafkaConsumer<>(properties(), bytes, bytes)) {
            atEndOfInput(consumer::wakeup);
            consumer.subscribe(List.of(Demo.TOPIC), new Ownership());
            while (true) {
                report(consumer.poll(POLL));
            }
        } catch (WakeupException e) {
            return 0; // the demo is over
        }
    }

    private Properties properties() {
        Properties properties = new Properties();
        properties.setProperty("bootstrap.servers", broker);
        properties.setProperty("client.id", name);
        properties.setProperty("group.id", Demo.GROUP);
        properties.setProperty("auto.offset.reset", "earliest");
        properties.setProperty("auto.commit.interval.ms", "250");
        properties.setProperty("session.timeout.ms", String.valueOf(sessionMs));
        return properties;
    }

    static void atEndOfInput(Runnable action) {
        Thread thread = new Thread(
                () -> {
                    try {
                        System.in.readAllBytes();
                    } catch (IOException e) {
                        // the demo has ended already
                    }
                    action.run();
                },
                "demo-consumer-input");
        thread.setDaemon(true);
        thread.start();
    }

    private void report(ConsumerRecords<byte[], byte[]> records) {
        if (records.isEmpty()) {
            return;
        }
        StringBuilder lines = new StringBuilder();
        for (ConsumerRecord<byte[], byte[]> record : records) {
            int event = Integer.parseInt(
                    new String(record.headers().lastHeader("event").value(), US_ASCII));
            lines.append(new ConsumerReport.Got(
                            name, record.partition(), record.offset(), event, Events.checksum(record.value())))
                    .append('\n');
        }
        write(lines);
    }

    /** Writes with one call, so that lines of two processes do not mix. Starts a new line, because a killed process may have left an incomplete one. */
    private void write(StringBuilder lines) {
        try {
            out.write(lines.insert(0, '\n').toString().getBytes(US_ASCII));
        } catch (IOException e) {
            throw new UncheckedIOException("the report of " + name + " cannot be written", e);
        }
    }

    private final class Ownership implements ConsumerRebalanceListener {
        @Override
        public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
            partitions.forEach(partition -> owned.remove(partition.partition()));
            tell();
        }

        @Override
        public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
            partitions.forEach(partition -> owned.add(partition.partition()));
            tell();
        }

        private void tell() {
            write(new StringBuilder()
                    .append(new ConsumerReport.Owns(name, owned))
                    .append('\n'));
        }
    }
}
