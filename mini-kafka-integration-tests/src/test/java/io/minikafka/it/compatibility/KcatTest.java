package io.minikafka.it.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.apache.kafka.clients.consumer.ConsumerRecord;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/** kcat, and with it librdkafka, which the clients of many languages are made of. */
@ExtendWith(SharedBroker.class)
@Timeout(90)
@Tag("foreign")
@Tag("representative")
@Tag("black-box")
final class KcatTest {
    private final KafkaClients clients;
    private Program kcat;

    KcatTest(KafkaClients clients) {
        this.clients = clients;
    }

    @BeforeEach
    void find() throws IOException, InterruptedException {
        kcat = Program.find(List.of("kcat", "-b", clients.address()), List.of("-V"));
    }

    @Test
    void writesWithEachCodecAndReads() throws Exception {
        String topic = clients.topic("kcat", 1);
        List<String> written = new ArrayList<>();
        for (String codec : List.of("none", "gzip", "snappy", "lz4", "zstd")) {
            // librdkafka compresses what becomes smaller by it
            String records = (codec + ":" + "x".repeat(300) + "\n").repeat(20);
            kcat.run(records, "-P", "-t", topic, "-K", ":", "-z", codec, "-H", "from=kcat");
            records.lines().forEach(written::add);
        }

        assertThat(kcat.run("", "-C", "-t", topic, "-e", "-q", "-f", "%k:%s\n")).isEqualTo(written);
        assertThat(kcat.run("", "-C", "-t", topic, "-o", "-1", "-e", "-q", "-f", "%o %p %h\n"))
                .containsExactly("99 0 from=kcat");
        assertThat(clients.read(topic, 100))
                .extracting(ConsumerRecord::key)
                .isEqualTo(written.stream()
                        .map(line -> line.substring(0, line.indexOf(':')))
                        .toList());
    }

    @Test
    void readsAsAGroupAndGoesOnFromItsOffsets() throws Exception {
        String topic = clients.topic("kcat-group", 3);
        String group = KafkaClients.unique("kcat");
        clients.write(topic, 1, 10);
        assertThat(kcat.run("", "-G", group, "-X", "auto.offset.reset=earliest", "-q", "-c", "10", topic))
                .hasSize(10);

        clients.write(topic, 11, 12);

        assertThat(kcat.run("", "-G", group, "-q", "-c", "2", topic)).containsExactlyInAnyOrder("11", "12");
    }

    @Test
    void listsTopicsAndFindsOffsets() throws Exception {
        String topic = clients.topic("kcat-list", 2);
        clients.write(topic, 1, 20);
        long end = clients.read(topic, 20).stream()
                .filter(record -> record.partition() == 1)
                .count();

        assertThat(kcat.run("", "-L"))
                .anyMatch(line -> line.contains("broker 1 at " + clients.address()))
                .anyMatch(line -> line.contains("topic \"" + topic + "\" with 2 partitions"));
        assertThat(kcat.run("", "-Q", "-t", topic + ":1:-1")).containsExactly(topic + " [1] offset " + end);
        assertThat(kcat.run("", "-Q", "-t", topic + ":1:1")).containsExactly(topic + " [1] offset 0");
    }
}
