package io.minikafka.it.cluster;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.broker.TestCluster;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.RequestHook;
import io.minikafka.common.api.Fetch;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.TopicPartition;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** All brokers start with the high watermark of an old checkpoint, as after a power cut, and no follower has fetched yet. */
@Tag("slow")
@Timeout(180)
final class UnknownEndTest implements RequestHook {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final List<Integer> BROKERS = List.of(1, 2, 3);

    @TempDir
    private Path folder;

    private volatile boolean refusesFollowers;

    @Override
    public <R> void serve(String clientId, Object request, Exchange<R> exchange, Consumer<Exchange<R>> handler) {
        if (refusesFollowers
                && request instanceof Fetch.Request fetch
                && fetch.replica.isPresent()
                && fetch.partitions.stream()
                        .anyMatch(asked -> asked.partition.topic().equals(ORDERS.topic()))) {
            exchange.fail(new BrokerException(ErrorCode.NOT_LEADER_OR_FOLLOWER, "refused by the test"));
        } else {
            handler.accept(exchange);
        }
    }

    @Test
    void theLeaderServesTheCommittedRecordsAndReportsNoEnd() throws Exception {
        try (TestCluster cluster = new TestCluster(folder, 3, Map.of())) {
            BROKERS.forEach(id -> cluster.withHook(id, this));
            cluster.start(1, 2, 3);
            write(cluster, "a", "b", "c");
            BROKERS.forEach(cluster::stop);
            for (int id : BROKERS) {
                Files.writeString(
                        cluster.dataFolder(id).resolve("replication-offset-checkpoint"), "0\n1\norders 0 1\n");
            }
            refusesFollowers = true;
            cluster.startUnsettled(1, 2, 3);

            try (KafkaConsumer<String, String> consumer = new KafkaConsumer<>(
                    Map.of("bootstrap.servers", cluster.bootstrap()),
                    new StringDeserializer(),
                    new StringDeserializer())) {
                consumer.assign(List.of(ORDERS));
                consumer.seek(ORDERS, 0);
                assertThat(read(consumer, 1)).containsExactly("a");
                int leader =
                        consumer.partitionsFor(ORDERS.topic()).get(0).leader().id();

                SoftAssertions softly = new SoftAssertions();
                softly.assertThat(consumer.currentLag(ORDERS)).isEmpty();
                assertNoEnd(cluster.broker(leader), softly);
                Map.of("0", 200, "1", 200, "1970-01-01T00:00:00Z", 200, "2", 503, "latest", 503, "1m", 503)
                        .forEach((from, status) -> softly.assertThat(streamStatus(cluster.broker(leader), from))
                                .as("from=" + from)
                                .isEqualTo(status));
                softly.assertAll();

                refusesFollowers = false;
                assertThat(read(consumer, 2)).containsExactly("b", "c");
                assertThat(consumer.currentLag(ORDERS)).hasValue(0);
            }
        }
    }

    private static void assertNoEnd(Broker leader, SoftAssertions softly) throws IOException {
        try (RawClient client = new RawClient(leader.address());
                RawHttp http = new RawHttp(leader.address())) {
            JsonNode fetched = client.call("fetch", "{maxWaitMs:0,partitions:[{topic:'orders',partition:0,offset:1}]}")
                    .result();
            softly.assertThat(fetched.at("/partitions/0/highWatermark").asLong())
                    .isEqualTo(-1);
            for (String timestamp : List.of("'latest'", "2")) {
                String params = "{partitions:[{topic:'orders',partition:0,timestamp:" + timestamp + "}]}";
                softly.assertThat(client.call("listOffsets", params)
                                .result()
                                .at("/partitions/0/error/code")
                                .asInt())
                        .as(timestamp)
                        .isEqualTo(78);
            }
            http.send(http.head("GET", "/topics/orders/stream?from=earliest&follow=false") + "\r\n");
            softly.assertThat(http.readHead().status()).isEqualTo(503);
        }
        softly.assertThat(DamagedTopic.command(TestBroker.addressOf(leader), "topics", "describe", "orders")
                        .out())
                .containsPattern(" 0 +- +- ");
    }

    private static int streamStatus(Broker leader, String from) {
        try (RawHttp http = new RawHttp(leader.address())) {
            http.send(http.head("GET", "/topics/orders/stream?from=" + from) + "\r\n");
            return http.readHead().status();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** The timestamp of each record is its offset. */
    private static void write(TestCluster cluster, String... values) throws Exception {
        DamagedTopic.command(cluster.bootstrap(), "topics", "create", "orders", "--config", "retention.ms=-1");
        try (KafkaProducer<String, String> producer = new KafkaProducer<>(
                Map.of("bootstrap.servers", cluster.bootstrap()), new StringSerializer(), new StringSerializer())) {
            for (int i = 0; i < values.length; i++) {
                producer.send(new ProducerRecord<>(ORDERS.topic(), 0, (long) i, "key", values[i]))
                        .get();
            }
        }
    }

    private static List<String> read(KafkaConsumer<String, String> consumer, int count) {
        List<String> values = new ArrayList<>();
        await().pollInSameThread().until(() -> {
            consumer.poll(Duration.ofMillis(100)).forEach(read -> values.add(read.value()));
            return values.size() >= count;
        });
        return values;
    }
}
