package io.minikafka.it.registry;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.DescriptorProtos.FileDescriptorProto;
import com.google.protobuf.Descriptors.FileDescriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.Message;
import com.google.protobuf.TextFormat;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.broker.Broker;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.formats.WireFormat;
import io.minikafka.common.schema.Schema;
import io.minikafka.common.schema.SchemaOption;
import io.minikafka.common.schema.SchemaReference;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBroker;
import io.minikafka.serializers.ProtobufDeserializer;
import io.minikafka.serializers.ProtobufSerializer;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each client gets an id under which the message indexes that it writes name its messages. */
final class MessageIndexesOfIdsTest {
    private static final Schema TEXT = new Schema(
            SchemaType.PROTOBUF,
            "syntax = 'proto3'; message Events { map<string, string> labels = 1; message Paid {} message Refunded {} }");
    private static final String OF_PROTOC = """
            name: 'events.proto' syntax: 'proto3'
            message_type { name: 'Events'
              field { name: 'labels' number: 1 label: LABEL_REPEATED type: TYPE_MESSAGE type_name: '.Events.LabelsEntry' }
              nested_type { name: 'LabelsEntry' options { map_entry: true }
                field { name: 'key' number: 1 label: LABEL_OPTIONAL type: TYPE_STRING }
                field { name: 'value' number: 2 label: LABEL_OPTIONAL type: TYPE_STRING } }
              nested_type { name: 'Paid' }
              nested_type { name: 'Refunded' } }""";

    @TempDir
    Path folder;

    private Broker broker;
    private MiniKafkaAdmin admin;
    private FileDescriptorProto file;
    private Schema descriptor;

    @BeforeEach
    void start() throws IOException {
        broker = TestBroker.start(folder);
        admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", TestBroker.addressOf(broker)));
        file = TextFormat.parse(OF_PROTOC, FileDescriptorProto.class);
        descriptor = new Schema(SchemaType.PROTOBUF, Base64.getEncoder().encodeToString(file.toByteArray()));
    }

    @AfterEach
    void stop() {
        admin.close();
        broker.close();
    }

    private SchemaVersion register(String subject, Schema schema, SchemaOption... options) {
        return admin.schemas().registerSchema(subject, schema, options).join();
    }

    /** Stores what release 8d47a080 has stored for the text, as id 7. */
    private void storeOld(String subject) {
        admin.rpc(
                        "registerSchema",
                        "{\"subject\":\"" + subject + "\",\"id\":7,\"import\":true,\"oldIndexes\":true,"
                                + TEXT.toString().substring(1))
                .join();
    }

    private String decoded(byte[] record) throws IOException {
        String params =
                "{\"records\":[{\"value\":{\"base64\":\"" + Base64.getEncoder().encodeToString(record) + "\"}}]}";
        String name = RawClient.JSON
                .readTree(admin.rpc("decodeRecords", params).join())
                .at("/records/0/value/message")
                .asText();
        try (ProtobufDeserializer<Message> deserializer = new ProtobufDeserializer<>()) {
            deserializer.configure(Map.of("bootstrap.servers", TestBroker.addressOf(broker)), false);
            assertThat(deserializer
                            .deserialize("t", record)
                            .getDescriptorForType()
                            .getFullName())
                    .isEqualTo(name);
        }
        return name;
    }

    /** The message that has the index 1 inside the first one. */
    private String second(int id) throws IOException {
        return decoded(WireFormat.write(id, new byte[] {4, 0, 2}));
    }

    @Test
    void eachWayOfCountingHasItsId() throws IOException {
        int ofDescriptor = register("a", descriptor).id;
        int normalized = register("b", descriptor, SchemaOption.NORMALIZE).id;

        assertThat(second(ofDescriptor)).isEqualTo("Events.Paid");
        assertThat(second(normalized)).isEqualTo("Events.Refunded");
        assertThat(register("c", TEXT).id).isEqualTo(normalized);
    }

