package io.minikafka.it.mirror;

import static io.minikafka.it.QueueCalls.LIMIT;
import static io.minikafka.it.QueueCalls.accept;
import static io.minikafka.it.QueueCalls.receive;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.broker.Broker;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.broker.transaction.LocalPartitions;
import io.minikafka.common.mirror.MirrorChange;
import io.minikafka.common.mirror.MirrorState;
import io.minikafka.common.mirror.NewMirror;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.BrokerTestBase;
import io.minikafka.it.QueueCalls;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Future;
import org.apache.kafka.clients.admin.AbortTransactionSpec;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.RecordsToDelete;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.errors.PolicyViolationException;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** What clients can do with a mirrored topic, whose source has an open transaction of a producer with the same id as ours. */
final class MirroredTopicTest extends BrokerTestBase {
    private static final TopicPartition JOBS = new TopicPartition("jobs", 0);

    private RawClient client;

    @Test
    void onlyTheMirrorChangesItUntilItIsPromoted() throws Exception {
        start();
        client = connect();
        createTopic(client, "own", 1);
        try (Broker source = TestBroker.start(FileSystem.local(), BrokerClock.system(), folder.resolve("source"));
                RawClient there = new RawClient(source.address());
                KafkaProducer<String, String> theirs = transactional(source);
                KafkaProducer<String, String> ours = transactional(broker());
                MiniKafkaAdmin admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", address(broker())))) {
            createTopic(there, "jobs", 1);
            produceJson(there, "jobs", 0, "first");
            theirs.beginTransaction();
            theirs.send(new ProducerRecord<>("jobs", "open")).get();
            admin.createMirror(new NewMirror("move", address(source))).join();
            await().atMost(LIMIT).until(() -> latestOffset(client, "jobs", 0) == 2);

            assertChangesAreRefused(admin);
            assertARefusedTransactionEnds(ours);
            assertTheBrokerLeavesItAlone();

            admin.alterMirror("move", new MirrorChange(MirrorChange.Action.PROMOTE).withForce(true))
                    .join();
            await().atMost(LIMIT).until(() -> admin.describeMirrors().join().get(0).state == MirrorState.PROMOTED);
            assertThat(committed()).as("to the end, past marker and reset").containsExactly("0:first");
            ours.beginTransaction();
            ours.send(new ProducerRecord<>("jobs", "ours"));
            ours.commitTransaction();
            await().atMost(LIMIT).untilAsserted(() -> assertThat(committed()).containsExactly("0:first", "4:ours"));
            assertThat(startAfterDeletion()).isPositive();
        }
    }

    private void assertChangesAreRefused(MiniKafkaAdmin admin) throws IOException {
        assertThat(client.call("produce", "{partitions:[{topic:'jobs',partition:0,records:[{value:'x'}]}]}")
                        .result()
                        .at("/partitions/0/error")
                        .toString())
                .contains("POLICY_VIOLATION", "mini-kafka mirror promote move");
        assertThatThrownBy(() -> admin.abortTransaction(new io.minikafka.common.TopicPartition("jobs", 0), 0)
                        .join())
                .hasMessageContaining("mirror promote move");
        try (Admin kafkas = Admin.create(Map.of("bootstrap.servers", address(broker())))) {
            assertRefused(kafkas.deleteRecords(Map.of(JOBS, RecordsToDelete.beforeOffset(1)))
                    .all());
            assertThatThrownBy(kafkas.abortTransaction(new AbortTransactionSpec(JOBS, 0, (short) 0, 0))
                            .all()::get)
                    .hasCauseInstanceOf(PolicyViolationException.class);
        }
    }

    private void assertARefusedTransactionEnds(KafkaProducer<String, String> ours) throws Exception {
        ours.beginTransaction();
        ours.send(new ProducerRecord<>("own", "aborted")).get();
        assertRefused(ours.send(new ProducerRecord<>("jobs", "refused")));
        ours.abortTransaction();
        ours.beginTransaction();
        ours.send(new ProducerRecord<>("own", "next"));
        ours.commitTransaction();
        await().atMost(LIMIT).until(() -> latestOffset(client, "own", 0) == 4);
        assertThat(latestOffset(client, "jobs", 0)).as("no marker of ours").isEqualTo(2);
    }

    private void assertTheBrokerLeavesItAlone() throws IOException {
        InstantSource later = InstantSource.offset(InstantSource.system(), Duration.ofHours(1));
        LocalPartitions hanging = new LocalPartitions(
                broker().state().registry(), broker().state().groups(), later);
        assertThat(hanging.openForLong().join()).isEmpty();
        assertThat(hanging.mayHaveOpenTransactions()).isFalse();

        String set = "{topics:[{name:'jobs',set:{'retention.consumed.by':'mailers'}}]}";
        assertThat(client.call("alterConfigs", set).result().toString()).doesNotContain("error");
        accept(client, "mailers", receive(client, "mailers", 1).get("first"));
        assertThat(startAfterDeletion()).isZero();
    }

    private long startAfterDeletion() throws IOException {
        broker().state().retention().deleteFinishedJobsNow().join();
        return QueueCalls.startOffset(client);
    }

    private static void assertRefused(Future<?> change) {
        assertThatThrownBy(change::get).hasCauseInstanceOf(PolicyViolationException.class);
    }

    private List<String> committed() {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", address(broker()), "isolation.level", "read_committed");
        List<String> records = new ArrayList<>();
        try (KafkaConsumer<String, String> consumer =
                new KafkaConsumer<>(settings, new StringDeserializer(), new StringDeserializer())) {
            consumer.assign(List.of(JOBS));
            consumer.seek(JOBS, 0);
            long end = consumer.endOffsets(List.of(JOBS)).get(JOBS);
            while (consumer.position(JOBS) < end) {
                consumer.poll(Duration.ofMillis(100))
                        .forEach(record -> records.add(record.offset() + ":" + record.value()));
            }
        }
        return records;
    }

    private static KafkaProducer<String, String> transactional(Broker at) {
        Map<String, Object> settings = Map.of("bootstrap.servers", address(at), "transactional.id", "writer");
        KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer());
        producer.initTransactions();
        return producer;
    }

    private static String address(Broker at) {
        return "127.0.0.1:" + at.address().getPort();
    }
}
