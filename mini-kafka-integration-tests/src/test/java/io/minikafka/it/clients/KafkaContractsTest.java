package io.minikafka.it.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.consumer.ConsumerRebalanceListener;
import io.minikafka.producer.ProducerRecord;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Behaviour of our clients on which programs that were written for Kafka's clients rely. */
final class KafkaContractsTest extends RunningBroker {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final String[] MANUAL_COMMITS = {"group.id", "billing", "enable.auto.commit", "false"};

    @BeforeEach
    void writeAnOrder() {
        try (var producer = clients.producer()) {
            producer.send(new ProducerRecord<>("orders", 0, null, "coffee")).join();
        }
    }

    @Test
    void aRebalanceListenerCanCommitDuringCloseDespiteAPendingWakeup() {
        try (var consumer = clients.consumer(MANUAL_COMMITS)) {
            consumer.subscribe(List.of("orders"), new ConsumerRebalanceListener() {
                @Override
                public void onPartitionsRevoked(Collection<TopicPartition> partitions) {
                    consumer.commitSync();
                }

                @Override
                public void onPartitionsAssigned(Collection<TopicPartition> partitions) {}
            });
            await().until(() -> !consumer.poll(Duration.ofMillis(100)).isEmpty());
            consumer.wakeup();
        }

        assertThat(committed()).isEqualTo(1);
    }

    @Test
    void anAsyncCommitNeedsNoCallback() {
        try (var consumer = clients.consumer(MANUAL_COMMITS)) {
            consumer.assign(List.of(ORDERS));

            consumer.commitAsync(Map.of(ORDERS, new OffsetAndMetadata(1)), null);
        }

        assertThat(committed()).isEqualTo(1);
    }

    @Test
    void aConsumerWaitsForTheOffsetsOfAnOpenTransactionAtAnyIsolationLevel() {
        try (var stalled = clients.producer("transactional.id", "first");
                var successor = clients.consumer(MANUAL_COMMITS)) {
            stalled.initTransactions();
            stalled.beginTransaction();
            stalled.sendOffsetsToTransaction(Map.of(ORDERS, new OffsetAndMetadata(1)), successor.groupMetadata());
            successor.assign(List.of(ORDERS));

            assertThat(successor.poll(Duration.ofSeconds(1))).isEmpty();

            stalled.commitTransaction();
            assertThat(successor.position(ORDERS)).isEqualTo(1);
        }
    }

    @Test
    void aCallbackCanSoonSendToATopicThatOnlyCallbacksUse() {
        try (var producer = clients.producer("linger.ms", "60000")) {
            await().untilAsserted(() -> {
                var bill = producer.send(new ProducerRecord<>("orders", "tea"))
                        .thenCompose(order -> producer.send(new ProducerRecord<>("bills", "3 euros")));
                producer.flush();
                producer.flush();

                assertThat(bill).isCompleted();
            });
        }
    }

    @Test
    void aTransactionWithAnExpiredRecordAsksForAnAbortAndNotForAnotherCommit() {
        try (var producer = clients.producer(
                "transactional.id",
                "first",
                "linger.ms",
                "0",
                "request.timeout.ms",
                "3000",
                "delivery.timeout.ms",
                "3000")) {
            producer.initTransactions();
            producer.partitionsFor("orders");
            producer.beginTransaction();
            broker.close();
            producer.send(new ProducerRecord<>("orders", "tea"));

            for (int call = 0; call < 2; call++) {
                assertThatThrownBy(producer::commitTransaction)
                        .isInstanceOfSatisfying(
                                BrokerException.class,
                                e -> assertThat(e.code()).isEqualTo(ErrorCode.TRANSACTION_ABORTABLE))
                        .hasMessageContaining("delivery.timeout.ms");
            }
        }
    }

    private long committed() {
        try (var consumer = clients.consumer(MANUAL_COMMITS)) {
            return consumer.committed(Set.of(ORDERS)).get(ORDERS).offset();
        }
    }
}
