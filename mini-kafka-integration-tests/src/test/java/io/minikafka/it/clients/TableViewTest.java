package io.minikafka.it.clients;

import static java.util.concurrent.TimeUnit.MILLISECONDS;
import static java.util.concurrent.TimeUnit.SECONDS;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.serialization.ByteArrayDeserializer;
import io.minikafka.common.serialization.Deserializer;
import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.consumer.RecordDeserializationException;
import io.minikafka.consumer.TableView;
import io.minikafka.it.TestBroker;
import io.minikafka.producer.Producer;
import io.minikafka.producer.ProducerRecord;
import io.minikafka.testing.FreePorts;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeoutException;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

final class TableViewTest extends RunningBroker {
    private static final Deserializer<String> TEXT = new StringDeserializer();

    private Producer<String, String> producer;

    @BeforeEach
    void createTopic() throws Exception {
        admin.createTopic("prices", 2, Map.of("cleanup.policy", "compact"));
        producer = clients.producer("linger.ms", "0");
    }

    @AfterEach
    void closeProducer() {
        producer.close();
    }

    private void put(int partition, long timestamp, String key, String value) {
        producer.send(new ProducerRecord<>("prices", partition, timestamp, key, value))
                .join();
    }

    private <V> TableView<String, V> open(Deserializer<V> values) {
        return TableView.open(
                clients.settings("group.id", "ignored", "fetch.max.wait.ms", "10"), "prices", TEXT, values);
    }

    @Test
    void loadsTheLatestValuesAndFollowsChangesAndNewPartitionsWithoutAGroup() throws Exception {
        put(0, 9, "tea", "2");
        put(0, 1, "tea", "3"); // in one partition, the offset decides
        put(1, 1, "cake", "5");
        put(1, 2, "cake", null);

        try (var table = open(TEXT);
                var other = new MiniKafkaAdmin(clients.settings())) {
            table.loaded().get();
            assertThat(table.toMap()).isEqualTo(Map.of("tea", "3"));
            assertThat(table.get("cake")).isEmpty();

            other.createPartitions("prices", 3).join();
            put(0, 10, "tea", null);
            put(2, 10, "milk", "1");

            await().untilAsserted(() -> assertThat(table.toMap()).isEqualTo(Map.of("milk", "1")));
            assertThat(table.get("milk")).hasValue("1");
            assertThat(other.listGroups().join()).isEmpty();

            put(1, 9, "tea", "older than its tombstone");
            put(1, 11, "milk", "2");

            await().until(() -> table.get("milk").orElseThrow().equals("2"));
            assertThat(table.toMap()).isEqualTo(Map.of("milk", "2"));
        }
    }

    @Test
    void theLatestRecordCountsIfAKeyIsInSeveralPartitions() throws Exception {
        for (int newer = 0; newer < 2; newer++) {
            put(newer, 2, "changed in " + newer, "new");
            put(1 - newer, 1, "changed in " + newer, "old");
            put(newer, 2, "deleted in " + newer, null);
            put(1 - newer, 1, "deleted in " + newer, "old");
        }

        try (var table = open(TEXT)) {
            table.loaded().get();

            assertThat(table.toMap()).isEqualTo(Map.of("changed in 0", "new", "changed in 1", "new"));
        }
    }

    @Test
    void hasNotLoadedWhileAnOpenTransactionHidesARecord() throws Exception {
        CountDownLatch hasRead = new CountDownLatch(1);
        try (var transactional = clients.producer("transactional.id", "slow")) {
            put(0, 1, "tea", "2");
            transactional.initTransactions();
            transactional.beginTransaction();
            transactional
                    .send(new ProducerRecord<>("prices", 0, "cake", "aborted"))
                    .join();
            put(0, 2, "tea", "3");

            try (var table = open((topic, data) -> {
                hasRead.countDown();
                return TEXT.deserialize(topic, data);
            })) {
                var whenLoaded = table.loaded().thenApply(none -> table.toMap());
                hasRead.await();
                assertThatThrownBy(() -> table.get("tea")).hasMessageContaining("has not loaded");

                transactional.abortTransaction();

                assertThat(whenLoaded.get()).isEqualTo(Map.of("tea", "3"));
            }
        }
    }

    @Test
    void afterARefreshEachThreadReadsItsOwnWrite() throws Exception {
        try (var table = open(TEXT);
                var threads = Executors.newVirtualThreadPerTaskExecutor()) {
            List<Callable<Void>> writers = new ArrayList<>();
            for (String key : List.of("tea", "cake", "milk")) {
                writers.add(() -> {
                    for (int price = 0; price < 50; price++) {
                        put(key.length() % 2, price, key, "" + price);
                        table.refresh().get();
                        assertThat(table.get(key)).hasValue("" + price);
                    }
                    return null;
                });
            }

            for (var writer : threads.invokeAll(writers)) {
                writer.get();
            }
        }
    }

    @Test
    void aRefreshCoversANewPartitionAndWaitsForATransaction() throws Exception {
        try (var table = open(TEXT);
                var other = new MiniKafkaAdmin(clients.settings());
                var transactional = clients.producer("transactional.id", "slow")) {
            table.loaded().get();
            other.createPartitions("prices", 3).join();
            put(2, 1, "milk", "1");
            assertThat(table.refresh().thenApply(none -> table.toMap()).get()).isEqualTo(Map.of("milk", "1"));

            transactional.initTransactions();
            transactional.beginTransaction();
            transactional.send(new ProducerRecord<>("prices", 0, "cake", "5")).join();
            put(0, 1, "tea", "2");
            var refreshed = table.refresh().thenApply(none -> table.toMap());
            assertThatThrownBy(() -> refreshed.get(200, MILLISECONDS)).isInstanceOf(TimeoutException.class);
            transactional.commitTransaction();

            assertThat(refreshed.get()).isEqualTo(Map.of("milk", "1", "cake", "5", "tea", "2"));
        }
    }

