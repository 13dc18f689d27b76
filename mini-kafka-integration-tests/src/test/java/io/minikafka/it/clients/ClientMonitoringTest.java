package io.minikafka.it.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.micrometer.core.instrument.Meter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.Tag;
import io.micrometer.core.instrument.binder.kafka.KafkaClientMetrics;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.micrometer.MiniKafkaClientMetrics;
import io.minikafka.producer.ProducerRecord;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import javax.management.JMException;
import javax.management.MBeanServer;
import javax.management.ObjectName;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.Test;

/** The metrics of our clients in JMX and in Micrometer. */
final class ClientMonitoringTest extends RunningBroker {
    private final MBeanServer jmx = ManagementFactory.getPlatformMBeanServer();
    private final MeterRegistry registry = new SimpleMeterRegistry();

    @Test
    void theMBeanOfAClientExistsUntilThatClientIsClosed() throws JMException {
        ObjectName name = new ObjectName("kafka.producer:type=producer-metrics,client-id=\"shop:1\"");

        try (var producer = clients.producer("client.id", "shop:1")) {
            producer.send(new ProducerRecord<>("orders", "coffee")).join();
            clients.producer("client.id", "shop:1").close();

            await().until(() -> jmx.getAttribute(name, "record-send-total").equals(1.0));
            assertThat(jmx.getMBeanInfo(name).getAttributes())
                    .anyMatch(one -> one.getName().equals("record-error-rate"));
        }

        assertThat(jmx.queryNames(new ObjectName("kafka.producer:client-id=\"shop:1\",*"), null))
                .isEmpty();
    }

    @Test
    void aClientWithoutReportersHasMetricsButNoMBeans() throws JMException {
        try (var consumer = clients.consumer("client.id", "hidden", "metric.reporters", "")) {
            assertThat(consumer.metrics()).isNotEmpty();
            assertThat(jmx.queryNames(new ObjectName("*:client-id=hidden,*"), null))
                    .isEmpty();
        }
    }

    @Test
    void theMetersOfAProducerAreThoseThatMicrometerHasForKafkasProducer() {
        MeterRegistry kafkasRegistry = new SimpleMeterRegistry();
        StringSerializer text = new StringSerializer();
        try (var ours = clients.producer();
                var ourBinder = new MiniKafkaClientMetrics(ours::metrics);
                var kafkas = new KafkaProducer<>(new HashMap<>(clients.settings()), text, text);
                var kafkasBinder = new KafkaClientMetrics(kafkas)) {
            ourBinder.bindTo(registry);
            kafkasBinder.bindTo(kafkasRegistry);

            assertThat(shapes(registry)).hasSizeGreaterThan(15).isSubsetOf(shapes(kafkasRegistry));
        }
        assertThat(registry.getMeters()).isEmpty();
    }

    @Test
    void theMetersOfAPartitionComeAndGoWithIt() {
        String lag = "kafka.consumer.fetch.manager.records.lag";
        try (var producer = clients.producer();
                var consumer = clients.consumer("max.poll.records", "1");
                var binder = new MiniKafkaClientMetrics(consumer::metrics)) {
            binder.bindTo(registry);
            List.of("a", "b", "c")
                    .forEach(value -> producer.send(new ProducerRecord<>("orders", 0, null, value))
                            .join());

            consumer.assign(List.of(new TopicPartition("orders", 0)));
            assertThat(consumer.poll(Duration.ofSeconds(30))).hasSize(1);
            await().ignoreExceptions().untilAsserted(() -> {
                assertThat(registry.get(lag)
                                .tags("topic", "orders", "partition", "0")
                                .gauge()
                                .value())
                        .isEqualTo(2);
                assertThat(registry.get(lag + ".max").meters())
                        .extracting(meter -> meter.getId().getTag("partition"))
                        .containsExactly("0");
            });

            consumer.unsubscribe();
            await().until(() -> registry.find(lag).meters().isEmpty());
        }
    }

    @Test
    void aClientTakesOverTheMetersOfAClosedOneWithTheSameId() {
        try (var old = clients.producer("client.id", "shop", "buffer.memory", "2000000");
                var next = clients.producer("client.id", "shop", "buffer.memory", "3000000");
                var nextBinder = new MiniKafkaClientMetrics(next::metrics)) {
            try (var oldBinder = new MiniKafkaClientMetrics(old::metrics)) {
                oldBinder.bindTo(registry);
                nextBinder.bindTo(registry);
            }

            await().ignoreExceptions()
                    .until(() -> registry.get("kafka.producer.buffer.total.bytes")
                                    .gauge()
                                    .value()
                            == 3_000_000);
        }
    }

    private static List<String> shapes(MeterRegistry registry) {
        return registry.getMeters().stream()
                .map(Meter::getId)
                .map(id -> id.getType() + " " + id.getName()
                        + id.getTags().stream().map(Tag::getKey).toList())
                .toList();
    }
}
