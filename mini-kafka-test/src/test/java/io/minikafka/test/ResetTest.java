package io.minikafka.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.junit.jupiter.api.Test;

final class ResetTest {
    @Test
    void recordsAndUnusedGroupsGoAndTopicsAndMembersStay() {
        try (MiniKafka kafka = MiniKafka.start().createTopic("orders", 3);
                KafkaConsumer<String, String> listener =
                        new KafkaConsumer<>(kafka.properties("group.id", "listener"))) {
            listener.subscribe(List.of("orders"));
            kafka.send("orders", "ann", "one coffee");
            assertThat(listener.poll(Duration.ofSeconds(25))).hasSize(1);
            try (KafkaConsumer<String, String> other = new KafkaConsumer<>(kafka.properties("group.id", "other"))) {
                other.subscribe(List.of("orders"));
                assertThat(other.poll(Duration.ofSeconds(25))).hasSize(1);
            }
            assertThat(committed(kafka, "other")).isEqualTo(1);

            kafka.broker().forgetRecords();

            assertThat(kafka.topic("orders").records()).isEmpty();
            assertThat(committed(kafka, "other")).isZero();
            kafka.send("orders", "ann", "one tea");
            assertThat(listener.poll(Duration.ofSeconds(25)))
                    .singleElement()
                    .satisfies(order -> assertThat(order.offset()).isEqualTo(1));
        }
    }

    @Test
    void recordsAlsoGoIfTheNameOfTheirTopicBeginsWithUnderscores() {
        try (MiniKafka kafka = MiniKafka.start().createTopic("__own")) {
            kafka.send("__own", "ann", "one coffee");

            kafka.broker().forgetRecords();

            assertThat(kafka.topic("__own").records()).isEmpty();
        }
    }

    @Test
    void aMemberThatHasClosedItsConnectionWithoutLeavingGoes() {
        try (MiniKafka kafka = MiniKafka.start().createTopic("orders")) {
            for (int test = 0; test < 3; test++) {
                kafka.beginTest(getClass(), MiniKafkaTest.Reset.EACH_TEST);
                try (Listener listener = Listener.thatStays(kafka, "group.id", "billing", "client.id", "run-" + test)) {
                    kafka.awaitAssigned("billing").send("orders", "ann", "one coffee");
                    kafka.group("billing").awaitCommitted();
                    assertThat(listener.received).hasValue(1);
                }
                kafka.endTest();
            }
            Await.until( // the broker notices a moment later that the connection is closed
                    () -> report(kafka).contains("members: [run-2 (gone, but has not left the group)]"),
                    () -> report(kafka));
        }
    }

    @Test
    void aTransactionThatATestHasLeftOpenDoesNotHideTheRecordsOfTheNext() {
        try (MiniKafka kafka = MiniKafka.start().createTopic("orders");
                KafkaProducer<String, String> forgotten =
                        new KafkaProducer<>(kafka.properties("transactional.id", "copier"));
                KafkaConsumer<String, String> reader = new KafkaConsumer<>(
                        kafka.properties("group.id", "reader", "isolation.level", "read_committed"))) {
            forgotten.initTransactions();
            forgotten.beginTransaction();
            forgotten.send(new ProducerRecord<>("orders", "ann", "one coffee"));
            forgotten.flush();

            kafka.broker().forgetRecords();

            kafka.send("orders", "ann", "one tea");
            reader.subscribe(List.of("orders"));
            assertThat(reader.poll(Duration.ofSeconds(25)))
                    .singleElement()
                    .satisfies(order -> assertThat(order.value()).isEqualTo("one tea"));
        }
    }

    @Test
    void aFailedWaitSaysWhatTheResetHasRemoved() {
        try (MiniKafka kafka = MiniKafka.start().createTopic("bills")) {
            kafka.send("orders", "ann", "one coffee").broker().forgetRecords();
            kafka.send("orders", "ann", "one tea")
                    .send("orders", "bob", "one tea")
                    .broker()
                    .forgetRecords();

            assertThat(kafka.report("").withLog().toString())
                    .contains("removed 2 records from topic orders; @MiniKafkaTest(reset = NEVER)")
                    .doesNotContain("from topic bills");
        }
    }

    private static String report(MiniKafka kafka) {
        return kafka.report("").withGroups().toString();
    }

    private static long committed(MiniKafka kafka, String group) {
        return List.of(0, 1, 2).stream()
                .mapToLong(partition -> Math.max(0, kafka.group(group).committedOffset("orders", partition)))
                .sum();
    }

    @Test
    void testsInParallelOnOneBrokerHaveToDoWithoutReset() {
        try (MiniKafka kafka = MiniKafka.start()) {
            kafka.beginTest(getClass(), MiniKafkaTest.Reset.NEVER);
            kafka.beginTest(getClass(), MiniKafkaTest.Reset.NEVER);

            assertThatThrownBy(() -> kafka.beginTest(getClass(), MiniKafkaTest.Reset.EACH_TEST))
                    .hasMessageContaining("allowed: @MiniKafkaTest(reset = NEVER)");
        }
    }
}
