package io.minikafka.projects;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.minikafka.consumer.listener.Listener;
import io.minikafka.consumer.listener.ListenerBuilder;
import io.minikafka.consumer.opentelemetry.TracingConsumerInterceptor;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import io.minikafka.producer.opentelemetry.TracingProducerInterceptor;
import io.minikafka.test.MiniKafka;
import io.minikafka.test.MiniKafkaTest;
import io.opentelemetry.api.GlobalOpenTelemetry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.context.Scope;
import java.util.Properties;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The process has OpenTelemetry's agent, and no SDK of its own. */
@MiniKafkaTest(topics = "orders")
class AgentTest {
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void aTraceReachesFromSendIntoTheHandler(boolean isQueue, MiniKafka kafka) throws Exception {
        BlockingQueue<SpanContext> handled = new LinkedBlockingQueue<>();
        String group = isQueue ? "workers" : "billing";
        String tracing = TracingConsumerInterceptor.class.getName();
        Properties settings = isQueue
                ? kafka.queue(group).properties("interceptor.classes", tracing)
                : kafka.properties("group.id", group, "interceptor.classes", tracing);
        ListenerBuilder<String, String> builder = isQueue ? Listener.forQueue(settings, "orders") : Listener.forGroup(settings, "orders");
        Span checkout = GlobalOpenTelemetry.getTracer("shop").spanBuilder("checkout").startSpan();

        try (Listener listener = builder.start(order -> handled.add(Span.current().getSpanContext()));
                var producer = new MiniKafkaProducer<String, String>(
                        kafka.properties("interceptor.classes", TracingProducerInterceptor.class.getName()))) {
            kafka.awaitAssigned(group);
            try (Scope current = checkout.makeCurrent()) {
                producer.send(new ProducerRecord<>("orders", "one coffee"));
            }

            SpanContext inHandler = handled.poll(60, TimeUnit.SECONDS);
            assertTrue(inHandler.isValid());
            assertEquals(checkout.getSpanContext().getTraceId(), inHandler.getTraceId());
        }
    }
}
