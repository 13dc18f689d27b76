package io.minikafka.it.storage;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.disk.SteppedDisk;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.BrokerTestBase;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the client sees whose own request waits for the disk. After a restart, a log is idle, and none of its records counts as cached. */
@Timeout(120)
final class WaitingForDiskTest {
    private static final Duration LIMIT = Duration.ofSeconds(30);
    private static final String OLD = "{topic:'old',partition:0,offset:0}";

    @TempDir
    Path folder;

    private final SteppedDisk disk = new SteppedDisk();
    private Broker broker;
    private RawClient client;

    @BeforeEach
    void start() throws IOException {
        broker = TestBroker.start(disk, BrokerClock.system(), folder, "num.network.threads=1");
        client = new RawClient(broker.address());
        BrokerTestBase.produceJson(client, "old", 0, "first");
    }

    @AfterEach
    void stop() throws IOException {
        disk.release();
        client.close();
        broker.close();
    }

    private void restart() throws IOException {
        stop();
        broker = TestBroker.start(disk, BrokerClock.system(), folder, "num.network.threads=1");
        client = new RawClient(broker.address());
        disk.evict(Integer.MAX_VALUE);
    }

    private SteppedDisk.Step heldStep() {
        return await().atMost(LIMIT)
                .pollInterval(Duration.ofMillis(1))
                .until(disk::next, Optional::isPresent)
                .get();
    }

    private static String produce(String topic) {
        return "{partitions:[{topic:'" + topic + "',partition:0,records:[{value:'next'}]}]}";
    }

    @Test
    void noLaterRequestOvertakesAWrite() throws IOException {
        BrokerTestBase.produceJson(client, "other", 0, "first");
        String os = "set:{'flush.policy':'os'}"; // so that the end moves with the append
        client.call("alterConfigs", "{topics:[{name:'old'," + os + "},{name:'other'," + os + "}]}")
                .result();
        restart();
        disk.hold(file -> file.toString().contains("old-0"));

        client.send("produce", produce("old"));
        client.send("produce", produce("other"));
        long ends = client.send(
                "listOffsets",
                "{partitions:[{topic:'old',partition:0,timestamp:'latest'},{topic:'other',partition:0,timestamp:'latest'}]}");
        SteppedDisk.Step write = heldStep();
        DiskUser.call(broker, "metadata", "{}"); // the only event loop has read the requests before this one
        disk.release();
        write.pass().complete(null);

        assertThat(client.await(ends).result().findValuesAsText("offset")).containsExactly("2", "2");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "format:'json',", "format:'json',search:'first',"})
    void aBrokerThatStopsAnswersAFetchWithoutItsRecords(String format) throws IOException {
        restart();
        disk.hold(file -> file.toString().contains("old-0"));
        long fetch = client.send("fetch", "{maxWaitMs:0," + format + "partitions:[" + OLD + "]}");
        SteppedDisk.Step read = heldStep();

        CompletableFuture<Void> stopped = CompletableFuture.runAsync(broker::close);
        try {
            RawClient.Answer answer = client.await(fetch);

            assertThat(answer.attachment()).isEmpty();
            assertThat(answer.result().at("/partitions/0/error").toString())
                    .matches(format.isEmpty() ? "" : ".*old-0 is being read from the disk.*");
        } finally {
            disk.release();
            read.pass().complete(null);
            stopped.join();
        }
    }

    @Test
    void aFetchInJsonSkipsEachAbortedBatchOnceAlthoughAnotherPartitionHasRecords() throws IOException {
        int abortedBytes = 4_000_000;
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", TestBroker.addressOf(broker), "transactional.id", "aborter"),
                new StringSerializer(),
                new StringSerializer())) {
            producer.initTransactions();
            producer.beginTransaction();
            for (int i = 0; i < abortedBytes / 20_000; i++) {
                producer.send(new ProducerRecord<>("aborted", 0, null, "x".repeat(20_000)), (metadata, failure) -> {});
            }
            producer.flush();
            producer.abortTransaction();
        }
        await().atMost(LIMIT).until(() -> BrokerTestBase.latestOffset(client, "aborted", 0) > abortedBytes / 20_000);
        BrokerTestBase.produceJson(client, "aborted", 0, "after");
        restart();
        long before = disk.bytesRead();

        JsonNode fetched = client.call(
                        "fetch",
                        "{maxWaitMs:0,format:'json',isolationLevel:'read_committed',partitions:[" + OLD
                                + ",{topic:'aborted',partition:0,offset:0,maxBytes:50000}]}")
                .result();

        assertThat(fetched.findValuesAsText("value")).containsExactly("first", "after");
        assertThat(disk.bytesRead() - before).isLessThan(5L * abortedBytes);
    }
}
