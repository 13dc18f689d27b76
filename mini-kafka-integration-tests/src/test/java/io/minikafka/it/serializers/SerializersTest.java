package io.minikafka.it.serializers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.Duration;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import com.google.protobuf.Timestamp;
import io.minikafka.admin.ConfigChanges;
import io.minikafka.admin.Execution;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.admin.NewTopic;
import io.minikafka.admin.NewUser;
import io.minikafka.broker.Broker;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.formats.WireFormat;
import io.minikafka.common.schema.Schema;
import io.minikafka.common.schema.SchemaReference;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.serialization.ByteArraySerializer;
import io.minikafka.common.serialization.Deserializer;
import io.minikafka.common.serialization.SerializationException;
import io.minikafka.common.serialization.Serializer;
import io.minikafka.consumer.ConsumerRecord;
import io.minikafka.consumer.MiniKafkaConsumer;
import io.minikafka.consumer.MiniKafkaShareConsumer;
import io.minikafka.it.TestBroker;
import io.minikafka.producer.MiniKafkaProducer;
import io.minikafka.producer.ProducerRecord;
import io.minikafka.serializers.AvroDeserializer;
import io.minikafka.serializers.AvroSerializer;
import io.minikafka.serializers.JsonSchemaDeserializer;
import io.minikafka.serializers.JsonSchemaSerializer;
import io.minikafka.serializers.ProtobufDeserializer;
import io.minikafka.serializers.ProtobufSerializer;
import java.io.File;
import java.io.IOException;
import java.net.URL;
import java.net.URLClassLoader;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import org.apache.avro.generic.GenericRecord;
import org.apache.avro.generic.GenericRecordBuilder;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The serializers with a broker that demands a login. */
@Timeout(120)
final class SerializersTest {
    private static final String PASSWORD = "correct horse battery";
    private static final String NAME = "{'name':'name','type':'string'}";
    private static final String COUNT = "{'name':'count','type':'int','default':1}";

    @TempDir
    private static Path folder;

    private static Broker broker;
    private static MiniKafkaAdmin admin;

    private final List<AutoCloseable> open = new ArrayList<>();

    public record Order(String name, int count) {}

    @BeforeAll
    static void start() throws IOException {
        broker = TestBroker.start(
                folder,
                "authentication=required",
                "authorization=acl",
                "admin.password=" + PASSWORD,
                "offsets.topic.num.partitions=1");
        admin = new MiniKafkaAdmin(settings());
    }

    @AfterAll
    static void stop() {
        admin.close();
        broker.close();
    }

    @AfterEach
    void closeAll() throws Exception {
        for (AutoCloseable next : open) {
            next.close();
        }
    }

    private static Map<String, Object> settings(String... more) {
        Map<String, Object> all = new HashMap<>(
                Map.of("bootstrap.servers", TestBroker.addressOf(broker), "user", "admin", "password", PASSWORD));
        for (int i = 0; i < more.length; i += 2) {
            all.put(more[i], more[i + 1]);
        }
        return all;
    }

    private <T> Serializer<T> writing(Serializer<T> serializer, String... more) {
        serializer.configure(settings(more), false);
        open.add(serializer);
        return serializer;
    }

    private <T> Deserializer<T> reading(Deserializer<T> deserializer, String... more) {
        deserializer.configure(settings(more), false);
        open.add(deserializer);
        return deserializer;
    }

    private static String json(String text) {
        return text.replace('\'', '"');
    }

    private static SchemaVersion register(String subject, SchemaType type, String text, SchemaReference... references) {
        return admin.schemas()
                .registerSchema(subject, new Schema(type, json(text), List.of(references)))
                .join();
    }

    private static String avro(String fields) {
        return json("{'type':'record','name':'Order','fields':[" + fields + "]}");
    }

    private static GenericRecord order(String fields) {
        return new GenericRecordBuilder(new org.apache.avro.Schema.Parser().parse(avro(fields)))
                .set("name", "Ann")
                .build();
    }

    private static FileDescriptor file(String text, FileDescriptor... imports) throws Exception {
        return FileDescriptor.buildFrom(TextFormat.parse(text, FileDescriptorProto.class), imports);
    }

