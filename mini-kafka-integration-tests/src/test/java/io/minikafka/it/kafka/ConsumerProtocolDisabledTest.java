package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.doubles.RawClient;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.GroupType;
import org.apache.kafka.common.errors.UnsupportedVersionException;
import org.apache.kafka.common.message.ConsumerGroupDescribeRequestData;
import org.apache.kafka.common.message.ShareGroupHeartbeatRequestData;
import org.apache.kafka.common.protocol.Errors;
import org.apache.kafka.common.requests.ConsumerGroupDescribeRequest;
import org.apache.kafka.common.requests.ShareGroupHeartbeatRequest;
import org.apache.kafka.common.requests.StreamsGroupHeartbeatRequest;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Test;

final class ConsumerProtocolDisabledTest extends KafkaTestBase {
    @Override
    protected Map<String, String> brokerSettings() {
        return Map.of("group.coordinator.rebalance.protocols", "classic");
    }

    @Test
    void kafkasConsumersCanOnlyUseTheClassicProtocol() throws Exception {
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", bootstrapServers()));
                KafkaConsumer<String, String> refused = consumer("consumer");
                KafkaConsumer<String, String> classic = consumer("classic")) {
            admin.createTopics(List.of(new NewTopic("orders", 1, (short) 1)))
                    .all()
                    .get();

            assertThatThrownBy(() -> join(refused))
                    .isInstanceOf(UnsupportedVersionException.class)
                    .hasMessageContaining("group.protocol=classic");
            join(classic);

            assertThat(admin.describeConsumerGroups(List.of("billing"))
                            .all()
                            .get()
                            .get("billing")
                            .type())
                    .isEqualTo(GroupType.CLASSIC);
        }
    }

    @Test
    void consumerGroupDescribeIsRefusedButShareGroupsAndOurOwnConsumersWork() throws Exception {
        var describe = new ConsumerGroupDescribeRequestData().setGroupIds(List.of("billing"));
        var share = new ShareGroupHeartbeatRequestData()
                .setGroupId("mailers")
                .setMemberId("a")
                .setSubscribedTopicNames(List.of("orders"));
        try (RawKafka kafka = new RawKafka(broker().address());
                RawClient own = new RawClient(broker().address())) {
            assertThat(kafka.call(new ConsumerGroupDescribeRequest.Builder(describe).build())
                            .errorCounts())
                    .containsOnlyKeys(Errors.UNSUPPORTED_VERSION);
            assertThat(kafka.call(new ShareGroupHeartbeatRequest.Builder(share).build())
                            .errorCounts())
                    .containsOnlyKeys(Errors.NONE);
            String heartbeat = "{groupId:'billing',memberId:'a',memberEpoch:0,subscribedTopics:['orders']}";
            assertThat(own.call("consumerGroupHeartbeat", heartbeat)
                            .result()
                            .get("memberEpoch")
                            .asInt())
                    .isPositive();
        }
    }

    @Test
    void streamsGroupsAreRefusedToo() throws Exception {
        try (RawKafka kafka = new RawKafka(broker().address())) {
            assertThat(kafka.call(new StreamsGroupHeartbeatRequest.Builder(KafkaStreamsHeartbeatTest.join()).build())
                            .errorCounts())
                    .containsOnlyKeys(Errors.UNSUPPORTED_VERSION);
        }
    }

    private KafkaConsumer<String, String> consumer(String protocol) {
        return new KafkaConsumer<>(
                Map.of("bootstrap.servers", bootstrapServers(), "group.id", "billing", "group.protocol", protocol),
                new StringDeserializer(),
                new StringDeserializer());
    }

    private static void join(KafkaConsumer<String, String> consumer) {
        consumer.subscribe(List.of("orders"));
        while (consumer.assignment().isEmpty()) {
            consumer.poll(Duration.ofMillis(50));
        }
    }
}
