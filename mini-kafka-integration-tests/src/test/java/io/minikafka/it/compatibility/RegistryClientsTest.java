package io.minikafka.it.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.serialization.Deserializer;
import io.minikafka.common.serialization.Serializer;
import io.minikafka.common.serialization.StringDeserializer;
import io.minikafka.common.serialization.StringSerializer;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import io.minikafka.serializers.AvroDeserializer;
import io.minikafka.serializers.AvroSerializer;
import io.minikafka.serializers.JsonSchemaDeserializer;
import io.minikafka.serializers.JsonSchemaSerializer;
import io.minikafka.serializers.ProtobufDeserializer;
import io.minikafka.serializers.ProtobufSerializer;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.apache.avro.Schema;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.generic.GenericRecordBuilder;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;

/**
 * Unchanged registry clients of Python and JavaScript, and our serializers: each writes an order in each format, and reads those of
 * the others. {@code MINI_KAFKA_TEST_PYTHON} names a Python with confluent-kafka 2.14; Debian's has version 1.7.
 */
@ExtendWith(SharedBroker.class)
@Timeout(300)
@Tag("foreign")
@Tag("black-box")
final class RegistryClientsTest {
    private static final List<String> FORMATS = List.of("avro", "protobuf", "json");
    private static final String AVRO = """
            {"type":"record","name":"Order","fields":[{"name":"customer","type":"string"},{"name":"count","type":"int"}]}""";
    private static final String JSON = """
            {"title":"Order","type":"object","properties":{"count":{"type":"integer"},"customer":{"type":"string"}}}""";
    private static final String PROTO = """
            name: "Order.proto" package: "shop" syntax: "proto3" message_type { name: "Order"
                field { name: "customer" number: 1 label: LABEL_OPTIONAL type: TYPE_STRING }
                field { name: "count" number: 2 label: LABEL_OPTIONAL type: TYPE_INT32 } }""";

    private final KafkaClients clients;
    private final String prefix = KafkaClients.unique("orders");
    private final Map<String, String> settings;

    RegistryClientsTest(KafkaClients clients) {
        this.clients = clients;
        this.settings = Map.of("bootstrap.servers", clients.address(), "json.schema", JSON);
    }

    @Test
    void eachClientReadsWhatTheOthersWrite() throws Exception {
        Program python = Program.find(
                List.of(
                        System.getenv().getOrDefault("MINI_KAFKA_TEST_PYTHON", "python3"),
                        OtherLanguagesTest.file("confluent_registry.py")),
                List.of("-c", "import confluent_kafka.schema_registry.common.protobuf"));
        Program confluent = node("confluent", "@confluentinc/schemaregistry");
        Program kafkajs = node("kafkajs", "@kafkajs/confluent-schema-registry");

        writeWithOurs();
        python.run("", clients.address(), prefix);
        confluent.run("", clients.address(), prefix);
        kafkajs.run("", clients.address(), prefix);

        List<String> three = orders("Java 3", "Python 1", "confluent 2");
        List<String> four = orders("Java 3", "Python 1", "confluent 2", "kafkajs 2");
        // The client of kafkajs writes Protobuf without message indexes, which Confluent's clients cannot read.
        assertThat(python.run("", clients.address(), prefix, "3")).containsExactlyInAnyOrderElementsOf(three);
        assertThat(confluent.run("", clients.address(), prefix, "3")).containsExactlyInAnyOrderElementsOf(three);
        assertThat(kafkajs.run("", clients.address(), prefix, "4")).containsExactlyInAnyOrderElementsOf(four);
        assertThat(readWithOurs(4)).containsExactlyInAnyOrderElementsOf(four);
        for (String format : FORMATS) {
            URI versions = URI.create("http://" + clients.address() + "/subjects/" + topic(format) + "-value/versions");
            assertThat(new ObjectMapper().readTree(versions.toURL().openStream()))
                    .as("the " + format + " of all languages is one schema")
                    .hasSize(1);
        }
    }

    /** This client sends the name of a reference as a query parameter, which Confluent's API does not define. */
    @Test
    void theClientOfKafkajsUsesSchemasWithReferences() throws Exception {
        Program kafkajs = Program.find(
                List.of("node", OtherLanguagesTest.file("registry_references.js")),
                List.of("-e", "require.resolve('@kafkajs/confluent-schema-registry')"));

        assertThat(kafkajs.run("", clients.address(), prefix)).containsExactly("AVRO 250", "PROTOBUF 250", "JSON 250");
    }

    private static Program node(String name, String library) throws Exception {
        return Program.find(
                List.of("node", OtherLanguagesTest.file("registry_clients.js"), name),
                List.of("-e", "require.resolve('kafkajs'); require.resolve('" + library + "')"));
    }

    private static List<String> orders(String... orders) {
        return FORMATS.stream()
                .flatMap(format -> List.of(orders).stream().map(order -> format + " " + order))
                .toList();
    }

    private String topic(String format) {
        return prefix + "-" + format;
    }

    private void writeWithOurs() throws Exception {
        Descriptor order = FileDescriptor.buildFrom(
                        TextFormat.parse(PROTO, FileDescriptorProto.class), new FileDescriptor[0])
                .findMessageTypeByName("Order");
        DynamicMessage.Builder message = DynamicMessage.newBuilder(order);
        TextFormat.merge("customer: 'Java' count: 3", message);
        write(
                "avro",
                new AvroSerializer<>(),
                new GenericRecordBuilder(new Schema.Parser().parse(AVRO))
                        .set("customer", "Java")
                        .set("count", 3)
                        .build());
        write("protobuf", new ProtobufSerializer<>(), message.build());
        write("json", new JsonSchemaSerializer<>(), Map.of("customer", "Java", "count", 3));
    }

    private <T> void write(String format, Serializer<T> serializer, T order) throws Exception {
        serializer.configure(settings, false);
        try (var producer = new MiniKafkaProducer<>(
                Map.of("bootstrap.servers", clients.address()), new StringSerializer(), serializer)) {
            producer.send(new ProducerRecord<>(topic(format), order)).get();
        }
    }

    private List<String> readWithOurs(int count) {
        List<String> lines = new ArrayList<>();
        lines.addAll(read(
                "avro",
                count,
                new AvroDeserializer<GenericRecord>(),
                order -> order.get("customer") + " " + order.get("count")));
        lines.addAll(read(
                "protobuf",
                count,
                new ProtobufDeserializer<Message>(),
                order -> String.join(
                        " ",
                        order.getAllFields().values().stream()
                                .map(Object::toString)
                                .toList())));
        lines.addAll(read(
                "json",
                count,
                new JsonSchemaDeserializer<Map<String, Object>>(),
                order -> order.get("customer") + " " + order.get("count")));
        return lines;
    }

    private <T> List<String> read(String format, int count, Deserializer<T> deserializer, Function<T, String> text) {
        deserializer.configure(settings, false);
        List<String> lines = new ArrayList<>();
        Map<String, String> own = Map.of("bootstrap.servers", clients.address(), "auto.offset.reset", "earliest");
        try (var consumer = new MiniKafkaConsumer<>(own, new StringDeserializer(), deserializer)) {
            consumer.assign(List.of(new TopicPartition(topic(format), 0)));
            while (lines.size() < count) {
                consumer.poll(Duration.ofSeconds(1))
                        .forEach(record -> lines.add(format + " " + text.apply(record.value())));
            }
        }
        return lines;
    }
}