    @Test
    void clientsCreateThemFromTheirSettingsAndLendThemTheirLogin() {
        admin.createTopic(new NewTopic("orders")).join();
        admin.createUser(new NewUser("shop").withPassword(PASSWORD).withWrite("orders"))
                .join();
        admin.createUser(new NewUser("billing").withPassword(PASSWORD).withRead("orders"))
                .join();
        String writer = AvroSerializer.class.getName();
        String reader = AvroDeserializer.class.getName();
        try (var producer = new MiniKafkaProducer<String, GenericRecord>(
                        settings("user", "shop", "key.serializer", writer, "value.serializer", writer));
                var consumer = new MiniKafkaConsumer<String, GenericRecord>(settings(
                        "user",
                        "billing",
                        "key.deserializer",
                        reader,
                        "value.deserializer",
                        reader,
                        "auto.offset.reset",
                        "earliest"))) {
            producer.send(new ProducerRecord<>("orders", "ann", order(NAME)));
            producer.flush();
            consumer.assign(List.of(new TopicPartition("orders", 0)));

            ConsumerRecord<String, GenericRecord> read =
                    consumer.poll(java.time.Duration.ofSeconds(60)).iterator().next();

            assertThat(read.key()).isEqualTo("ann");
            assertThat(read.value()).isEqualTo(order(NAME));
            assertThat(admin.schemas().getSchema("orders-key", 1).join().schema.text)
                    .isEqualTo("\"string\"");
        }
        assertThatThrownBy(() -> writing(new AvroSerializer<>(), "user", "billing")
                        .serialize("orders", order(NAME + "," + COUNT)))
                .isInstanceOf(SerializationException.class)
                .hasMessageContaining("no permission to write topic orders");
    }

    @Test
    void contentIsValidatedOnlyForUsersWhoMayReadTheWholeSchema() {
        admin.createTopic(new NewTopic("checked")
                        .withConfigs(Map.of(
                                "confluent.value.schema.validation", "true", "schema.validation.content", "true")))
                .join();
        admin.createUser(new NewUser("clerk").withPassword(PASSWORD).withWrite("checked"))
                .join();
        register("secrets-value", SchemaType.JSON, "{'type':'object'}");
        int readable = register("checked-value", SchemaType.JSON, "{'type':'object'}").id;
        int closed = register(
                        "checked-value", SchemaType.JSON, "{'$ref':'s'}", new SchemaReference("s", "secrets-value", 1))
                .id;
        try (var producer = new MiniKafkaProducer<>(
                settings("user", "clerk"), new ByteArraySerializer(), new ByteArraySerializer())) {
            assertThat(producer.send(new ProducerRecord<>("checked", WireFormat.write(readable, "{}".getBytes(UTF_8))))
                            .join()
                            .offset())
                    .isZero();
            assertThatThrownBy(producer.send(
                            new ProducerRecord<>("checked", WireFormat.write(closed, "{}".getBytes(UTF_8))))::join)
                    .hasMessageContaining("User:clerk may not read all that it refers to");
        }
    }

    @Test
    void bothConsumersFindTheSchemaInAHeader() {
        admin.createTopic(new NewTopic("headers")).join();
        admin.alterGroupConfigs(
                        "workers", ConfigChanges.NONE.set("share.auto.offset.reset", "earliest"), Execution.APPLY)
                .join();
        UUID guid = UUID.fromString(register("headers-value", SchemaType.AVRO, "'int'").guid);
        ProducerRecord<byte[], byte[]> record = new ProducerRecord<>("headers", new byte[] {14});
        record.headers()
                .add(
                        "__value_schema_id",
                        ByteBuffer.allocate(17)
                                .put((byte) 1)
                                .putLong(guid.getMostSignificantBits())
                                .putLong(guid.getLeastSignificantBits())
                                .array());
        String reader = AvroDeserializer.class.getName();
        try (var producer = new MiniKafkaProducer<>(settings(), new ByteArraySerializer(), new ByteArraySerializer());
                var consumer = new MiniKafkaConsumer<Object, Integer>(settings(
                        "key.deserializer", reader, "value.deserializer", reader, "auto.offset.reset", "earliest"));
                var worker = new MiniKafkaShareConsumer<Object, Integer>(
                        settings("key.deserializer", reader, "value.deserializer", reader, "group.id", "workers"))) {
            producer.send(record);
            producer.flush();
            consumer.assign(List.of(new TopicPartition("headers", 0)));
            worker.subscribe(List.of("headers"));

            assertThat(consumer.poll(java.time.Duration.ofSeconds(60)))
                    .extracting(ConsumerRecord::value)
                    .containsExactly(7);
            assertThat(worker.poll(java.time.Duration.ofSeconds(60)))
                    .extracting(ConsumerRecord::value)
                    .containsExactly(7);
        }
    }

