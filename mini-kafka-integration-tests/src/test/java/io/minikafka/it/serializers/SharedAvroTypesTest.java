package io.minikafka.it.serializers;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.broker.Broker;
import io.minikafka.common.api.RegisterSchema;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.schema.Schema;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaReference;
import io.minikafka.it.TestBroker;
import io.minikafka.serializers.AvroDeserializer;
import io.minikafka.serializers.AvroSerializer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import org.apache.avro.generic.GenericDatumReader;
import org.apache.avro.io.DecoderFactory;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The serializers with a union of A and B, which use the versions 1 and 2 of the type T. */
final class SharedAvroTypesTest {
    private static String json(String text) {
        return text.replace('\'', '"');
    }

    private static String event(String name, String type) {
        return json("{'type':'record','name':'" + name + "','fields':[{'name':'t','type':" + type + "}]}");
    }

    private static SchemaReference register(
            MiniKafkaAdmin admin, String subject, String text, SchemaReference... references) {
        Schema schema = new Schema(SchemaType.AVRO, json(text), List.of(references));
        return new SchemaReference(
                subject,
                subject,
                admin.schemas().registerSchema(subject, schema).join().version);
    }

    private static SchemaReference importUnion(MiniKafkaAdmin admin, String subject, SchemaReference... references) {
        Schema union = new Schema(SchemaType.AVRO, json("['A','B']"), List.of(references));
        RegisterSchema.Request request =
                new RegisterSchema.Request(subject, union, OptionalInt.of(100), OptionalInt.of(1), SchemaOption.IMPORT);
        admin.rpc("registerSchema", Json.text(request)).join();
        return new SchemaReference(subject, subject, 1);
    }

    private static Object record(String schema, String value) throws IOException {
        var parsed = new org.apache.avro.Schema.Parser().parse(schema);
        return new GenericDatumReader<>(parsed)
                .read(null, DecoderFactory.get().jsonDecoder(parsed, json("{'t':" + value + "}")));
    }

    @Test
    void aHarmfulVersionIsRefusedAlthoughTheFirstReferenceHidesIt(@TempDir Path directory) throws IOException {
        String type = "{'name':'T','type':'record','fields':[%s{'name':'x','type':'int'}]}";
        try (Broker broker = TestBroker.start(directory);
                MiniKafkaAdmin admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", TestBroker.addressOf(broker)))) {
            SchemaReference first = register(admin, "T", type.formatted(""));
            SchemaReference a = register(admin, "A", event("A", "'T'"), first);
            register(admin, "events-value", "['A','B']", a, register(admin, "B", event("B", "'T'"), first));
            SchemaReference second = register(admin, "T", type.formatted("{'name':'y','type':'int','default':0},"));
            SchemaReference b = register(admin, "B", event("B", "'T'"), second);

            assertThatThrownBy(() -> register(admin, "events-value", "['A','B']", a, b))
                    .hasMessageContaining("would write its field y (int) as the field x (int)");
        }
    }

    @Test
    void anImportedSchemaThatDropsAFieldExcusesNoNewOne(@TempDir Path directory) throws IOException {
        String type = "{'name':'T','type':'record','fields':[{'name':'x','type':'int'}%s]}";
        try (Broker broker = TestBroker.start(directory);
                MiniKafkaAdmin admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", TestBroker.addressOf(broker)))) {
            SchemaReference a = register(admin, "A", event("A", "'T'"), register(admin, "T", type.formatted("")));
            SchemaReference second = register(admin, "T", type.formatted(",{'name':'y','type':'int','default':0}"));
            SchemaReference b = register(admin, "B", event("B", "'T'"), second);
            SchemaReference imported = importUnion(admin, "old-value", a, b);

            assertThatThrownBy(() -> register(admin, "old-value", "['A','B','null']", a, b))
                    .as("the latest version has the same violation")
                    .hasMessageContaining("would lose its field y");
            assertThatThrownBy(() -> register(admin, "outer-value", event("Outer", "'B'"), imported))
                    .as("the versions meet in a reference")
                    .hasMessageContaining("would lose its field y");
            assertThat(register(admin, "old-value", "['A','B']", a, b).version).isEqualTo(1);
        }
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'type':'record','fields':[{'name':'x','type':'int'}%s] | ,{'name':'y','type':'int','default':0} | {'x': 1} | {'x': 1, 'y': 2} | field y
            'type':'enum','default':'X','symbols':['X'%s]          | ,'Y'                                   | 'X'      | 'Y'              | symbol Y
            """)
    void theFirstVersionAppliesAndNothingOfALaterOneIsDropped(
            String type, String added, String oldValue, String newValue, String lost, @TempDir Path directory)
            throws IOException {
        String first = "{'name':'T'," + type.replace("%s", "") + "}";
        String second = "{'name':'T'," + type.replace("%s", added) + "}";
        Object ofA = record(event("A", first), oldValue);
        Object ofB = record(event("B", second), newValue);
        try (Broker broker = TestBroker.start(directory);
                MiniKafkaAdmin admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", TestBroker.addressOf(broker)));
                AvroSerializer<Object> writer = new AvroSerializer<>();
                AvroDeserializer<Object> reader = new AvroDeserializer<>()) {
            SchemaReference a = register(admin, "A", event("A", "'T'"), register(admin, "T", first));
            SchemaReference b = register(admin, "B", event("B", "'T'"), register(admin, "T", second));
            assertThatThrownBy(() -> register(admin, "events-value", "['A','B']", a, b))
                    .hasMessageContainingAll("several versions of T", "would lose its " + lost);
            importUnion(admin, "events-value", a, b);
            Map<String, String> settings =
                    Map.of("bootstrap.servers", TestBroker.addressOf(broker), "use.latest.version", "true");
            writer.configure(settings, false);
            reader.configure(settings, false);

            assertThat(reader.deserialize("events", writer.serialize("events", ofA)))
                    .hasToString(json("{'t': " + oldValue + "}"));
            assertThatThrownBy(() -> writer.serialize("events", ofB))
                    .hasMessageContaining("the " + lost + " of T would be lost");

            register(admin, "events-value", "['A','B']", b, a);
            writer.configure(settings, false); // it has kept the earlier version for A

            assertThat(reader.deserialize("events", writer.serialize("events", ofB)))
                    .hasToString(json("{'t': " + newValue + "}"));
            assertThat(reader.deserialize("events", writer.serialize("events", ofA)))
                    .hasToString(json("{'t': " + newValue.replace('2', '0').replace('Y', 'X') + "}"));
        }
    }
}
