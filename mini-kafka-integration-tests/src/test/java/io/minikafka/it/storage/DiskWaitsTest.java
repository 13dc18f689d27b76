package io.minikafka.it.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.disk.SteppedDisk;
import io.minikafka.common.record.Compression;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatchBuilder;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.BrokerTestBase;
import io.minikafka.it.TestBatches;
import io.minikafka.it.TestBroker;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/**
 * A thread that serves several clients never waits for the disk. The test holds each file operation that a client causes, and meanwhile
 * uses other topics. The broker has one event loop and one worker, so any wait there would stop them.
 */
@Timeout(120)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class DiskWaitsTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String OTHER = "other";
    private static final List<DiskUser> OTHER_USERS =
            List.of(DiskUser.FETCH_OF_BATCHES, DiskUser.FETCH_IN_JSON, DiskUser.LOOKUP_BY_TIME, DiskUser.QUEUE_WORKER);

    private final SteppedDisk disk = new SteppedDisk();
    private final ExecutorService clients = Executors.newCachedThreadPool();
    private Broker broker;

    @BeforeAll
    void startWithNothingCached(@TempDir Path folder) throws IOException {
        try (Broker first = TestBroker.start(disk, BrokerClock.system(), folder);
                RawClient client = new RawClient(first.address())) {
            fill(client, OTHER);
            for (DiskUser user : DiskUser.values()) {
                fill(client, user.name());
            }
            abortOneTransaction(first, DiskUser.KAFKA_CONSUMER_OF_COMMITTED.name());
            abortOneTransaction(first, DiskUser.FETCH_IN_JSON_OF_COMMITTED.name());
            client.call("alterConfigs", "{groups:[{name:'workers',set:{'share.auto.offset.reset':'earliest'}}]}")
                    .result();
        }
        broker = TestBroker.start(
                disk, BrokerClock.system(), folder, "num.network.threads=1", "tls=auto", "tls.required=false");
        disk.evict(Integer.MAX_VALUE);
    }

    @AfterAll
    void stop() {
        clients.shutdownNow();
        broker.close();
    }

    @ParameterizedTest
    @EnumSource
    void otherClientsAreServedWhileOneWaitsForTheDisk(DiskUser user) throws Exception {
        Set<String> held = new HashSet<>();
        disk.hold(file -> file.toString().contains(user.name() + "-0"));

        Future<?> used = inBackground(() -> user.use(broker, user.name()));
        try {
            await().atMost(LIMIT.multipliedBy(3))
                    .pollInSameThread()
                    .pollInterval(Duration.ofMillis(1))
                    .until(() -> {
                        disk.next().ifPresent(step -> holdWhileOthersAreServed(step, held));
                        return used.isDone();
                    });
        } finally {
            disk.release();
        }

        used.get();
        assertThat(held).isNotEmpty();
    }

    private void holdWhileOthersAreServed(SteppedDisk.Step step, Set<String> held) {
        String what = step.kind() + " of " + step.file().getFileName() + " on "
                + step.thread().replaceAll("[-\\d]+$", "");
        try {
            if (held.add(what)) {
                assertThat(inBackground(this::serveOthers))
                        .as("the other clients during the %s", what)
                        .succeedsWithin(LIMIT);
            }
        } finally {
            step.pass().complete(null);
        }
    }

    private void serveOthers() throws Exception {
        JsonNode written =
                DiskUser.call(broker, "produce", "{partitions:[{topic:'other',partition:0,records:[{value:'live'}]}]}");
        assertThat(written.findValues("error")).isEmpty();
        for (DiskUser user : OTHER_USERS) {
            user.use(broker, OTHER);
        }
        try (RawHttp http = new RawHttp(broker.address())) {
            assertThat(http.get("/health/ready").status()).isEqualTo(200);
            assertThat(http.get("/metrics").status()).isEqualTo(200);
        }
    }

    private interface Work {
        void run() throws Exception;
    }

    private Future<?> inBackground(Work work) {
        return clients.submit(() -> {
            work.run();
            return null;
        });
    }

    /** With an index entry for each batch, so that the indexes have several pages. */
    private static void fill(RawClient client, String topic) throws IOException {
        BrokerTestBase.createTopic(
                client, topic, 1, "{'segment.bytes':'" + DiskUser.SEGMENT_BYTES + "','index.interval.bytes':'1'}");
        for (int first = 0; first < DiskUser.RECORDS; first += 100) {
            ByteArrayOutputStream batches = new ByteArrayOutputStream();
            for (int offset = first; offset < first + 100; offset++) {
                RecordBatchBuilder batch = new RecordBatchBuilder(new byte[2000], Compression.NONE);
                batch.append(
                        DiskUser.timestamp(offset),
                        null,
                        DiskUser.value(offset).getBytes(StandardCharsets.UTF_8),
                        List.of());
                batches.write(TestBatches.built(
                        batch, RecordBatch.NO_PRODUCER_ID, RecordBatch.NO_PRODUCER_EPOCH, RecordBatch.NO_SEQUENCE));
            }
            String params = "{partitions:[{topic:'" + topic + "',partition:0,size:" + batches.size() + "}]}";
            assertThat(client.call("produce", params, batches.toByteArray())
                            .result()
                            .findValues("error"))
                    .isEmpty();
        }
    }

    private static void abortOneTransaction(Broker broker, String topic) {
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", TestBroker.addressOf(broker), "transactional.id", "aborter"),
                new StringSerializer(),
                new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            for (int i = 0; i < 30; i++) {
                producer.send(new ProducerRecord<>(topic, "aborted".repeat(1500)), (metadata, failure) -> {});
            }
            producer.flush();
            producer.abortTransaction();
            producer.beginTransaction();
            producer.send(new ProducerRecord<>(topic, "committed"), (metadata, failure) -> {});
            producer.commitTransaction();
        }
    }
}