    @Test
    void avroBytesHaveNoLengthAndNullStaysNull() {
        Serializer<byte[]> writer = writing(new AvroSerializer<>());
        Deserializer<byte[]> reader = reading(new AvroDeserializer<>());

        byte[] written = writer.serialize("bytes", new byte[] {7, 8});

        assertThat(written).hasSize(7).endsWith(7, 8);
        assertThat(reader.deserialize("bytes", written)).containsExactly(7, 8);
        assertThat(writer.serialize("bytes", null)).isNull();
        assertThat(reader.deserialize("bytes", null)).isNull();
    }

    @Test
    void withoutRegistrationTheSubjectMustHaveTheSchema() {
        Serializer<GenericRecord> writer = writing(new AvroSerializer<>(), "auto.register.schemas", "false");
        assertThatThrownBy(() -> writer.serialize("fixed", order(NAME)))
                .isInstanceOf(SerializationException.class)
                .hasMessageContaining("fixed-value");

        int id = register("fixed-value", SchemaType.AVRO, avro(NAME)).id;

        assertThat(writer.serialize("fixed", order(NAME)))
                .isEqualTo(WireFormat.write(id, new byte[] {6, 'A', 'n', 'n'}));
    }

    @Test
    void avroIsConvertedToTheLatestVersionByNameAndWithItsReferences() {
        register("size", SchemaType.AVRO, "{'type':'enum','name':'Size','symbols':['S','L']}");
        register(
                "latest-value",
                SchemaType.AVRO,
                avro(COUNT + ",{'name':'size','type':'Size','default':'L'}," + NAME),
                new SchemaReference("Size", "size", 1));

        byte[] written =
                writing(new AvroSerializer<>(), "use.latest.version", "true").serialize("latest", order(NAME));

        assertThat(reading(new AvroDeserializer<>()).deserialize("latest", written))
                .hasToString(json("{'count': 1, 'size': 'L', 'name': 'Ann'}"));
        assertThat(admin.schemas().listSchemas("latest-value").join()).hasSize(1);
    }

    @Test
    void whatCannotBeReadIsRefusedWithTheReason() {
        Deserializer<Object> reader = reading(new AvroDeserializer<>());
        int number = register("number", SchemaType.AVRO, "'long'").id;
        int json = register("anything", SchemaType.JSON, "{}").id;
        int list = register(
                        "list",
                        SchemaType.AVRO,
                        "{'type':'record','name':'L','fields':[{'name':'next','type':['L','null']}]}")
                .id;

        Map.of(
                        "no id of a schema",
                        "text".getBytes(UTF_8),
                        "999999",
                        WireFormat.write(999_999, new byte[1]),
                        "has the type JSON; allowed: AVRO",
                        WireFormat.write(json, new byte[1]),
                        "left over",
                        WireFormat.write(number, new byte[2]),
                        "StackOverflow",
                        WireFormat.write(list, new byte[1_000_000]))
                .forEach((reason, data) -> assertThatThrownBy(() -> reader.deserialize("wrong", data))
                        .isInstanceOf(SerializationException.class)
                        .hasMessageContainingAll("topic wrong", reason));
        assertThatThrownBy(() -> new AvroDeserializer<>().deserialize("wrong", new byte[9]))
                .hasMessageContaining("configure(");
    }

    @Test
    void protobufRegistersImportsAndNamesItsMessage() throws Exception {
        FileDescriptor money = file("""
                name: 'shop/money.proto' package: 'shop' syntax: 'proto3'
                message_type { name: 'Money' field { name: 'cents' number: 1 label: LABEL_OPTIONAL type: TYPE_INT32 } }""");
        FileDescriptor bills = file("""
                name: 'bill.proto' package: 'shop' syntax: 'proto3' dependency: ['shop/money.proto', 'google/protobuf/timestamp.proto']
                message_type { name: 'First' }
                message_type { name: 'Bill' nested_type { name: 'Line'
                    field { name: 'price' number: 1 label: LABEL_OPTIONAL type: TYPE_MESSAGE type_name: '.shop.Money' }
                    field { name: 'at' number: 2 label: LABEL_OPTIONAL type: TYPE_MESSAGE type_name: '.google.protobuf.Timestamp' } } }""", money, Timestamp.getDescriptor().getFile());
        DynamicMessage.Builder line = DynamicMessage.newBuilder(
                bills.findMessageTypeByName("Bill").getNestedTypes().get(0));
        TextFormat.merge("price { cents: 250 } at { seconds: 9 }", line);

        byte[] written = writing(new ProtobufSerializer<>()).serialize("bills", line.build());
        Message read = reading(new ProtobufDeserializer<>()).deserialize("bills", written);

        assertThat(Arrays.copyOfRange(written, 5, 8)).containsExactly(4, 2, 0);
        assertThat(read).hasToString(line.build().toString());
        assertThat(admin.schemas().getSchema("bills-value", 1).join().schema.references)
                .containsExactly(new SchemaReference("shop/money.proto", "shop/money.proto", 1));
    }