    @Test
    void aRefreshFailsIfTheTopicWasReplaced() throws Exception {
        put(0, 1, "tea", "2");
        try (var table = open(TEXT)) {
            table.loaded().get();
            admin.deleteTopic("prices");
            admin.createTopic("prices", 2, Map.of());

            assertThatThrownBy(table.refresh()::get).hasMessageContaining("topic prices");
        }
    }

    @Test
    void aCallbackGetsTheEntriesAndThenEachChange() throws Exception {
        List<String> seen = new CopyOnWriteArrayList<>();
        put(0, 1, "tea", "1");
        put(0, 2, "tea", "2");
        try (var table = open(TEXT)) {
            table.listen((key, value) -> {
                        assertThat(table.get(key)).isEqualTo(value);
                        seen.add(key + "=" + value.orElse("deleted"));
                    })
                    .get();

            put(1, 1, "tea", "older than in the other partition");
            put(0, 3, "never there", null);
            put(0, 3, "tea", "3");
            put(0, 4, "tea", null);
            table.refresh().get();

            assertThat(seen).containsExactly("tea=2", "tea=3", "tea=deleted");
        }
    }

    @Test
    void aCallbackThatThrowsStopsTheTable() {
        RuntimeException failure = new BrokerException(ErrorCode.REQUEST_TIMED_OUT, "of another client");
        put(0, 1, "tea", "2");
        try (var table = open(TEXT)) {
            var listening = table.listen((key, value) -> {
                throw failure;
            });

            for (var future : List.of(listening, table.stopped(), table.refresh())) {
                assertThatThrownBy(future::get).hasCause(failure);
            }
        }
    }

    @Test
    void aCallbackMayAskForARefreshButNotWaitForIt() throws Exception {
        CompletableFuture<Void> refreshed = new CompletableFuture<>();
        put(0, 1, "tea", "2");
        try (var table = open(TEXT)) {
            table.listen((key, value) -> {
                        table.loaded().join(); // it is done
                        var later = table.refresh().thenRun(() -> refreshed.complete(null));
                        for (var future : List.of(table.refresh(), later, table.stopped())) {
                            for (ThrowingCallable wait : List.<ThrowingCallable>of(
                                    () -> future.get(1, SECONDS), future::get, future::join)) {
                                assertThatThrownBy(wait)
                                        .isInstanceOf(IllegalStateException.class)
                                        .hasMessageContaining("the thread of the table of topic prices");
                            }
                        }
                    })
                    .get();

            refreshed.get();
        }
    }

    @Test
    void anUnreadableRecordStopsTheTable() throws Exception {
        try (var table = open((topic, data) -> Integer.valueOf(TEXT.deserialize(topic, data)))) {
            table.loaded().get();

            put(0, 1, "tea", "free");

            assertThatThrownBy(table.stopped()::get).hasCauseInstanceOf(RecordDeserializationException.class);
            assertThatThrownBy(() -> table.get("tea"))
                    .isInstanceOf(IllegalStateException.class)
                    .hasCauseInstanceOf(RecordDeserializationException.class);
        }
    }

    @Test
    void aDeletedTopicStopsTheTableAndIsNotCreatedByTheNext() throws Exception {
        try (var table = open(TEXT)) {
            table.loaded().get();

            admin.deleteTopic("prices");

            assertThatThrownBy(table.stopped()::get).hasMessageContaining("topic prices does not exist");
        }
        try (var table = open(TEXT)) {
            assertThatThrownBy(table.loaded()::get).hasMessageContaining("topic prices does not exist");
        }
    }

    @Test
    void keysThatAreArraysAreRefused() {
        put(0, 1, "tea", "2");

        try (var table = TableView.open(clients.settings(), "prices", new ByteArrayDeserializer(), TEXT)) {
            assertThatThrownBy(table.loaded()::get).hasMessageContaining("offset 0 of prices-0 is null or an array");
        }
    }

    @Test
    void waitsForABrokerThatIsNotThereYet() throws Exception {
        String port = FreePorts.choose(1).get(0).toString();
        var settings = new Clients("127.0.0.1:" + port).settings("default.api.timeout.ms", "100");
        put(0, 1, "tea", "2");
        broker.close();

        try (var table = TableView.open(settings, "prices", TEXT, TEXT)) {
            assertThatThrownBy(() -> table.loaded().get(1, SECONDS)).isInstanceOf(TimeoutException.class);
            broker = TestBroker.start(folder.resolve("data"), "port=" + port, "offsets.topic.num.partitions=1");

            table.loaded().get();
            assertThat(table.toMap()).isEqualTo(Map.of("tea", "2"));
            assertThatThrownBy(() -> table.get(null)).hasMessageContaining("the key is null");
        }
    }

    @Test
    void closeEndsALoadThatWaitsForABroker() {
        broker.close();
        var table = open(TEXT);

        table.close();

        assertThat(table.stopped()).isCompleted();
        assertThatThrownBy(table.loaded()::join).hasCauseInstanceOf(CancellationException.class);
        assertThatThrownBy(table.refresh()::join).hasCauseInstanceOf(CancellationException.class);
        assertThatThrownBy(table::toMap).hasMessageContaining("has stopped");
    }
}
