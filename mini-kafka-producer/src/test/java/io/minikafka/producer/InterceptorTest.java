package io.minikafka.producer;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.record.Header;
import io.minikafka.common.record.Headers;
import io.minikafka.common.serialization.Serializer;
import io.minikafka.common.serialization.StringSerializer;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Interceptors, and serializers that use headers. */
final class InterceptorTest extends ProducerTestBase {
    private final List<String> notes = new CopyOnWriteArrayList<>();

    /** Adds a header, and notes its calls in the list of the setting {@code notes}. */
    public static final class Tracing implements ProducerInterceptor<String, String> {
        private List<String> notes;

        @Override
        @SuppressWarnings("unchecked") // the test gives this type
        public void configure(Map<String, ?> configs) {
            notes = (List<String>) configs.get("notes");
            notes.add(configs.get("client.id").toString().replaceAll("\\d+", "N"));
        }

        @Override
        public ProducerRecord<String, String> onSend(ProducerRecord<String, String> record) {
            record.headers().add("trace", null);
            return new ProducerRecord<>(record.topic(), null, record.key(), record.value() + "!", record.headers());
        }

        @Override
        public void onAcknowledgement(RecordMetadata metadata, Exception exception, Headers headers) {
            notes.add(metadata + " "
                    + (exception == null ? headers : exception.getClass().getSimpleName()));
        }

        @Override
        public void close() {
            notes.add("closed");
        }
    }

    public static final class Broken implements ProducerInterceptor<String, String> {
        @Override
        public ProducerRecord<String, String> onSend(ProducerRecord<String, String> record) {
            throw new IllegalStateException("by the test");
        }

        @Override
        public void onAcknowledgement(RecordMetadata metadata, Exception exception) {
            throw new IllegalStateException("by the test");
        }
    }

    private static final class Counting implements Serializer<String> {
        @Override
        public byte[] serialize(String topic, String data) {
            return new byte[0];
        }

        @Override
        public byte[] serialize(String topic, Headers headers, String data) {
            headers.add("after " + headers.size(), null);
            return serialize(topic, data);
        }
    }

    @Test
    void anInterceptorSeesEachSendOfARecordWhateverTheOthersDo() {
        var producer = producer(
                "notes",
                notes,
                "interceptor.classes",
                List.of("no.such.Interceptor", String.class, Broken.class, Tracing.class));
        var record = new ProducerRecord<String, String>("orders", "tea");

        producer.sendAsync(record);
        producer.send(record, (metadata, exception) -> notes.add("callback"));
        producer.close();

        assertThat(notes)
                .containsExactly(
                        "producer-N", "orders-0@0 [trace=null]", "orders-0@1 [trace=null]", "callback", "closed");
        assertThat(values("orders", 0)).containsExactly("tea!", "tea!");
        assertThat(broker.records("orders", 0)).allMatch(stored -> stored.headers.size() == 1);
        assertThatThrownBy(() -> record.headers().add("late", null)).isInstanceOf(IllegalStateException.class);
    }

    @Test
    void anInterceptorIsToldOnceOfEachFailure() {
        var producer = producer("notes", notes, "interceptor.classes", Tracing.class, "transactional.id", "shop");

        producer.send(new ProducerRecord<>("a/b", "tea"));
        assertThatThrownBy(() -> producer.send(new ProducerRecord<>("orders", "tea")))
                .isInstanceOf(IllegalStateException.class);
        assertThatThrownBy(() -> producer.send(null)).isInstanceOf(NullPointerException.class);

        assertThat(notes)
                .containsExactly(
                        "producer-shop",
                        "a/b--1@-1 BrokerException",
                        "orders--1@-1 IllegalStateException",
                        "null NullPointerException");
    }

    @Test
    void serializersReadAndWriteTheHeadersOfARecordThatThreadsShare() {
        var record = new ProducerRecord<>("orders", 0, "k", "v", List.of(new Header("own", null)));

        try (var producer = new MiniKafkaProducer<>(
                Map.of("bootstrap.servers", broker.address()), new Counting(), new Counting())) {
            IntStream.range(0, 100).parallel().forEach(i -> producer.send(record));
        }

        assertThat(broker.records("orders", 0))
                .hasSize(100)
                .allSatisfy(stored ->
                        assertThat(stored.headers).map(Header::key).containsExactly("own", "after 1", "after 2"));
    }

    @Test
    void theHistoryOfAMockHasTheHeadersOfItsSerializers() {
        var mock = new MockProducer<>(true, new StringSerializer(), new Counting());

        mock.sendAsync(new ProducerRecord<>("orders", "tea"));

        assertThat(mock.history().get(0).headers()).map(Header::key).containsExactly("after 0");
    }

    @Test
    void anOrdinarySerializerNeedsNoCopyOfTheHeaders() {
        assertThat(new FieldSerializer<>(new StringSerializer(), "key").usesHeaders())
                .isFalse();
    }
}