    @Test
    void protobufFindsItsMessageInTheLatestVersionAndReadsOnlyItsOwn() {
        int id = register("times-value", SchemaType.PROTOBUF, """
                syntax = 'proto3'; package google.protobuf;
                message Duration { int64 seconds = 1; } message Timestamp { int64 seconds = 1; }""").id;
        Timestamp time = Timestamp.newBuilder().setSeconds(9).build();
        Deserializer<Duration> durations = reading(new ProtobufDeserializer<>(Duration.class));

        byte[] written = writing(new ProtobufSerializer<>(), "use.latest.version", "true")
                .serialize("times", time);

        assertThat(written).isEqualTo(WireFormat.write(id, new byte[] {2, 2, 8, 9}));
        assertThat(reading(new ProtobufDeserializer<>(), "value.deserializer.type", Timestamp.class.getName())
                        .deserialize("times", written))
                .isEqualTo(time);
        assertThatThrownBy(() -> durations.deserialize("times", written))
                .hasMessageContaining("it is a message google.protobuf.Timestamp");
        assertThat(durations
                        .deserialize("times", WireFormat.write(id, new byte[] {8, 9}))
                        .getSeconds())
                .as("without indexes")
                .isEqualTo(9);
    }

    @Test
    void theLatestVersionMayUseAnEnumOfABuiltInFile() {
        register(
                "days-value",
                SchemaType.PROTOBUF,
                "syntax = 'proto3'; package google.protobuf; import 'google/type/dayofweek.proto'; message Duration { google.type.DayOfWeek day = 1; }");

        byte[] written = writing(new ProtobufSerializer<>(), "use.latest.version", "true")
                .serialize("days", Duration.newBuilder().setSeconds(2).build());

        assertThat(reading(new ProtobufDeserializer<>()).deserialize("days", written))
                .hasToString("day: 2\n");
    }

    @Test
    void noNumberIsWrittenAsAnother() {
        String at = "{'name':'at','type':{'type':'long','logicalType':'timestamp-%s'},'default':0},";
        register("units-value", SchemaType.AVRO, avro(at.formatted("micros") + NAME));
        register(
                "spans-value",
                SchemaType.PROTOBUF,
                "syntax = 'proto3'; package google.protobuf; message Duration { sint64 seconds = 1; }");
        GenericRecord large = order(NAME + "," + COUNT);
        large.put("count", 3_000_000_000L);

        assertThatThrownBy(() -> writing(new AvroSerializer<>()).serialize("large", large))
                .hasMessageContaining("3000000000 is no int");
        assertThatThrownBy(() -> writing(new AvroSerializer<>(), "use.latest.version", "true")
                        .serialize("units", order(at.formatted("millis") + NAME)))
                .hasMessageContaining("would be misread as a timestamp-micros");
        assertThatThrownBy(() -> writing(new ProtobufSerializer<>(), "use.latest.version", "true")
                        .serialize("spans", Duration.getDefaultInstance()))
                .hasMessageContaining("would misread google.protobuf.Duration.seconds");
    }

    @Test
    void jsonHasTimesAsIsoText() {
        Serializer<Instant> writer =
                writing(new JsonSchemaSerializer<>(), "json.schema", json("{'const':'1970-01-01T00:00:00Z'}"));

        byte[] written = writer.serialize("json-times", Instant.EPOCH);

        assertThat(reading(new JsonSchemaDeserializer<>(Instant.class)).deserialize("json-times", written))
                .isEqualTo(Instant.EPOCH);
    }

    @Test
    void aPatternMeansWhatItMeansInJavaScript() {
        Serializer<String> writer =
                writing(new JsonSchemaSerializer<>(), "json.schema", json("{'pattern':'^{[^]\\\\s}$'}"));

        assertThat(writer.serialize("patterns", "{\n\u00a0}")).isNotEmpty();
        assertThatThrownBy(() -> writer.serialize("patterns", "{ab}")).hasMessageContaining("does not match");
    }