    @Test
    void aMessageAfterAMapFieldIsNotFoundByAClientThatCountsTheEntry() throws IOException {
        int id = register("a", TEXT).id;

        assertThat(second(id)).isEqualTo("Events.Refunded");
        assertThat(admin.schemas()
                        .findSchema("a", descriptor, SchemaOption.NORMALIZE)
                        .join()
                        .id)
                .isEqualTo(id);
        assertThat(admin.schemas()
                        .findSchema("a", descriptor)
                        .handle((found, failure) -> failure)
                        .join())
                .hasMessageContaining("version 1 differs only in how it declares maps");
    }

    @ParameterizedTest
    @CsvSource({
        "python/2.14.0, true, Events.Paid",
        "javascript/1.10.1, false, Events.Refunded",
        "java/8.3.1, true, Events.Refunded"
    })
    void clientsThatIgnoreNormalizeGetTheIdThatTheyNeed(String client, boolean normalize, String second)
            throws IOException {
        int id = new RegistryScript(broker.address(), "Confluent-Client-Version: " + client)
                .send("POST", "/subjects/a/versions?normalize=" + normalize, RegistryScript.TYPE, descriptor.toString())
                .json()
                .get("id")
                .asInt();

        assertThat(second(id)).isEqualTo(second);
    }

    @ParameterizedTest
    @CsvSource({"auto.register.schemas, true", "auto.register.schemas, false", "use.latest.version, true"})
    void ourSerializerWritesTheIndexesOfTheIdThatTheSubjectHas(String setting, String value) throws Exception {
        register("text-value", TEXT);
        register("descriptor-value", descriptor);
        storeOld("old-value");
        Message paid = DynamicMessage.getDefaultInstance(FileDescriptor.buildFrom(file, new FileDescriptor[0])
                .getMessageTypes()
                .get(0)
                .findNestedTypeByName("Paid"));

        try (ProtobufSerializer<Message> serializer = new ProtobufSerializer<>()) {
            serializer.configure(Map.of("bootstrap.servers", TestBroker.addressOf(broker), setting, value), false);
            for (String topic : List.of("text", "descriptor", "old")) {
                assertThat(decoded(serializer.serialize(topic, paid))).as(topic).isEqualTo("Events.Paid");
            }
        }

        assertThat(admin.schemas().listSchemas("text-value").join()).hasSize(1);
        assertThat(admin.schemas().listSchemas("descriptor-value").join()).hasSize(1);
    }

    @Test
    void anOldIdKeepsItsMeaningAndItsNextRegistrationGetsAnotherIdAndGuid() throws IOException {
        storeOld("a");
        SchemaVersion old = admin.schemas().findSchema("a", descriptor).join();

        SchemaVersion next = register("a", TEXT);

        assertThat(List.of(old.id, next.version)).containsExactly(7, 2);
        assertThat(next.guid).isNotEqualTo(old.guid);
        assertThat(second(7)).isEqualTo("Events.Paid");
        assertThat(second(next.id)).isEqualTo("Events.Refunded");
        assertThat(register("a", TEXT).version).isEqualTo(2);
        assertThat(register("a", descriptor).version).isEqualTo(3);
        assertThat(register("b", descriptor).id).isNotIn(7, next.id);
    }

    @Test
    void anOldVersionThatIsNotTheLatestOrIsReferredToIsFoundAsBefore() {
        storeOld("earlier");
        register("earlier", new Schema(SchemaType.PROTOBUF, TEXT.text + " message Later {}"));
        storeOld("used");
        register(
                "user",
                new Schema(
                        SchemaType.PROTOBUF, "import 'e.proto';", List.of(new SchemaReference("e.proto", "used", 1))));

        assertThat(register("earlier", descriptor).id).isEqualTo(7);
        assertThat(register("used", descriptor).id).isEqualTo(7);
    }
}
