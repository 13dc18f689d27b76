package io.minikafka.test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.consumer.AcknowledgeType;
import io.minikafka.consumer.CommitFailedException;
import io.minikafka.consumer.ConsumerRebalanceListener;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.consumer.MiniKafkaShareConsumer;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The features of the kit with Mini Kafka's own clients. */
@Timeout(60)
final class NativeClientsTest {
    private static final Duration POLL = Duration.ofMillis(20);

    private final MiniKafka kafka = MiniKafka.start().createTopic("orders");
    private final List<String> events = new ArrayList<>();

    @AfterEach
    void everyFaultHasFired() {
        try (kafka) {
            kafka.faults().end();
        }
    }

    @Test
    void awaitAssignedWaitsUntilNoRecordIsMissed() {
        try (var consumer = consumer("client.id", "me", "auto.offset.reset", "latest")) {
            pollDuring(() -> kafka.awaitAssigned("billing").send("orders", "ann", "tea"), consumer);
            pollUntil("tea", consumer);
            consumer.commitSync();

            kafka.group("billing").awaitCommitted();
        }
    }

    @Test
    void awaitAssignedSeesMembersThatHaveTheSameDefaultId() {
        try (var reading = consumer("fetch.max.wait.ms", "50000")) {
            pollDuring(() -> kafka.awaitAssigned("billing"), reading);
            try (var idle = consumer();
                    var admin = new MiniKafkaAdmin(kafka.properties())) {
                while (admin.describeGroup("billing").join().members().size() < 2) {
                    idle.poll(POLL);
                }

                pollDuring(() -> kafka.awaitAssigned("billing"), reading);
            }
        }
    }

    @Test
    void aMemberIsRebalancedAndEvicted() {
        try (var consumer = consumer("client.id", "me")) {
            pollUntil("assigned", consumer);

            kafka.group("billing").rebalance();
            assertThat(pollUntil("assigned", consumer)).startsWith("revoked");

            kafka.group("billing").evict("me");
            assertThat(pollUntil("assigned", consumer)).startsWith("lost");
        }
    }

    @Test
    void onlyASilentMemberExpiresAndThenHasANewSession() {
        kafka.send("orders", "ann", "tea");
        Map<TopicPartition, OffsetAndMetadata> start =
                Map.of(new TopicPartition("orders", 0), new OffsetAndMetadata(0));
        try (var consumer = consumer("client.id", "me")) {
            pollUntil("tea", consumer);
            kafka.clock().advance(Duration.ofMinutes(1));
            consumer.commitSync(start);

            kafka.client("me").silence();
            kafka.clock().advance(Duration.ofMinutes(1));

            assertThatThrownBy(() -> consumer.commitSync(start)).isInstanceOf(CommitFailedException.class);
            pollUntil("tea", consumer);
            kafka.clock().advance(Duration.ofSeconds(1));
            consumer.commitSync(start);
        }
    }

    @Test
    void aRecordComesOnceThroughEachKindOfFault() {
        for (String api : List.of("Produce", "Fetch", "OffsetCommit")) {
            once(api).topic("orders").fail(KafkaError.REQUEST_TIMED_OUT);
            once(api).disconnect();
            once(api).loseAnswer();
        }
        once("ApiVersions").delay(POLL);
        once("Metadata").topic("orders").fail(KafkaError.LEADER_NOT_AVAILABLE);
        once("InitProducerId").fail(KafkaError.COORDINATOR_LOAD_IN_PROGRESS);
        once("Produce").hang();
        once("Produce").repeat();
        once("ListOffsets").topic("orders").fail(KafkaError.NOT_LEADER_OR_FOLLOWER);
        for (String api : List.of("FindCoordinator", "ConsumerGroupHeartbeat", "OffsetFetch")) {
            once(api).group("billing").fail(KafkaError.COORDINATOR_NOT_AVAILABLE);
        }

        try (var producer = producer("client.id", "me", "request.timeout.ms", "500");
                var consumer = consumer("client.id", "me")) {
            send(producer, "tea");
            pollUntil("tea", consumer);
            consumer.commitSync();
        }

        assertThat(kafka.topic("orders").awaitValues(1)).containsExactly("tea");
    }

    @Test
    void faultsHitATransaction() {
        once("EndTxn").loseAnswer();
        try (var producer = producer("client.id", "me", "transactional.id", "till")) {
            producer.initTransactions();
            producer.beginTransaction();
            send(producer, "tea");
            producer.commitTransaction();
        }

        assertThat(kafka.topic("orders").awaitValues(1)).containsExactly("tea");
    }

    @Test
    void clientsGoOnAfterFaultsOfTheBroker() {
        List<Runnable> faults =
                List.of(() -> {}, () -> kafka.faults().moveLeader("orders", 0), kafka::restart, kafka::kill);
        try (var producer = producer();
                var consumer = consumer()) {
            for (int i = 0; i < faults.size(); i++) {
                faults.get(i).run();

                send(producer, "tea " + i);
                pollUntil("tea " + i, consumer);
            }
        }
    }

