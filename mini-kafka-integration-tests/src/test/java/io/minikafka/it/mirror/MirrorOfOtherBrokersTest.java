package io.minikafka.it.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.broker.Broker;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclFilter;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.mirror.MirrorChange;
import io.minikafka.common.mirror.MirrorState;
import io.minikafka.common.mirror.NewMirror;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBroker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import org.apache.kafka.common.config.ConfigResource;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeShareGroupOffsetsResponseData;
import org.apache.kafka.common.message.ListGroupsResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A mirror whose source says what a single broker of ours never does. A relay edits the responses of such a broker. */
@Timeout(60)
final class MirrorOfOtherBrokersTest {
    private static final String TAB = "with\ta tab";
    private static final String STANDARD_AUTHORIZER = "org.apache.kafka.metadata.authorizer.StandardAuthorizer";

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

    /** A coordinator of Mini Kafka reports that lag while the leader of the partition does not answer it. */
    @Test
    void aQueueOfMiniKafkaSkipsNoJobBecauseOfALagOfZero(@TempDir Path folder) throws Exception {
        try (Broker source = TestBroker.start(folder.resolve("source"), "offsets.topic.num.partitions=1");
                Broker target = TestBroker.start(folder.resolve("target"), "offsets.topic.num.partitions=1");
                EditingRelay relay = new EditingRelay(source.address(), (header, response) -> hideLag(response));
                RawClient there = new RawClient(source.address());
                RawClient queues = new RawClient(target.address());
                MiniKafkaAdmin here = new MiniKafkaAdmin(Map.of("bootstrap.servers", TestBroker.addressOf(target)))) {
            there.call("createTopics", "{topics:[{name:'jobs',partitions:1}]}").result();
            there.call("produce", "{partitions:[{topic:'jobs',partition:0,records:[{value:'done'},{value:'open'}]}]}")
                    .result();
            String reset = "{share:true,groupId:'mail',partitions:[{topic:'jobs',partition:0,to:{offset:1}}]}";
            await().atMost(Duration.ofSeconds(40))
                    .untilAsserted(() -> assertThat(
                                    there.call("alterOffsets", reset).envelope().findValues("error"))
                            .isEmpty());

            here.createMirror(new NewMirror("move", relay.address())).get();
            here.alterMirror("move", new MirrorChange(MirrorChange.Action.PROMOTE))
                    .get();

            await().atMost(Duration.ofSeconds(40))
                    .untilAsserted(() -> assertThat(here.describeMirrors().get().get(0).waitingFor)
                            .contains("queue mail may repeat jobs that were finished at the source: up to 1;"));
            assertThat(queues.call("describeQueues", "{groups:['mail']}")
                            .result()
                            .findPath("startOffset")
                            .asLong())
                    .isEqualTo(1);
        }
    }

