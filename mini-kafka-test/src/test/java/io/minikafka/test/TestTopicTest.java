package io.minikafka.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@MiniKafkaTest(topics = {"orders:3", "bills"})
final class TestTopicTest {
    @Test
    void aRecordHasWhatWasSent(MiniKafka kafka) {
        kafka.send("bills", "ann", "3 EUR", Map.of("currency", "EUR"));
        kafka.send("bills", new byte[] {1}, null, Map.of());

        List<TestRecord> bills = kafka.topic("bills").records();

        assertThat(bills).hasSize(2);
        TestRecord first = bills.get(0);
        assertThat(first.key()).isEqualTo("ann");
        assertThat(first.value()).isEqualTo("3 EUR");
        assertThat(first.valueBytes()).asString(StandardCharsets.UTF_8).isEqualTo("3 EUR");
        assertThat(first.headers()).containsOnly(Map.entry("currency", "EUR"));
        assertThat(first).hasToString("bills-0@" + first.offset() + " ann=3 EUR {currency=EUR}");
        assertThat(bills.get(1).keyBytes()).containsExactly(1);
        assertThat(bills.get(1).value()).isNull();
    }

    @Test
    void recordsOfAllPartitionsComeInTheOrderInWhichTheyWereSent(MiniKafka kafka) throws InterruptedException {
        List<String> sent = IntStream.range(0, 9).mapToObj(String::valueOf).toList();
        for (String value : sent) {
            kafka.send("orders", null, value);
            long sentMs = System.currentTimeMillis();
            while (System.currentTimeMillis() == sentMs) {
                Thread.onSpinWait(); // the next timestamp is a later one
            }
        }

        assertThat(kafka.topic("orders").awaitValues(9)).isEqualTo(sent);
        assertThat(kafka.topic("orders").records())
                .extracting(TestRecord::partition)
                .containsOnly(0, 1, 2);
    }

    @Test
    @Tag("slow")
    void keysGoWhereKafkasProducerSendsThem(MiniKafka kafka) throws Exception {
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(kafka.properties("compression.type", "zstd"))) {
            for (String key : List.of("ann", "bob", "carl", "dora")) {
                producer.send(new ProducerRecord<>("orders", key, "by the producer"))
                        .get();
                kafka.send("orders", key, "by the kit");

                assertThat(kafka.topic("orders").records())
                        .filteredOn(order -> order.key().equals(key))
                        .extracting(TestRecord::partition)
                        .hasSize(2)
                        .containsOnly(kafka.topic("orders").awaitRecords(1).stream()
                                .filter(order -> order.key().equals(key))
                                .findFirst()
                                .orElseThrow()
                                .partition());
            }
        }
    }

    @ParameterizedTest
    @CsvSource({"true, 1", "false, 2"})
    void aDuplicateAfterALostAnswerIsSeen(boolean idempotent, int written, MiniKafka kafka) {
        kafka.faults().on("Produce").topic("bills").times(1).loseAnswer();
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(kafka.properties("enable.idempotence", Boolean.toString(idempotent)))) {
            producer.send(new ProducerRecord<>("bills", "ann", "3 EUR"));

            assertThat(kafka.topic("bills").awaitValues(1)).hasSize(written);
        }
    }

    @Test
    void aTopicThatComesLaterCanBeAwaited(MiniKafka kafka) throws InterruptedException {
        Thread later = new Thread(() -> kafka.send("later", "tea", "1").send("later", "tea", "2"));
        later.start();

        assertThat(kafka.topic("later").awaitLatest("tea", "2"::equals)).isEqualTo("2");
        later.join();
    }

    @Test
    void aWaitInVainSaysWhatIsThereInstead(MiniKafka kafka) {
        kafka.send("bills", "ann", "3 EUR");

        withTimeout(
                "200ms",
                () -> assertThatThrownBy(() -> kafka.topic("bills").awaitValues(2))
                        .isInstanceOf(AssertionError.class)
                        .hasMessageContaining("awaitValues(2) of topic bills: 200ms later")
                        .hasMessageContaining("has 1 record")
                        .hasMessageContaining("ann=3 EUR")
                        .hasMessageContaining("There are no consumer groups"));
        withTimeout(
                "soon",
                () -> assertThatThrownBy(() -> kafka.topic("bills").awaitValues(2))
                        .hasMessageContaining("minikafka.test.timeout=soon; allowed: a duration such as 500ms"));
    }

    private static void withTimeout(String timeout, Runnable test) {
        String before = System.getProperty("minikafka.test.timeout", "10s");
        System.setProperty("minikafka.test.timeout", timeout);
        try {
            test.run();
        } finally {
            System.setProperty("minikafka.test.timeout", before);
        }
    }

    @Test
    void theRecordsOfATopicThatDoesNotExistAreRefusedWithTheTopicsThatDo(MiniKafka kafka) {
        assertThatThrownBy(() -> kafka.topic("order").records())
                .isInstanceOf(AssertionError.class)
                .hasMessageContaining("There is no topic order; there are: ")
                .hasMessageContaining("orders");
    }

    @Test
    void aRefusalOfTheBrokerIsToldInItsWords(MiniKafka kafka) {
        assertThatThrownBy(() -> kafka.createTopic("no/slash"))
                .isInstanceOf(IllegalStateException.class)
                .hasMessageContaining("INVALID_TOPIC_EXCEPTION")
                .hasMessageContaining("no/slash");
        assertThatThrownBy(() -> kafka.createTopic("orders", 4))
                .hasMessageContaining("topic orders exists with 3 partitions, not 4");
    }
}
