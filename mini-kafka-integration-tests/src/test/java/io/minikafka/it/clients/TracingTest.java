package io.minikafka.it.clients;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.common.serialization.StringSerializer;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.consumer.listener.Listener;
import io.minikafka.consumer.listener.ListenerBuilder;
import io.minikafka.consumer.listener.ListenerState;
import io.minikafka.consumer.opentelemetry.TracingConsumerInterceptor;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import io.minikafka.producer.TransactionalOutput;
import io.minikafka.producer.opentelemetry.TracingProducerInterceptor;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.ContextPropagators;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.trace.ReadWriteSpan;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

/** The tracing interceptors with OpenTelemetry's SDK. */
final class TracingTest extends RunningBroker {
    private final List<SpanData> spans = new CopyOnWriteArrayList<>();

    @AutoClose
    private final OpenTelemetrySdk sdk = OpenTelemetrySdk.builder()
            .setTracerProvider(SdkTracerProvider.builder()
                    .addSpanProcessor(new Collector())
                    .build())
            .setPropagators(ContextPropagators.create(W3CTraceContextPropagator.getInstance()))
            .build();

    @Test
    void oneTraceSpansTheProducerTheConsumerAndItsWork() {
        Span checkout = sdk.getTracer("shop").spanBuilder("checkout").startSpan();

        Context.root()
                .with(checkout)
                .wrap(() -> send(new ProducerRecord<>("orders", "coffee")))
                .run();
        TracingConsumerInterceptor.contextOf(receive("orders"), sdk)
                .wrap(() -> send(new ProducerRecord<>("bills", "3.50")))
                .run();

        String sent = spans.get(0).getSpanId();
        assertThat(spans).extracting(SpanData::getName).containsExactly("send orders", "receive orders", "send bills");
        assertThat(spans)
                .extracting(SpanData::getTraceId)
                .containsOnly(checkout.getSpanContext().getTraceId());
        assertThat(spans)
                .extracting(SpanData::getParentSpanId)
                .containsExactly(checkout.getSpanContext().getSpanId(), sent, sent);
    }

    @Test
    void aMalformedContextStartsATraceInWhichAForwardedRecordStays() {
        ProducerRecord<String, String> order = new ProducerRecord<>("orders", "coffee");
        order.headers().add("traceparent", "nonsense".getBytes(UTF_8)).add("tracestate", null);

        send(order);
        send(new ProducerRecord<>(
                "copies", 0, "ann", "coffee", receive("orders").headers()));

        assertThat(receive("copies").headers()).hasSize(1);
        assertThat(spans)
                .hasSize(4)
                .extracting(SpanData::getTraceId)
                .containsOnly(spans.get(0).getTraceId());
    }

    @Test
    void theOutputOfAListenerContinuesTheTraceOfItsInput() {
        send(new ProducerRecord<>("orders", "coffee"));
        send(new ProducerRecord<>("bills", "creates the topic"));
        StringSerializer text = new StringSerializer();

        try (Listener listener = listener()
                .startExactlyOnce(
                        new TransactionalOutput<>(text, text),
                        order -> List.of(new ProducerRecord<>("bills", "3.50")))) {
            TopicPartition bills = new TopicPartition("bills", 0);
            await().atMost(Duration.ofSeconds(60))
                    .until(() -> listener.stopped().isDone()
                            || clients.committedRecords(bills).size() == 2);

            Context context = TracingConsumerInterceptor.contextOf(
                    clients.committedRecords(bills).get(1), sdk);
            assertThat(processed())
                    .extracting(SpanData::getSpanId)
                    .contains(Span.fromContext(context).getSpanContext().getSpanId());
        }
    }

    @Test
    void eachAttemptOfAListenerIsASpanInTheTraceOfItsRecord() {
        send(new ProducerRecord<>("orders", "coffee"));
        List<String> current = new CopyOnWriteArrayList<>();

        try (Listener listener = listener().start(order -> {
            current.add(Span.current().getSpanContext().getSpanId());
            if (current.size() == 1) {
                throw new IllegalStateException("the till is closed");
            }
        })) {
            await().until(() -> processed().size() == 2);
            assertThat(listener.state()).isEqualTo(ListenerState.RUNNING);
        }

        assertThat(processed()).extracting(SpanData::getSpanId).isEqualTo(current);
        assertThat(processed())
                .extracting(SpanData::getParentSpanId)
                .containsOnly(spans.get(0).getSpanId());
        assertThat(processed())
                .extracting(span -> span.getStatus().getStatusCode())
                .containsExactly(StatusCode.ERROR, StatusCode.UNSET);
    }

    @Test
    void theSpanOfABatchLinksToItsRecords() {
        send(new ProducerRecord<>("orders", 0, "ann", "coffee"));
        send(new ProducerRecord<>("orders", 0, "bob", "tea"));
        List<String> sent = spans.stream().map(SpanData::getSpanId).toList();

        Listener listener = listener().startBatches(2, orders -> {});
        try (listener) {
            await().untilAsserted(() -> assertThat(processed())
                    .flatMap(
                            span -> span.getLinks().isEmpty() // the handler was free before the second record was ready
                                    ? List.of(span.getParentSpanId())
                                    : span.getLinks().stream()
                                            .map(link -> link.getSpanContext().getSpanId())
                                            .toList())
                    .isEqualTo(sent));
        }
    }

    @Test
    void anInstanceOfAnotherTypeIsRefused() {
        assertThatThrownBy(() -> clients.producer(
                        "interceptor.classes",
                        TracingProducerInterceptor.class.getName(),
                        "opentelemetry.instance",
                        "mine"))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("opentelemetry.instance is mine; allowed:");
    }

    private ListenerBuilder<String, String> listener() {
        Map<String, Object> settings = settings(TracingConsumerInterceptor.class);
        settings.putAll(Map.of(
                "group.id",
                "billing",
                "auto.offset.reset",
                "earliest",
                "key.deserializer",
                StringDeserializer.class.getName(),
                "value.deserializer",
                StringDeserializer.class.getName()));
        return Listener.forGroup(settings, "orders");
    }

    private List<SpanData> processed() {
        return spans.stream()
                .filter(span -> span.getName().equals("process orders"))
                .toList();
    }

    private void send(ProducerRecord<String, String> record) {
        StringSerializer text = new StringSerializer();
        try (var producer = new MiniKafkaProducer<>(settings(TracingProducerInterceptor.class), text, text)) {
            producer.send(record).join();
        }
    }

    private ConsumerRecord<String, String> receive(String topic) {
        StringDeserializer text = new StringDeserializer();
        try (var consumer = new MiniKafkaConsumer<>(settings(TracingConsumerInterceptor.class), text, text)) {
            consumer.assign(List.of(new TopicPartition(topic, 0)));
            consumer.seekToBeginning(List.of());
            return consumer.poll(Duration.ofSeconds(30)).iterator().next();
        }
    }

    private Map<String, Object> settings(Class<?> interceptor) {
        Map<String, Object> settings = new HashMap<>(clients.settings("interceptor.classes", interceptor.getName()));
        settings.put("opentelemetry.instance", sdk);
        return settings;
    }

    private final class Collector implements SpanProcessor {
        @Override
        public boolean isStartRequired() {
            return false;
        }

        @Override
        public void onStart(Context parent, ReadWriteSpan span) {}

        @Override
        public boolean isEndRequired() {
            return true;
        }

        @Override
        public void onEnd(ReadableSpan span) {
            spans.add(span.toSpanData());
        }
    }
}
