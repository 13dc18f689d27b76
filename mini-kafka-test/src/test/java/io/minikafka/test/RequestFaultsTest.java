package io.minikafka.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutionException;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.NetworkException;
import org.apache.kafka.common.errors.NotEnoughReplicasException;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.errors.TimeoutException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What Kafka's client sees of each fault, and what the broker has written. */
@MiniKafkaTest(topics = {"orders", "bills"})
@Timeout(60)
final class RequestFaultsTest {
    private static final String[] ONCE = {"enable.idempotence", "false", "retries", "0"};

    private final MiniKafka kafka;
    private final long before;

    RequestFaultsTest(MiniKafka kafka) {
        this.kafka = kafka;
        this.before = end("orders");
    }

    private long end(String topic) {
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(kafka.properties())) {
            TopicPartition partition = new TopicPartition(topic, 0);
            return consumer.endOffsets(List.of(partition)).get(partition);
        }
    }

    private long written() {
        return end("orders") - before;
    }

    /** Sends a record, and waits for what the client makes of the answer. */
    private void send(String topic, String... settings) throws Throwable {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(kafka.properties(settings))) {
            producer.send(new ProducerRecord<>(topic, "ann", "one coffee")).get();
        } catch (ExecutionException e) {
            throw e.getCause();
        }
    }

    @Test
    void anErrorIsAnsweredAndNothingIsWritten() {
        kafka.faults().on("Produce").topic("orders").fail(KafkaError.NOT_ENOUGH_REPLICAS);

        assertThatThrownBy(() -> send("orders", ONCE)).isInstanceOf(NotEnoughReplicasException.class);

        assertThat(written()).isZero();
    }

    @Test
    void anErrorOfMetadataIsThatOfTheTopic() {
        kafka.faults().on("Metadata").topic("orders").fail(KafkaError.TOPIC_AUTHORIZATION_FAILED);

        assertThatThrownBy(() -> send("orders", ONCE)).isInstanceOf(TopicAuthorizationException.class);
    }

    @Test
    void aConsumerSeesTheErrorOfItsFetch() {
        kafka.faults().on("Fetch").topic("bills").times(1).fail(KafkaError.TOPIC_AUTHORIZATION_FAILED);
        try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(kafka.properties())) {
            consumer.assign(List.of(new TopicPartition("bills", 0)));

            assertThatThrownBy(() -> consumer.poll(Duration.ofSeconds(25)))
                    .isInstanceOf(TopicAuthorizationException.class)
                    .hasMessageContaining("bills");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    void aConsumerSeesTheErrorOfItsGroup(String protocol) {
        String api = protocol.equals("classic") ? "JoinGroup" : "ConsumerGroupHeartbeat";
        kafka.faults().on(api).group("billing").fail(KafkaError.GROUP_AUTHORIZATION_FAILED);
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(kafka.properties("group.id", "billing", "group.protocol", protocol))) {
            consumer.subscribe(List.of("orders"));

            assertThatThrownBy(() -> consumer.poll(Duration.ofSeconds(25)))
                    .isInstanceOf(GroupAuthorizationException.class);
        }
    }

    @Test
    void aClientIsDisconnectedBeforeAnythingIsWritten() {
        kafka.faults().on("Produce").times(1).disconnect();

        assertThatThrownBy(() -> send("orders", ONCE)).isInstanceOf(NetworkException.class);

        assertThat(written()).isZero();
    }

    @Test
    void aLostAnswerMakesTheRetryADuplicate() throws Throwable {
        kafka.faults().on("Produce").times(1).loseAnswer();

        send("orders", "enable.idempotence", "false");

        assertThat(written()).isEqualTo(2);
    }

    @Test
    void anIdempotentProducerWritesOnceThoughTheAnswerIsLost() throws Throwable {
        kafka.faults().on("Produce").times(1).loseAnswer();

        send("orders");

        assertThat(written()).isEqualTo(1);
    }

    @Test
    void aRepeatedRequestIsADuplicateUnlessItsProducerIsIdempotent() throws Throwable {
        kafka.faults().on("Produce").repeat();

        send("orders", ONCE);
        assertThat(written()).isEqualTo(2);

        send("orders");
        assertThat(written()).isEqualTo(3);
    }

    @Test
    void aDelayedAnswerComesLater() throws Throwable {
        kafka.faults().on("Produce").delay(Duration.ofMillis(300));
        long start = System.nanoTime();

        send("orders", ONCE);

        assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThanOrEqualTo(Duration.ofMillis(300));
        assertThat(written()).isEqualTo(1);
    }

    @Test
    void aHangingRequestEndsWithTheClientsTimeout() {
        kafka.faults().on("Produce").hang();

        assertThatThrownBy(() -> send(
                        "orders",
                        "enable.idempotence",
                        "false",
                        "retries",
                        "0",
                        "linger.ms",
                        "0",
                        "request.timeout.ms",
                        "200",
                        "delivery.timeout.ms",
                        "200"))
                .isInstanceOfAny(TimeoutException.class, NetworkException.class);

        assertThat(written()).isZero();
    }

    @Test
    void aProducerThatWantsNoAnswerGetsNone() throws Throwable {
        kafka.faults().on("Produce").times(1).delay(Duration.ofMillis(1));

        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(kafka.properties("acks", "0", "enable.idempotence", "false"))) {
            producer.send(new ProducerRecord<>("orders", "first")).get();
            producer.send(new ProducerRecord<>("orders", "second")).get();
            producer.partitionsFor("bills"); // an answer that nobody expects would have ended the connection
        }

        assertThat(written()).isEqualTo(2);
    }

    @Test
    void onlyTheRequestsThatAreMeantAreHit() throws Throwable {
        kafka.faults()
                .on("Produce")
                .topic("bills")
                .client("mail")
                .after(1)
                .times(1)
                .fail(KafkaError.POLICY_VIOLATION);

        send("bills", "client.id", "other");
        send("orders", "client.id", "mail");
        send("bills", "client.id", "mail");
        assertThatThrownBy(() -> send("bills", "client.id", "mail")).isInstanceOf(PolicyViolationException.class);
        send("bills", "client.id", "mail");
    }
}
