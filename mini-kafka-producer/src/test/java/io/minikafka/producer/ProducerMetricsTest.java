package io.minikafka.producer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.common.error.ErrorCode;
import java.lang.management.ManagementFactory;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import javax.management.JMException;
import javax.management.ObjectName;
import org.junit.jupiter.api.Test;

final class ProducerMetricsTest extends ProducerTestBase {
    @Test
    void retriesAndErrorsAreCountedInRecords() {
        broker.script(request ->
                new ScriptedBroker.Plan().failAll(ErrorCode.KAFKA_STORAGE_ERROR).answerAfterMs(5));
        var producer = producer("retries", 1, "linger.ms", 60_000);

        numbers(3).forEach(value -> producer.send(new ProducerRecord<>("orders", value)));
        producer.send(new ProducerRecord<>("a/b", "refused"));
        pass(Duration.ofSeconds(7), producer);

        assertThat(metric(producer, "record-send-total")).isEqualTo(6);
        assertThat(metric(producer, "record-retry-total")).isEqualTo(3);
        assertThat(metric(producer, "record-error-total")).isEqualTo(4);
        assertThat(metric(producer, "requests-in-flight")).isZero();
        assertThat(metric(producer, "request-latency-avg")).isGreaterThanOrEqualTo(5);
        assertThat(metric(producer, "record-queue-time-avg")).isGreaterThanOrEqualTo(7000);
        assertThat(metric(producer, "batch-size-max")).isEqualTo(broker.seen().get(0).attachmentBytes);
    }

    @Test
    void aThreadThatWaitsForMemoryIsShown() {
        CompletableFuture<Void> answered = new CompletableFuture<>();
        broker.script(request -> new ScriptedBroker.Plan().answerAfter(answered));
        var producer = producer("buffer.memory", 1000, "batch.size", 1000);
        var record = new ProducerRecord<String, String>("orders", "x".repeat(900));
        producer.send(record);

        var second = CompletableFuture.supplyAsync(() -> producer.send(record));
        await().until(() -> metric(producer, "waiting-threads") == 1);
        assertThat(metric(producer, "buffer-available-bytes")).isZero();
        answered.complete(null);
        get(second.join());

        assertThat(metric(producer, "bufferpool-wait-time-ns-total")).isPositive();
    }

    @Test
    void mBeansEndWithTheirTopicOrProducer() throws JMException {
        var server = ManagementFactory.getPlatformMBeanServer();
        ObjectName all = new ObjectName("kafka.producer:client-id=shop,*");
        ObjectName topic = new ObjectName("kafka.producer:type=producer-topic-metrics,client-id=shop,topic=orders");
        var producer = producer("client.id", "shop", "metadata.max.age.ms", 10);
        get(producer.send(new ProducerRecord<>("orders", "tea")));
        assertThat(server.getAttribute(topic, "record-send-total")).isEqualTo(1.0);

        broker.deleteTopic("orders");
        await().until(() -> server.queryNames(all, null).size() == 1);
        producer.close();

        assertThat(server.queryNames(all, null)).isEmpty();
    }
}