    @Test
    void aPatternThatRepeatsAGroupChecksALongText() {
        Serializer<String> writer =
                writing(new JsonSchemaSerializer<>(), "json.schema", json("{'pattern':'^([^!]|\\\\n)*$'}"));
        String text = "a line\n".repeat(20_000);

        assertThat(writer.serialize("long-texts", text)).hasSizeGreaterThan(text.length());
        assertThatThrownBy(() -> writer.serialize("long-texts", text + "!")).hasMessageContaining("does not match");
    }

    @Test
    void halfOfASurrogatePairIsRefusedInJson() {
        Serializer<String> writer = writing(new JsonSchemaSerializer<>(), "json.schema", "{}");

        assertThatThrownBy(() -> writer.serialize("halves", "\uD83D")).hasMessageContaining("half of a surrogate pair");
    }

    @Test
    void jsonMustSatisfyTheSchemaOfTheSettings() {
        Serializer<Order> writer =
                writing(new JsonSchemaSerializer<>(), "json.schema", json("{'properties':{'count':{'minimum':1}}}"));

        byte[] written = writer.serialize("json", new Order("Ann", 3));

        assertThat(reading(new JsonSchemaDeserializer<>(Order.class)).deserialize("json", written))
                .isEqualTo(new Order("Ann", 3));
        assertThat(reading(new JsonSchemaDeserializer<>()).deserialize("json", written))
                .isEqualTo(Map.of("name", "Ann", "count", 3));
        assertThatThrownBy(
                        () -> reading(new JsonSchemaDeserializer<>(int.class)).deserialize("json", written))
                .message()
                .hasLineCount(1);
        assertThatThrownBy(() -> writer.serialize("json", new Order("Ann", 0)))
                .isInstanceOf(SerializationException.class)
                .hasMessageContaining("/count");
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "'$id':'https://shop.invalid/schemas/order.json',"})
    void jsonWithoutASchemaTakesTheLatestWithItsReferences(String base) {
        String topic = "referring" + base.length();
        register("count.json", SchemaType.JSON, "{'definitions':{'count':{'minimum':1}}}");
        register(
                topic + "-value",
                SchemaType.JSON,
                "{" + base + "'properties':{'count':{'$ref':'count.json#/definitions/count'}}}",
                new SchemaReference("count.json", "count.json", 1));
        Serializer<Order> writer = writing(new JsonSchemaSerializer<>());

        assertThat(writer.serialize(topic, new Order("Ann", 3)))
                .endsWith(json("{'name':'Ann','count':3}").getBytes(UTF_8));
        assertThatThrownBy(() -> writer.serialize(topic, new Order("Ann", 0))).hasMessageContaining("minimum");
    }

    @ParameterizedTest
    @CsvSource({
        "Avro, protobuf-java|json-schema-validator",
        "Protobuf, avro-|json-schema-validator|jackson-databind",
        "JsonSchema, avro-|protobuf-java"
    })
    @Tag("long")
    void eachFormatWorksWithoutTheLibrariesOfTheOthers(String format, String missing) throws Exception {
        List<URL> path = new ArrayList<>();
        for (String entry : System.getProperty("java.class.path").split(File.pathSeparator, -1)) {
            if (!new File(entry).getName().matches("(" + missing + ").*")) {
                path.add(new File(entry).toURI().toURL());
            }
        }
        assertThat(System.getProperty("java.class.path")).containsPattern(missing);
        try (URLClassLoader loader =
                        new URLClassLoader(path.toArray(URL[]::new), ClassLoader.getPlatformClassLoader());
                AutoCloseable writer = plugin(loader, format + "Serializer");
                AutoCloseable reader = plugin(loader, format + "Deserializer")) {
            Object data = format.equals("Protobuf")
                    ? loader.loadClass("com.google.protobuf.StringValue")
                            .getMethod("of", String.class)
                            .invoke(null, "Ann")
                    : "Ann";

            Object written = writer.getClass()
                    .getMethod("serialize", String.class, Object.class)
                    .invoke(writer, format, data);
            Object read = reader.getClass()
                    .getMethod("deserialize", String.class, byte[].class)
                    .invoke(reader, format, written);

            assertThat(read.toString()).contains("Ann");
        }
    }

    private static AutoCloseable plugin(ClassLoader loader, String name) throws ReflectiveOperationException {
        Object plugin = loader.loadClass("io.minikafka.serializers." + name)
                .getConstructor()
                .newInstance();
        plugin.getClass()
                .getMethod("configure", Map.class, boolean.class)
                .invoke(plugin, settings("json.schema", "{}"), false);
        return (AutoCloseable) plugin;
    }
}
