package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.time.Duration;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.Metric;
import org.apache.kafka.common.quota.ClientQuotaAlteration;
import org.apache.kafka.common.quota.ClientQuotaEntity;
import org.apache.kafka.common.quota.ClientQuotaFilter;
import org.apache.kafka.common.serialization.ByteArrayDeserializer;
import org.apache.kafka.common.serialization.ByteArraySerializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clients get no more than their quotas, and learn how long they have to wait. */
@Tag("quick")
final class KafkaQuotasTest extends KafkaTestBase {
    private static final int RATE = 200_000;
    private static final int RECORD_BYTES = 50_000;
    private static final int RECORDS = 12;

    private void limit(String clientId, String quota, double value) throws ExecutionException, InterruptedException {
        ClientQuotaEntity entity =
                new ClientQuotaEntity(Collections.singletonMap(ClientQuotaEntity.CLIENT_ID, clientId));
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers()))) {
            admin.alterClientQuotas(List.of(
                            new ClientQuotaAlteration(entity, List.of(new ClientQuotaAlteration.Op(quota, value)))))
                    .all()
                    .get();
        }
    }

    private Map<String, Object> client(String id) {
        return new HashMap<>(Map.of(
                "bootstrap.servers",
                bootstrapServers(),
                "client.id",
                id,
                "auto.offset.reset",
                "earliest",
                "group.id",
                id));
    }

    /** Returns how long it takes. */
    private Duration produce(String id, String topic) throws ExecutionException, InterruptedException {
        Map<String, Object> settings = client(id);
        settings.put("batch.size", RECORD_BYTES);
        try (KafkaProducer<byte[], byte[]> producer =
                new KafkaProducer<>(settings, new ByteArraySerializer(), new ByteArraySerializer())) {
            producer.partitionsFor(topic);
            long start = System.nanoTime();
            List<? extends Future<?>> sent = IntStream.range(0, RECORDS)
                    .mapToObj(i -> producer.send(new ProducerRecord<>(topic, new byte[RECORD_BYTES])))
                    .toList();
            for (Future<?> one : sent) {
                one.get();
            }
            assertThat(throttleMs(producer.metrics().values(), "produce-throttle-time-max") > 0)
                    .isEqualTo(id.equals("slow"));
            return Duration.ofNanos(System.nanoTime() - start);
        }
    }

    private static double throttleMs(Iterable<? extends Metric> metrics, String name) {
        for (Metric metric : metrics) {
            if (metric.metricName().name().equals(name)) {
                return (double) metric.metricValue();
            }
        }
        throw new AssertionError("no metric " + name);
    }

    @Test
    void aProducerGetsNoMoreThanItsQuota() throws ExecutionException, InterruptedException {
        limit("slow", "producer_byte_rate", RATE);

        produce("quick", "orders");
        Duration slow = produce("slow", "orders");

        // 600 KB, of which 200 KB may come at once, and the last 50 KB are answered before they are paid.
        assertThat(slow).isGreaterThan(Duration.ofMillis(1700));
    }

    @Test
    @Tag("slow")
    void aConsumerGetsNoMoreThanItsQuotaAndKeepsItsPartitions() throws ExecutionException, InterruptedException {
        produce("quick", "orders");
        limit("slow", "consumer_byte_rate", RATE);

        Map<String, Object> settings = client("slow");
        settings.put("max.partition.fetch.bytes", RECORD_BYTES);
        try (KafkaConsumer<byte[], byte[]> consumer =
                new KafkaConsumer<>(settings, new ByteArrayDeserializer(), new ByteArrayDeserializer())) {
            consumer.subscribe(List.of("orders"));
            long start = System.nanoTime();
            int read = 0;
            while (read < RECORDS) {
                read += consumer.poll(Duration.ofSeconds(1)).count();
            }

            assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(1700));
            assertThat(throttleMs(consumer.metrics().values(), "fetch-throttle-time-max"))
                    .isPositive();
        }
    }

    @Test
    void aQuotaOfTimeDelaysARequestByASecondAtMost() throws ExecutionException, InterruptedException, IOException {
        limit("hasty", "request_percentage", 0.000_001);
        try (RawClient client = new RawClient(broker().address())) {
            client.call("apiVersions", "{\"client\":{\"name\":\"hasty\"}}").result();
            client.call("describeQuotas", "{}").result();
            client.call("describeQuotas", "{}").result(); // the first one whose time counts
            long start = System.nanoTime();

            int throttleMs = client.call("describeQuotas", "{}")
                    .result()
                    .path("throttleTimeMs")
                    .asInt();

            assertThat(throttleMs).isEqualTo(1000);
            assertThat(Duration.ofNanos(System.nanoTime() - start)).isGreaterThan(Duration.ofMillis(200));
        }
    }

    @Test
    @Tag("slow")
    void aTinyDefaultQuotaOfTimeCanBeUndone() throws ExecutionException, InterruptedException {
        limit(null, "request_percentage", 0.001);
        ClientQuotaEntity others = new ClientQuotaEntity(Collections.singletonMap(ClientQuotaEntity.CLIENT_ID, null));

        try (Admin admin = Admin.create(Map.of(
                "bootstrap.servers",
                bootstrapServers(),
                "request.timeout.ms",
                20_000,
                "default.api.timeout.ms",
                20_000))) {
            admin.listTopics().names().get();
            admin.alterClientQuotas(List.of(new ClientQuotaAlteration(
                            others, List.of(new ClientQuotaAlteration.Op("request_percentage", null)))))
                    .all()
                    .get();

            assertThat(admin.describeClientQuotas(ClientQuotaFilter.all())
                            .entities()
                            .get())
                    .isEmpty();
        }
    }

    @Test
    void nativeClientsAreToldToo() throws ExecutionException, InterruptedException, IOException {
        limit(null, "producer_byte_rate", 1000);
        try (RawClient client = new RawClient(broker().address())) {
            String value = "x".repeat(31_000);
            client.call("apiVersions", "{\"client\":{\"name\":\"native\"}}").result();

            long startNanos = System.nanoTime();
            var answer = client.call(
                    "produce",
                    "{\"partitions\":[{\"topic\":\"orders\",\"partition\":0,\"records\":[{\"value\":\"" + value
                            + "\"}]}]}");

            long tookMs = Duration.ofNanos(System.nanoTime() - startNanos).toMillis(); // which counts as waiting
            assertThat(answer.result().path("throttleTimeMs").asLong()).isBetween(30_000 - tookMs, 31_000L);
        }
    }
}