    @Test
    void aFullDiskRefusesRecords() {
        try (var producer = producer("retries", "0")) {
            kafka.faults().diskFull();

            assertThatThrownBy(() -> send(producer, "tea"))
                    .cause()
                    .isInstanceOfSatisfying(
                            BrokerException.class,
                            e -> assertThat(e.code().number()).isEqualTo(KafkaError.KAFKA_STORAGE_ERROR.code()));
        }
    }

    @Test
    void faultsAndExpiredLocksHitAWorker() {
        TestQueue queue = kafka.queue("mailers").configure("errors.deadletterqueue.topic.name", "dlq.orders");
        once("ShareGroupHeartbeat").group("mailers").fail(KafkaError.COORDINATOR_NOT_AVAILABLE);
        once("ShareFetch").group("mailers").topic("orders").fail(KafkaError.NOT_LEADER_OR_FOLLOWER);
        once("ShareAcknowledge").group("mailers").topic("orders").delay(POLL);
        try (var worker = new MiniKafkaShareConsumer<String, String>(
                queue.properties("client.id", "me", "share.acknowledgement.mode", "explicit"))) {
            worker.subscribe(List.of("orders"));
            var sent = CompletableFuture.runAsync(
                    () -> kafka.awaitAssigned("mailers").send("orders", "ann", "tea"));
            ConsumerRecord<String, String> first = next(worker);
            sent.join();

            queue.expireLocks();
            worker.acknowledge(first, AcknowledgeType.RELEASE);
            assertThat(worker.commitSync().values()).anyMatch(Optional::isPresent);
            worker.reject(next(worker), "no address");
            worker.commitSync();

            queue.awaitEmpty();
            assertThat(queue.deadLetters()).extracting(TestRecord::value).containsExactly("tea");
        }
    }

    @Test
    void aFaultHitsTheAcceptsThatAPollWithARecordLimitSends() {
        TestQueue queue = kafka.queue("mailers").configure("share.auto.offset.reset", "earliest");
        kafka.send("orders", "ann", "tea");
        once("ShareAcknowledge").fail(KafkaError.NOT_LEADER_OR_FOLLOWER);
        try (var worker = new MiniKafkaShareConsumer<String, String>(
                queue.properties("client.id", "me", "share.acquire.mode", "record_limit"))) {
            worker.setAcknowledgementCommitCallback((offsets, failure) -> events.add(String.valueOf(failure)));
            worker.subscribe(List.of("orders"));
            next(worker);

            while (events.isEmpty()) {
                worker.poll(POLL);
            }

            assertThat(events).singleElement().asString().contains("this test wants");
        }
    }

    @Test
    void faultsHitAnAdminByKafkasNames() {
        once("DescribeClientQuotas").fail(KafkaError.CLUSTER_AUTHORIZATION_FAILED);
        try (var admin = new MiniKafkaAdmin(kafka.properties("client.id", "me"))) {
            assertThatThrownBy(admin.describeClientQuotas()::join).hasMessageContaining("this test wants");
        }
    }

    private Fault once(String api) {
        return kafka.faults().on(api).client("me").times(1);
    }

    private MiniKafkaProducer<String, String> producer(String... settings) {
        return new MiniKafkaProducer<>(kafka.properties(settings));
    }

    private static void send(MiniKafkaProducer<String, String> producer, String value) {
        producer.send(new ProducerRecord<>("orders", value)).join();
    }

    private MiniKafkaConsumer<String, String> consumer(String... more) {
        Properties settings = kafka.properties(more);
        settings.putAll(Map.of("group.id", "billing", "enable.auto.commit", "false"));
        MiniKafkaConsumer<String, String> consumer = new MiniKafkaConsumer<>(settings);
        consumer.subscribe(List.of("orders"), new ConsumerRebalanceListener() {
            @Override
            public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                partitions.forEach(partition -> events.add("revoked"));
            }

            @Override
            public void onPartitionsAssigned(Collection<TopicPartition> partitions) {
                partitions.forEach(partition -> events.add("assigned"));
            }

            @Override
            public void onPartitionsLost(Collection<TopicPartition> partitions) {
                partitions.forEach(partition -> events.add("lost"));
            }
        });
        return consumer;
    }

    /** Returns the rebalances and values since the last call. */
    private List<String> pollUntil(String event, MiniKafkaConsumer<String, String> consumer) {
        while (!events.contains(event)) {
            consumer.poll(POLL).forEach(record -> events.add(record.value()));
        }
        List<String> seen = List.copyOf(events);
        events.clear();
        return seen;
    }

    private void pollDuring(Runnable waiting, MiniKafkaConsumer<String, String> consumer) {
        CompletableFuture<Void> done = CompletableFuture.runAsync(waiting);
        while (!done.isDone()) {
            consumer.poll(POLL).forEach(record -> events.add(record.value()));
        }
        done.join();
    }

    private static ConsumerRecord<String, String> next(MiniKafkaShareConsumer<String, String> worker) {
        var records = worker.poll(POLL);
        while (records.isEmpty()) {
            records = worker.poll(POLL);
        }
        List<ConsumerRecord<String, String>> all = new ArrayList<>();
        records.forEach(all::add); // the next poll accepts them only after a complete loop
        return all.get(0);
    }
}
