package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.broker.Broker;
import io.minikafka.common.mirror.NewMirror;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBroker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A mirror whose source has what Apache Kafka allows, and this broker does not. A relay edits the responses of one of ours. */
@Timeout(60)
final class MirrorOfOtherBrokersTest {
    private static final String TAB = "with\ta tab";

    @Test
    void whatCannotExistHereIsAnObstacleWithARemedy(@TempDir Path folder) throws Exception {
        try (Broker source = TestBroker.start(folder.resolve("source"), "offsets.topic.num.partitions=1");
                Broker target = TestBroker.start(folder.resolve("target"), "offsets.topic.num.partitions=1");
                EditingRelay relay = new EditingRelay(source.address(), (header, response) -> edit(response));
                RawClient there = new RawClient(source.address());
                MiniKafkaAdmin here = new MiniKafkaAdmin(Map.of("bootstrap.servers", TestBroker.addressOf(target)))) {
            there.call("createTopics", "{topics:[{name:'orders',partitions:1}]}")
                    .result();

            here.createMirror(new NewMirror("move", relay.address())).get();

            await().atMost(Duration.ofSeconds(40))
                    .untilAsserted(() -> assertThat(here.describeMirrors().get().get(0).obstacles)
                            .anySatisfy(one -> assertThat(one)
                                    .contains("group with?a tab")
                                    .endsWith("delete the group at the source"))
                            .anySatisfy(one ->
                                    assertThat(one).contains("cleanup.policy").endsWith("change it at the source")));
        }
    }

    private static void edit(ApiMessage response) {
        if (response instanceof ListGroupsResponseData listed) {
            listed.setGroups(List.of(new ListGroupsResponseData.ListedGroup().setGroupId(TAB)));
        } else if (response instanceof OffsetFetchResponseData offsets) {
            var topic = new OffsetFetchResponseData.OffsetFetchResponseTopics()
                    .setName("orders")
                    .setPartitions(
                            List.of(new OffsetFetchResponseData.OffsetFetchResponsePartitions().setCommittedOffset(0)));
            offsets.groups().get(0).setErrorCode((short) 0).setTopics(List.of(topic));
        } else if (response instanceof DescribeConfigsResponseData described) {
            described
                    .results()
                    .forEach(result -> result.configs().stream()
                            .filter(config -> config.name().equals("cleanup.policy"))
                            .forEach(config -> config.setValue("archive")));
        }
    }
}