    @Test
    void aSourceWithoutAListOfAllTopicsIsNotPromotedWhileItCouldHideOne(@TempDir Path folder) throws Exception {
        String password = "correct-horse-battery";
        AtomicReference<String> authorizer = new AtomicReference<>(STANDARD_AUTHORIZER);
        Acl secret = Acl.of(AclPermission.DENY, "User:ann", "*", AclOperation.ALL, ResourceType.TOPIC, "secret*");
        try (Broker source = TestBroker.start(
                        folder.resolve("source"),
                        "offsets.topic.num.partitions=1",
                        "authentication=required",
                        "authorization=acl",
                        "admin.password=" + password);
                Broker target = TestBroker.start(folder.resolve("target"), "offsets.topic.num.partitions=1");
                EditingRelay relay = new EditingRelay(source.address(), (header, response) -> {
                    actAsKafka40(response);
                    showAuthorizer(response, authorizer.get());
                });
                MiniKafkaAdmin there = new MiniKafkaAdmin(Map.of(
                        "bootstrap.servers", TestBroker.addressOf(source), "user", "admin", "password", password));
                RawClient raw = new RawClient(target.address());
                MiniKafkaAdmin here = new MiniKafkaAdmin(Map.of("bootstrap.servers", TestBroker.addressOf(target)))) {
            there.rpc("createUser", "{\"name\":\"ann\",\"password\":\"" + password + "\"}")
                    .get();
            there.rpc("createTopics", "{\"topics\":[{\"name\":\"orders\"},{\"name\":\"secrets\"}]}")
                    .get();
            there.createAcls(List.of(
                            secret,
                            Acl.of(AclPermission.ALLOW, "User:ann", "*", AclOperation.ALL, ResourceType.TOPIC, "*"),
                            Acl.of(
                                    AclPermission.ALLOW,
                                    "User:ann",
                                    "*",
                                    AclOperation.DESCRIBE,
                                    ResourceType.CLUSTER,
                                    "kafka-cluster")))
                    .get();
            String mirror = "{name:'move',source:'%s',sourceConfig:{user:'ann',password:'%s'}}"
                    .formatted(relay.address(), password);
            String remedy = "allow it READ and DESCRIBE_CONFIGS on the prefix secret there";

            assertThat(raw.call("createMirror", mirror).result().toString()).contains(remedy);
            here.alterMirror("move", new MirrorChange(MirrorChange.Action.PROMOTE))
                    .get();
            awaitWaiting(here, remedy);
            authorizer.set(null);
            awaitWaiting(here, "nor its authorizer.class.name");
            authorizer.set("com.example.PolicyAuthorizer");
            awaitWaiting(here, "com.example.PolicyAuthorizer");
            there.deleteAcls(List.of(AclFilter.of(secret))).get();
            await().atMost(Duration.ofSeconds(40))
                    .untilAsserted(() -> assertThat(here.describeMirrors().get().get(0).obstacles)
                            .singleElement()
                            .asString()
                            .contains("com.example.PolicyAuthorizer", "--topics names each topic"));
            authorizer.set(STANDARD_AUTHORIZER);

            await().atMost(Duration.ofSeconds(40))
                    .until(() -> here.describeMirrors().get().get(0).state == MirrorState.PROMOTED);
            assertThat(raw.call("metadata", "{}").result().findValuesAsText("name"))
                    .contains("orders", "secrets");
        }
    }

    /** The relay acts as if the permission were granted just after the last sync before a promotion has listed the topics. */
    @Test
    void aTopicThatBecomesVisibleDuringASyncHoldsUpAPromotion(@TempDir Path folder) throws Exception {
        AtomicBoolean probed = new AtomicBoolean();
        try (Broker source = TestBroker.start(folder.resolve("source"), "offsets.topic.num.partitions=1");
                Broker target = TestBroker.start(folder.resolve("target"), "offsets.topic.num.partitions=1");
                EditingRelay relay = new EditingRelay(source.address(), (header, response) -> {
                    actAsKafka40(response);
                    if (response instanceof MetadataResponseData metadata
                            && !probed.getAndSet(metadata.topics().find("-mini-kafka-permission-check") != null)) {
                        metadata.topics().removeIf(topic -> topic.name().equals("late"));
                    }
                });
                RawClient there = new RawClient(source.address());
                MiniKafkaAdmin here = new MiniKafkaAdmin(Map.of("bootstrap.servers", TestBroker.addressOf(target)))) {
            there.call("createTopics", "{topics:[{name:'late',partitions:1}]}").result();
            here.createMirror(new NewMirror("move", relay.address())).get();

            here.alterMirror("move", new MirrorChange(MirrorChange.Action.PROMOTE))
                    .get();

            awaitWaiting(here, "the source lists further topics");
        }
    }

    private static void awaitWaiting(MiniKafkaAdmin admin, String text) {
        await().atMost(Duration.ofSeconds(40))
                .untilAsserted(() -> assertThat(admin.describeMirrors().get().get(0).waitingFor)
                        .contains(text));
    }

    private static void showAuthorizer(ApiMessage response, String name) {
        if (response instanceof DescribeConfigsResponseData described) {
            described.results().stream()
                    .filter(result -> result.resourceType() == ConfigResource.Type.BROKER.id())
                    .forEach(result -> result.setErrorCode((short) 0)
                            .setConfigs(List.of(new DescribeConfigsResponseData.DescribeConfigsResourceResult()
                                    .setName("authorizer.class.name")
                                    .setValue(name))));
        }
    }

    private static void actAsKafka40(ApiMessage response) {
        if (response instanceof ApiVersionsResponseData versions) {
            versions.apiKeys().removeIf(api -> api.apiKey() == ApiKeys.LIST_CONFIG_RESOURCES.id);
        }
    }

    private static void hideLag(ApiMessage response) {
        if (response instanceof DescribeShareGroupOffsetsResponseData described) {
            described.groups().stream()
                    .flatMap(group -> group.topics().stream())
                    .flatMap(topic -> topic.partitions().stream())
                    .forEach(partition -> partition.setLag(0));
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
