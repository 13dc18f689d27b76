package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.CopartitionGroup;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.KeyValue;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.TopicInfo;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Topology;
import org.apache.kafka.common.message.StreamsGroupHeartbeatResponseData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatRequest;
import org.junit.jupiter.api.Test;

/** Invalid and oversized StreamsGroupHeartbeat requests, and the configs of streams groups. */
final class KafkaStreamsHeartbeatTest extends KafkaTestBase {
    @Override
    protected Map<String, String> brokerSettings() {
        return Map.of(
                "group.streams.max.size",
                "2",
                "group.streams.initial.rebalance.delay.ms",
                "0",
                "group.memory.max.bytes",
                "2000000");
    }

    static StreamsGroupHeartbeatRequestData join(Subtopology... parts) {
        return new StreamsGroupHeartbeatRequestData()
                .setGroupId("app")
                .setMemberId("a")
                .setProcessId("p")
                .setRebalanceTimeoutMs(60_000)
                .setActiveTasks(List.of())
                .setStandbyTasks(List.of())
                .setWarmupTasks(List.of())
                .setTopology(new Topology().setSubtopologies(List.of(parts)));
    }

    private static Subtopology part() {
        return new Subtopology().setSubtopologyId("0").setSourceTopics(List.of("orders"));
    }

    private static Subtopology withConfigs(int kilobytes) {
        return part().setStateChangelogTopics(
                        List.of(new TopicInfo().setName("store").setTopicConfigs(pairs(kilobytes))));
    }

    private static List<KeyValue> pairs(int count) {
        return IntStream.range(0, count)
                .mapToObj(i -> new KeyValue().setKey("k" + i).setValue("v".repeat(1_000)))
                .toList();
    }

    private StreamsGroupHeartbeatResponseData send(StreamsGroupHeartbeatRequestData request) throws IOException {
        try (RawKafka kafka = new RawKafka(broker().address())) {
            return (StreamsGroupHeartbeatResponseData)
                    kafka.call(new StreamsGroupHeartbeatRequest.Builder(request).build())
                            .data();
        }
    }

    private void assertRefused(StreamsGroupHeartbeatRequestData request, Errors error, String text) throws IOException {
        StreamsGroupHeartbeatResponseData response = send(request);
        assertThat(response.errorMessage()).contains(text);
        assertThat(Errors.forCode(response.errorCode())).isEqualTo(error);
    }

    @Test
    void aBadRequestGetsAClearErrorAndCreatesNoGroup() throws IOException {
        Errors invalid = Errors.STREAMS_INVALID_TOPOLOGY;
        assertRefused(join(part().setSourceTopicRegex(List.of("a.*"))), invalid, "pattern");
        assertRefused(
                join(part().setCopartitionGroups(List.of(new CopartitionGroup().setSourceTopics(List.of((short) 1))))),
                invalid,
                "index 1");
        assertRefused(join(part(), part()), invalid, "named twice");
        assertRefused(join(part().setSourceTopics(List.of("x".repeat(32_767)))), invalid, "249");
        assertRefused(
                join(Stream.generate(() -> part()).limit(1_001).toArray(Subtopology[]::new)),
                invalid,
                "1001 subtopologies");
        assertRefused(
                join(part().setSourceTopics(IntStream.range(0, 10_001)
                        .mapToObj(i -> "t" + i)
                        .toList())),
                invalid,
                "10001 topics");
        assertRefused(join(withConfigs(1_100)), invalid, "at most 1048576");
        assertRefused(join(withConfigs(200)), Errors.GROUP_MAX_SIZE_REACHED, "group.memory.max.bytes");
        assertRefused(join().setClientTags(pairs(101)), Errors.INVALID_REQUEST, "101 tags");
        assertRefused(join().setProcessId("a\nb"), Errors.INVALID_REQUEST, "control characters");
        assertRefused(join().setTopology(null), Errors.INVALID_REQUEST, "Topology is null");
        assertRefused(join().setStandbyTasks(null), Errors.INVALID_REQUEST, "all three");
        assertRefused(join().setMemberEpoch(-2), Errors.INVALID_REQUEST, "MemberEpoch is -2");

        try (RawClient client = new RawClient(broker().address())) {
            assertThat(client.call("listGroups", "{}").result().get("groups")).isEmpty();
        }
    }

    @Test
    void aMemberLearnsHowOftenItShouldReportItsOffsets() throws IOException {
        assertThat(send(join(part())).taskOffsetIntervalMs()).isEqualTo(60_000);

        try (RawClient client = new RawClient(broker().address())) {
            client.call("alterConfigs", "{groups:[{name:'app',set:{'streams.task.offset.interval.ms':'20000'}}]}")
                    .result();
        }

        assertThat(send(join(part())).taskOffsetIntervalMs()).isEqualTo(20_000);
    }

    @Test
    void aMemberWhoseTopicConfigsAreTooLargeDoesNotStay() throws IOException {
        send(join(withConfigs(1)));

        assertRefused(join(withConfigs(200)).setMemberId("b"), Errors.GROUP_MAX_SIZE_REACHED, "group.memory.max.bytes");

        assertThat(send(join(withConfigs(1)).setMemberId("c")).errorMessage()).isNull();
    }

    @Test
    void aMemberThatJoinsAgainWithTooLargeTopicConfigsKeepsItsPlace() throws IOException {
        int epoch = send(join(withConfigs(1))).memberEpoch();

        assertRefused(join(withConfigs(200)), Errors.GROUP_MAX_SIZE_REACHED, "group.memory.max.bytes");

        assertThat(send(join(withConfigs(1))).memberEpoch()).isEqualTo(epoch);
    }

    @Test
    void theSettingsOfTheBrokerAndTheConfigsOfTheGroupApply() throws IOException {
        StreamsGroupHeartbeatResponseData first = send(join());
        assertThat(first.status()).isEmpty();
        assertThat(first.heartbeatIntervalMs()).isEqualTo(1_000);

        try (RawClient client = new RawClient(broker().address())) {
            client.call(
                    "alterConfigs",
                    "{groups:[{name:'app',set:{'streams.heartbeat.interval.ms':'7000','streams.session.timeout.ms':'18000'}}]}");
        }

        assertThat(send(join().setMemberId("b")).heartbeatIntervalMs()).isEqualTo(6_000);
        assertRefused(join().setMemberId("c"), Errors.GROUP_MAX_SIZE_REACHED, "allowed: 2");
    }
}
