package io.minikafka.it.storage;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.disk.PowerLossDisk;
import io.minikafka.common.TopicPartition;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.it.BrokerTestBase;
import io.minikafka.it.TestBroker;
import io.minikafka.it.clients.Clients;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A single broker loses records that a running consumer has read, and gives their offsets to others. */
final class ReadersThroughPowerCutTest extends BrokerTestBase {
    private static final Duration POLL = Duration.ofMillis(200);

    private PowerLossDisk disk;

    @BeforeEach
    void startWithoutSyncs() throws IOException {
        disk = new PowerLossDisk(1, folder);
        start(disk, "log.flush.policy=os", "log.flush.offset.checkpoint.interval.ms=3600000");
        createTopic(connect(), "events", 1);
    }

    @Test
    void kafkasConsumerSkipsNothing() throws IOException {
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                Map.of("bootstrap.servers", TestBroker.addressOf(broker()), "auto.offset.reset", "earliest"),
                new StringDeserializer(),
                new StringDeserializer())) {
            consumer.assign(List.of(new org.apache.kafka.common.TopicPartition("events", 0)));

            readThroughPowerCut(into -> consumer.poll(POLL).forEach(record -> into.add(record.value())));
        }
    }

    @Test
    void ourConsumerSkipsNothing() throws IOException {
        try (MiniKafkaConsumer<String, String> consumer = new Clients(TestBroker.addressOf(broker())).consumer()) {
            consumer.assign(List.of(new TopicPartition("events", 0)));

            readThroughPowerCut(into -> consumer.poll(POLL).forEach(record -> into.add(record.value())));
        }
    }

    private void readThroughPowerCut(Consumer<List<String>> poll) throws IOException {
        List<String> old = write("old", 5);
        assertThat(readUpTo("old4", poll)).isEqualTo(old);
        int port = broker().address().getPort();
        PowerLossDisk after = disk.cutToSynced(folder.resolve("after"));
        stop();
        folder = after.root();
        start(after); // on another port, so that the consumer never sees the shorter log
        List<String> written = write("new", 8);
        stop();
        start(after, "port=" + port);

        assertThat(readUpTo("new7", poll)).isEqualTo(written);
    }

    private List<String> write(String prefix, int count) throws IOException {
        List<String> values =
                IntStream.range(0, count).mapToObj(i -> prefix + i).toList();
        for (String value : values) {
            produceJson(connect(), "events", 0, value);
        }
        return values;
    }

    private static List<String> readUpTo(String last, Consumer<List<String>> poll) {
        List<String> read = new ArrayList<>();
        while (!read.contains(last)) {
            poll.accept(read);
        }
        return read;
    }
}
