package io.minikafka.it.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.admin.NewTopic;
import io.minikafka.admin.NewUser;
import io.minikafka.broker.Broker;
import io.minikafka.common.ConsumerGroupMetadata;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.it.TestBroker;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;
import org.assertj.core.api.AbstractThrowableAssert;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Clients may try for minutes. What nobody allows them fails at once, so this class takes less time than one attempt. */
@Timeout(30)
final class MissingPermissionTest {
    private static final String PASSWORD = "correct horse battery";

    @TempDir
    Path data;

    private Broker broker;
    private Clients clients;

    @BeforeEach
    void startBroker() throws IOException {
        broker = TestBroker.start(
                data,
                "authentication=required",
                "authorization=acl",
                "admin.password=" + PASSWORD,
                "offsets.topic.num.partitions=1",
                "transaction.state.log.num.partitions=1");
        clients = new Clients(TestBroker.addressOf(broker));
        try (MiniKafkaAdmin admin = new MiniKafkaAdmin(as("admin"))) {
            admin.createTopic(new NewTopic("orders")).join();
            admin.createTopic(new NewTopic("bills")).join();
            admin.createUser(new NewUser("reader")
                            .withPassword(PASSWORD)
                            .withRead("orders")
                            .withGroups("readers"))
                    .join();
            admin.createUser(new NewUser("writer").withPassword(PASSWORD).withWrite("orders"))
                    .join();
        }
    }

    @AfterEach
    void stopBroker() {
        broker.close();
    }

    private Map<String, String> as(String user, String... settings) {
        Map<String, String> all = clients.settings(settings);
        all.put("user", user);
        all.put("password", PASSWORD);
        return all;
    }

    private MiniKafkaProducer<String, String> producer(String user, String... settings) {
        return clients.producer(keysAndValues(as(user, settings)));
    }

    private MiniKafkaConsumer<String, String> consumer(String user, String... settings) {
        return clients.consumer(keysAndValues(as(user, settings)));
    }

    private static String[] keysAndValues(Map<String, String> settings) {
        return settings.entrySet().stream()
                .flatMap(setting -> List.of(setting.getKey(), setting.getValue()).stream())
                .toArray(String[]::new);
    }

    private static AbstractThrowableAssert<?, ? extends Throwable> assertRefused(
            ErrorCode code, ThrowingCallable action) {
        return assertThatThrownBy(() -> {
                    try {
                        action.call();
                    } catch (ExecutionException | CompletionException e) {
                        throw e.getCause();
                    }
                })
                .isInstanceOfSatisfying(
                        BrokerException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(code));
    }

    @Test
    void producersAreRefusedAtOnce() {
        try (MiniKafkaProducer<String, String> reader = producer("reader");
                MiniKafkaProducer<String, String> writer = producer("writer")) {
            assertRefused(
                            ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
                            () -> reader.send(new ProducerRecord<>("orders", "v"))
                                    .get())
                    .hasMessageContainingAll("topic orders", "User:reader has no permission to write to any topic");
            assertRefused(
                            ErrorCode.TOPIC_AUTHORIZATION_FAILED,
                            () -> writer.send(new ProducerRecord<>("bills", "v"))
                                    .get())
                    .hasMessageContaining("User:writer has no permission to describe topic bills");
        }
    }

    @Test
    void consumersAreRefusedAtOnce() {
        Duration minute = Duration.ofMinutes(1);
        try (MiniKafkaConsumer<String, String> alone = consumer("writer")) {
            alone.assign(List.of(new TopicPartition("orders", 0)));
            assertRefused(ErrorCode.TOPIC_AUTHORIZATION_FAILED, () -> alone.poll(minute))
                    .hasMessageContaining("User:writer has no permission to read topic orders");
        }
        try (MiniKafkaConsumer<String, String> stranger = consumer("reader", "group.id", "others")) {
            stranger.subscribe(List.of("orders"));
            assertRefused(ErrorCode.GROUP_AUTHORIZATION_FAILED, () -> stranger.poll(minute))
                    .hasMessageContainingAll("User:reader has no permission to", "group others");
        }
        try (MiniKafkaConsumer<String, String> member = consumer("reader", "group.id", "readers")) {
            member.subscribe(List.of("bills"));
            assertRefused(ErrorCode.TOPIC_AUTHORIZATION_FAILED, () -> member.poll(minute))
                    .hasMessageContaining("User:reader has no permission to describe topic bills");
        }
    }

    @Test
    void transactionsAreRefusedAtOnce() {
        try (MiniKafkaProducer<String, String> writer = producer("writer", "transactional.id", "t")) {
            assertRefused(ErrorCode.TRANSACTIONAL_ID_AUTHORIZATION_FAILED, writer::initTransactions)
                    .hasMessageContainingAll("User:writer has no permission to", "transactional id t");
        }
        try (MiniKafkaProducer<String, String> admin = producer("admin", "transactional.id", "t")) {
            admin.initTransactions();
            admin.beginTransaction();
            admin.send(new ProducerRecord<>("orders", "v"));
            admin.sendOffsetsToTransaction(
                    Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(1)),
                    new ConsumerGroupMetadata("readers"));
            admin.commitTransaction();
        }
    }

    @Test
    void administrationIsRefusedAtOnce() {
        try (MiniKafkaAdmin reader = new MiniKafkaAdmin(as("reader"))) {
            assertRefused(
                            ErrorCode.TOPIC_AUTHORIZATION_FAILED,
                            () -> reader.deleteTopics(List.of("orders")).all().get())
                    .hasMessageContaining("User:reader has no permission to delete topic orders");
            assertRefused(
                            ErrorCode.TOPIC_AUTHORIZATION_FAILED,
                            () -> reader.createTopic(new NewTopic("new")).get())
                    .hasMessageContaining("User:reader has no permission to create topic new");
            assertRefused(
                            ErrorCode.CLUSTER_AUTHORIZATION_FAILED,
                            () -> reader.listUsers().get())
                    .hasMessageContaining("User:reader has no permission to describe cluster");
        }
    }
}
