package io.minikafka.test;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.kafka.api.KafkaService;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.common.Uuid;
import org.apache.kafka.common.message.ApiVersionsResponseData.ApiVersion;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.MessageUtil;
import org.apache.kafka.common.protocol.types.BoundField;
import org.apache.kafka.common.protocol.types.Schema;
import org.apache.kafka.common.protocol.types.Struct;
import org.apache.kafka.common.protocol.types.TaggedFields;
import org.apache.kafka.common.protocol.types.Type;
import org.apache.kafka.common.requests.AbstractResponse;
import org.apache.kafka.common.requests.ApiVersionsResponse;
import org.apache.kafka.common.requests.RequestHeader;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** In each API and version, faults find topics and groups, and their error stands where Kafka's clients look for it. */
@MiniKafkaTest(topics = "orders")
@Timeout(60)
final class EveryApiTest {
    private static final String NAME = "orders"; // of every topic, group and whatever else has a name

    private static final Set<String> NAME_TOPICS = Set.of(
            "AlterConfigs",
            "ConsumerGroupHeartbeat",
            "CreatePartitions",
            "CreateTopics",
            "DeleteRecords",
            "DeleteTopics",
            "DescribeConfigs",
            "DescribeLogDirs",
            "DescribeTopicPartitions",
            "Fetch",
            "IncrementalAlterConfigs",
            "ListOffsets",
            "ListPartitionReassignments",
            "Metadata",
            "OffsetCommit",
            "OffsetDelete",
            "OffsetFetch",
            "OffsetForLeaderEpoch",
            "Produce",
            "AlterShareGroupOffsets",
            "DeleteShareGroupOffsets",
            "DescribeShareGroupOffsets",
            "ShareAcknowledge",
            "ShareFetch",
            "ShareGroupHeartbeat",
            "StreamsGroupHeartbeat");

    private static final Set<String> NAME_GROUPS = Set.of(
            "ConsumerGroupDescribe",
            "ConsumerGroupHeartbeat",
            "DeleteGroups",
            "DescribeGroups",
            "FindCoordinator",
            "Heartbeat",
            "JoinGroup",
            "LeaveGroup",
            "OffsetCommit",
            "OffsetDelete",
            "OffsetFetch",
            "SyncGroup",
            "AlterShareGroupOffsets",
            "DeleteShareGroupOffsets",
            "DescribeShareGroupOffsets",
            "ShareAcknowledge",
            "ShareFetch",
            "ShareGroupDescribe",
            "ShareGroupHeartbeat",
            "StreamsGroupDescribe",
            "StreamsGroupHeartbeat");

    private static Uuid topicId; // later versions have it in place of the name

    @BeforeAll
    static void askForTheTopicsId(MiniKafka kafka) throws Exception {
        try (Admin admin = Admin.create(kafka.properties())) {
            topicId = admin.describeTopics(List.of(NAME))
                    .allTopicNames()
                    .get()
                    .get(NAME)
                    .topicId();
        }
    }

    static ApiKeys[] apis() {
        return Arrays.stream(ApiKeys.values())
                .filter(api -> KafkaService.apiNames().contains(api.name))
                .toArray(ApiKeys[]::new);
    }

    @ParameterizedTest
    @MethodSource("apis")
    void answersTheErrorOfAFault(ApiKeys api, MiniKafka kafka) throws IOException {
        String[] address = kafka.bootstrapServers().split(":", 2);
        try (Socket socket = new Socket(address[0], Integer.parseInt(address[1]))) {
            ApiVersion offered =
                    ((ApiVersionsResponse) call(socket, ApiKeys.API_VERSIONS, (short) 0)).apiVersion(api.id);
            Fault fault = kafka.faults().on(api.name).client("raw");
            fault = NAME_TOPICS.contains(api.name) ? fault.topic(NAME) : fault;
            fault = NAME_GROUPS.contains(api.name) ? fault.group(NAME) : fault;
            fault.fail(KafkaError.CLUSTER_AUTHORIZATION_FAILED);
            for (int version = Math.max(offered.minVersion(), api.oldestVersion());
                    version <= offered.maxVersion();
                    version++) {
                AbstractResponse answer = call(socket, api, (short) version);

                assertThat(answer.toString())
                        .as("version %s", version)
                        .containsIgnoringCase("errorCode=" + KafkaError.CLUSTER_AUTHORIZATION_FAILED.code());
            }
        }
    }

    private static AbstractResponse call(Socket socket, ApiKeys api, short version) throws IOException {
        RequestHeader header = new RequestHeader(api, version, "raw", version);
        Struct request = sample(api.messageType.requestSchemas()[version]);
        int length = header.size() + request.sizeOf();
        ByteBuffer frame = ByteBuffer.allocate(Integer.BYTES + length).putInt(length);
        frame.put(MessageUtil.toByteBufferAccessor(header.data(), header.headerVersion())
                .buffer());
        request.writeTo(frame);
        socket.getOutputStream().write(frame.array());
        DataInputStream in = new DataInputStream(socket.getInputStream());
        return AbstractResponse.parseResponse(ByteBuffer.wrap(in.readNBytes(in.readInt())), header);
    }

    /** A message with one element in each list. */
    private static Struct sample(Schema schema) {
        Struct struct = new Struct(schema);
        for (BoundField field : schema.fields()) {
            struct.set(field, value(field.def.type));
        }
        return struct;
    }

    private static Object value(Type type) {
        if (type instanceof Schema schema) {
            return sample(schema);
        }
        if (type instanceof TaggedFields) {
            return new TreeMap<>();
        }
        if (type.isArray()) {
            return new Object[] {value(type.arrayElementType().orElseThrow())};
        }
        return switch (type.toString().replace("COMPACT_", "").replace("NULLABLE_", "")) {
            case "BOOLEAN" -> false;
            case "INT8" -> (byte) 0;
            case "INT16" -> (short) 1;
            case "UINT16", "INT32" -> 0;
            case "INT64" -> 0L;
            case "FLOAT64" -> 0.0;
            case "UUID" -> topicId;
            case "STRING" -> NAME;
            case "BYTES" -> ByteBuffer.allocate(1);
            case "RECORDS" -> null;
            default -> throw new IllegalArgumentException(type.toString());
        };
    }
}
