package io.minikafka.it.mirror;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.Broker;
import io.minikafka.broker.feature.mirror.source.Source;
import io.minikafka.common.OffsetAndMetadata;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.it.TestBroker;
import io.minikafka.it.kafka.RawKafka;
import io.minikafka.it.mirror.TestSource.Read;
import io.netty.util.LeakPresenceDetector;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.apache.kafka.clients.admin.Admin;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.common.compress.Compression;
import org.apache.kafka.common.message.ApiVersionsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData;
import org.apache.kafka.common.message.DescribeConfigsResponseData.DescribeConfigsResourceResult;
import org.apache.kafka.common.message.FetchResponseData;
import org.apache.kafka.common.message.MetadataResponseData;
import org.apache.kafka.common.message.OffsetFetchResponseData;
import org.apache.kafka.common.protocol.ApiKeys;
import org.apache.kafka.common.protocol.ApiMessage;
import org.apache.kafka.common.record.internal.MemoryRecords;
import org.apache.kafka.common.record.internal.SimpleRecord;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** What a mirror reads from a source without logins, and what it says about one that fails. */
@Timeout(60)
final class SourceTest {
    private static final TopicPartition ORDERS = new TopicPartition("orders", 0);
    private static final long WRITTEN_MS = System.currentTimeMillis();
    /** More than one request asks for. */
    private static final int GROUPS = 101;

    private static final Map<ApiKeys, Integer> KAFKA_2_1 = Map.of(
            ApiKeys.FETCH,
            10,
            ApiKeys.LIST_OFFSETS,
            4,
            ApiKeys.METADATA,
            7,
            ApiKeys.OFFSET_FETCH,
            5,
            ApiKeys.LIST_GROUPS,
            2,
            ApiKeys.DESCRIBE_ACLS,
            1,
            ApiKeys.DESCRIBE_CONFIGS,
            2);

    private static Broker broker;

    @BeforeAll
    static void startWithThreeBatches(@TempDir Path data) throws Exception {
        broker = TestBroker.start(data, "offsets.topic.num.partitions=1", "message.max.bytes=2000000");
        try (Admin admin = Admin.create(Map.of("bootstrap.servers", address()));
                RawKafka raw = new RawKafka(broker.address())) {
            admin.createTopics(List.of(
                            new NewTopic("orders", 2, (short) 1).configs(Map.of("retention.ms", "86400000")),
                            new NewTopic("other", 1, (short) 1)))
                    .all()
                    .get();
            for (int i = 0; i < 3; i++) {
                raw.produce(
                        "orders",
                        MemoryRecords.withRecords(
                                        Compression.NONE, new SimpleRecord(WRITTEN_MS + i, new byte[i * 500_000]))
                                .buffer());
            }
            var offset = new org.apache.kafka.clients.consumer.OffsetAndMetadata(2, "note");
            var offsets = Map.of(
                    new org.apache.kafka.common.TopicPartition("orders", 0),
                    offset,
                    new org.apache.kafka.common.TopicPartition("other", 0),
                    offset);
            for (var done : IntStream.range(0, GROUPS)
                    .mapToObj(i ->
                            admin.alterConsumerGroupOffsets("g" + i, offsets).all())
                    .toList()) {
                done.get();
            }
        }
    }

    @AfterAll
    static void nothingLeaks() {
        broker.close();
        LeakPresenceDetector.check();
    }

    private static String address() {
        return TestBroker.addressOf(broker);
    }

    private static <M> EditingRelay relay(Class<M> type, Consumer<M> edit) throws IOException {
        return new EditingRelay(broker.address(), (header, response) -> {
            if (type.isInstance(response)) {
                edit.accept(type.cast(response));
            }
        });
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void readsAllFromNewAndOldBrokers(boolean old) throws IOException {
        try (EditingRelay relay = relay(
                        ApiVersionsResponseData.class,
                        offered -> KAFKA_2_1.forEach((api, highest) -> offered.apiKeys()
                                .find(api.id)
                                .setMinVersion((short) 0)
                                .setMaxVersion(highest.shortValue())));
                TestSource source = new TestSource(old ? relay.address() : address())) {
            Source.Cluster cluster = source.get(Source::metadata);
            assertThat(cluster.id()).isNotEmpty();
            assertThat(cluster.topics().get("orders").id()).hasSize(old ? 0 : 22);
            assertThat(cluster.topics().get("orders").leaders())
                    .extracting(Source.Leader::id)
                    .containsExactly(1, 1);

            assertThat(source.read(source.wanted("orders", 0))).isEqualTo(new Read(true, List.of(0L, 1L, 2L), ""));
            assertThat(source.read(source.wanted("orders", 2))).isEqualTo(new Read(false, List.of(2L), ""));
            assertThat(source.read(source.wanted("orders", 4)).error()).endsWith("orders-0: OFFSET_OUT_OF_RANGE");

            assertThat(List.of(Source.EARLIEST, Source.LATEST, WRITTEN_MS + 1, WRITTEN_MS + 3))
                    .map(time -> source.get(from -> from.offsets(List.of(ORDERS), time))
                            .get(ORDERS)
                            .offset())
                    .containsExactly(0L, 3L, 1L, -1L);

            assertThat(source.get(from -> from.configs(List.of("orders")))
                            .get("orders")
                            .values())
                    .containsEntry("retention.ms", new Source.Config("86400000", Source.Origin.OWN))
                    .containsEntry("max.message.bytes", new Source.Config("2000000", Source.Origin.BROKER))
                    .containsEntry("cleanup.policy", new Source.Config("delete", Source.Origin.DEFAULT));

            assertThat(source.wanted("orders", 0).leaderEpoch())
                    .as("it can be stale before Kafka 2.4")
                    .isEqualTo(old ? -1 : 0);
            assertThat(source.get(from -> from.epochEnds(Map.of(ORDERS, 0)))
                            .get(ORDERS)
                            .offset())
                    .isEqualTo(3);

            Source.Groups groups = source.get(from -> from.groups(List.of("orders"), List.of("g0", "gone"), true));
            assertThat(groups.missing()).isEmpty();
            assertThat(groups.byId().remove("gone"))
                    .isEqualTo(new Source.Group(
                            Source.Group.Type.CONSUMER, false, Map.of(), Map.of(), false, Set.of(), false, true));
            assertThat(groups.byId().values())
                    .hasSize(GROUPS)
                    .containsOnly(new Source.Group(
                            Source.Group.Type.CONSUMER,
                            false,
                            Map.of(ORDERS, new OffsetAndMetadata(2, "note")),
                            Map.of(),
                            false,
                            Set.of(),
                            true,
                            true));
            assertThat(source.get(Source::acls).acls()).isEmpty();
        }
    }

    @Test
    void askingForATopicDoesNotCreateIt() {
        List<TopicPartition> unknown = List.of(new TopicPartition("unknown", 0), new TopicPartition("orders", 2));
        List<String> many = IntStream.range(0, 501).mapToObj(i -> "unknown" + i).toList();
        try (TestSource source = new TestSource(address())) {
            assertThat(source.get(from -> from.offsets(unknown, Source.LATEST)).values())
                    .hasSize(2)
                    .allMatch(offset -> offset.error().orElseThrow().code() == ErrorCode.UNKNOWN_TOPIC_OR_PARTITION);
            assertThat(source.get(from -> from.configs(many)).values())
                    .hasSize(501)
                    .allMatch(configs -> configs.error().isPresent());
            assertThat(source.get(Source::metadata).topics()).doesNotContainKey("unknown");
        }
    }

    @Test
    void aFetchNamesTheTopicsIdAndTheLeadersEpoch() {
        try (TestSource source = new TestSource(address())) {
            Source.Wanted now = source.wanted("orders", 0);

            assertThat(source.read(new Source.Wanted(ORDERS, "B".repeat(21) + "A", now.leaderEpoch(), 0, 1))
                            .error())
                    .endsWith("orders-0: UNKNOWN_TOPIC_ID");
            assertThat(source.read(new Source.Wanted(ORDERS, now.topicId(), now.leaderEpoch() + 1, 0, 1))
                            .error())
                    .endsWith("UNKNOWN_LEADER_EPOCH");
        }
    }

    @Test
    void aWaitingFetchHoldsUpNothingElseAndEndsWithTheSource() {
        CompletableFuture<Source.Fetched> waiting;
        try (TestSource source = new TestSource(address())) {
            List<Source.Wanted> atTheEnd = List.of(source.wanted("orders", 3));
            waiting = source.begin(from -> from.fetch(1, atTheEnd, 1, 120_000));

            assertThat(source.get(from -> from.offsets(List.of(ORDERS), Source.LATEST))
                            .keySet())
                    .containsExactly(ORDERS);
            assertThat(waiting).isNotDone();
        }
        assertThat(waiting).isCompletedExceptionally();
    }

    @Test
    void aBatchThatWasCutIsLeftOut() throws IOException {
        try (EditingRelay relay = relay(FetchResponseData.class, response -> {
                    var partition = response.responses().get(0).partitions().get(0);
                    ByteBuffer all = ((MemoryRecords) partition.records()).buffer();
                    partition.setRecords(MemoryRecords.readableRecords(all.limit(all.limit() - 1)));
                });
                TestSource source = new TestSource(relay.address())) {
            assertThat(source.read(source.wanted("orders", 0)).batches()).containsExactly(0L, 1L);
        }
    }

    @Test
    void afterAFailedFetchTheConnectionIsNew() throws IOException {
        AtomicBoolean first = new AtomicBoolean(true);
        try (EditingRelay relay = relay(
                        FetchResponseData.class,
                        response -> response.setErrorCode((short) (first.getAndSet(false) ? 71 : 0)));
                TestSource source = new TestSource(relay.address())) {
            Source.Wanted wanted = source.wanted("orders", 3);

            assertThatThrownBy(() -> source.read(wanted)).hasMessageEndingWith("INVALID_FETCH_SESSION_EPOCH");
            assertThat(source.read(wanted).newConnection()).isTrue();
        }
    }

    @Test
    void theTimeOfAThrottleIsNoTimeout() throws IOException {
        AtomicBoolean throttled = new AtomicBoolean();
        try (EditingRelay relay = relay(MetadataResponseData.class, response -> {
                    response.setThrottleTimeMs(30_000);
                    if (throttled.getAndSet(true)) {
                        LockSupport.parkNanos(Duration.ofSeconds(4).toNanos());
                    }
                });
                TestSource source = new TestSource(relay.address(), "request.timeout.ms=3000")) {
            source.get(Source::metadata);

            assertThat(source.get(Source::metadata).topics()).containsKey("orders");
        }
    }

    @Test
    void offsetsThatCannotBeReadNowAreNamed() throws IOException {
        try (EditingRelay relay = relay(ApiMessage.class, response -> {
                    if (response instanceof OffsetFetchResponseData offsets) {
                        offsets.groups().forEach(group -> {
                            group.setErrorCode((short) (group.groupId().equals("g1") ? 30 : 0));
                            group.topics()
                                    .forEach(topic -> topic.partitions().get(0).setErrorCode((short)
                                            (group.groupId().equals("g2") ? 88 : 0)));
                        });
                    } else if (response instanceof MetadataResponseData metadata) {
                        metadata.topics()
                                .find("__consumer_offsets")
                                .partitions()
                                .get(0)
                                .setLeaderId(-1);
                    }
                });
                TestSource source = new TestSource(relay.address())) {
            Source.Groups offsets = source.get(from -> from.groups(List.of("orders"), List.of(), true));

            assertThat(offsets.byId().get("g3").isComplete()).isTrue();
            assertThat(offsets.byId().get("g2").isComplete()).isFalse();
            assertThat(offsets.byId()).doesNotContainKey("g1");
            assertThat(offsets.denied()).containsExactly("g1");
            assertThat(String.join("\n", offsets.missing()))
                    .contains("no coordinator", "group g2: UNSTABLE_OFFSET_COMMIT");
        }
    }

    @Test
    void aGroupIsNotGoneUnlessItsCoordinatorSaysSo() throws IOException {
        try (EditingRelay relay = relay(
                        OffsetFetchResponseData.class,
                        response -> response.groups()
                                .forEach(group -> group.setErrorCode(
                                        (short) (group.groupId().equals("moving") ? 16 : 0))));
                TestSource source = new TestSource(relay.address())) {
            assertThat(source.get(from -> from.groups(List.of("orders"), List.of("moving", "gone"), false))
                            .byId())
                    .containsKey("gone")
                    .doesNotContainKey("moving");
        }
    }

    /** Kafka before 3.6 has only the difference, and until 3.9 it applies where the newer configs have no limit. */
    @ParameterizedTest
    @CsvSource({
        ", 9223372036854775807, 9223372036854775807",
        ", 5000, 5000",
        "9223372036854775807, 5000, 5000",
        "70, 5000, 70"
    })
    void theTimestampLimitOfOlderKafkasIsTranslated(String after, String difference, String expected)
            throws IOException {
        try (EditingRelay relay = relay(DescribeConfigsResponseData.class, response -> {
                    var configs = response.results().get(0).configs();
                    configs.removeIf(config -> config.name().endsWith(".before.max.ms")
                            || config.name().endsWith(".after.max.ms"));
                    configs.add(new DescribeConfigsResourceResult()
                            .setName("message.timestamp.after.max.ms")
                            .setValue(after));
                    configs.add(new DescribeConfigsResourceResult()
                            .setName("message.timestamp.difference.max.ms")
                            .setValue(difference));
                });
                TestSource source = new TestSource(relay.address())) {
            Map<String, Source.Config> configs = source.get(from -> from.configs(List.of("orders")))
                    .get("orders")
                    .values();

            assertThat(configs.get("message.timestamp.after.max.ms").value()).isEqualTo(expected);
            assertThat(configs.get("message.timestamp.before.max.ms").value()).isEqualTo(difference);
            assertThat(configs).doesNotContainKey("message.timestamp.difference.max.ms");
        }
    }

    @Test
    void anAddressThatCannotBeReachedIsNamedAndTheNextIsTried() throws IOException {
        try (Socket unused = new Socket()) { // keeps a port on which nobody listens
            unused.bind(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0));
            String nobody = "127.0.0.1:" + unused.getLocalPort();
            try (EditingRelay relay = relay(
                            MetadataResponseData.class,
                            response -> response.brokers().find(1).setPort(unused.getLocalPort()));
                    TestSource wrong = new TestSource(nobody);
                    TestSource second = new TestSource(nobody + "," + address());
                    TestSource advertising = new TestSource(relay.address())) {
                assertThatThrownBy(() -> wrong.get(Source::metadata))
                        .hasMessageContainingAll(nobody, "cannot be reached", "check the address");
                assertThat(second.get(Source::metadata).topics()).containsKey("orders");
                assertThatThrownBy(() -> advertising.read(advertising.wanted("orders", 0)))
                        .hasMessageContainingAll(nobody, "advertised.listeners");
            }
        }
    }

    @Test
    void aResponseMayHaveMoreElementsThanARequestButNotAnyNumber() throws IOException {
        AtomicInteger replicas = new AtomicInteger(100_000);
        try (EditingRelay relay = relay(
                        MetadataResponseData.class,
                        response -> response.topics()
                                .find("orders")
                                .partitions()
                                .get(0)
                                .setReplicaNodes(Collections.nCopies(replicas.get(), 1)));
                TestSource source = new TestSource(relay.address())) {
            assertThat(source.get(Source::metadata).topics()).containsKey("orders");
            replicas.set(2_000_000);
            assertThatThrownBy(() -> source.get(Source::metadata)).hasMessageContaining("2000000 elements");
        }
    }

    @Test
    void aBrokerBeforeKafka21IsRefused() throws IOException {
        try (EditingRelay relay = relay(
                        ApiVersionsResponseData.class,
                        offered -> offered.apiKeys().find(ApiKeys.FETCH.id).setMaxVersion((short) 8));
                TestSource source = new TestSource(relay.address())) {
            assertThatThrownBy(() -> source.get(Source::metadata)).hasMessageContaining("Kafka 2.1 and newer");
        }
    }

    /** A web server; silence; a response that is too long; one that is cut. */
    @ParameterizedTest
    @ValueSource(strings = {"HTTP/1.1 400 Bad Request\r\n\r\n", "", "\0\1\0\1", "\0\0\0\5\0\0\0\1\0"})
    void aPortThatIsNotKafkasIsNamed(String answer) throws IOException {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                TestSource source = new TestSource(
                        "127.0.0.1:" + server.getLocalPort(), "socket.connection.setup.timeout.ms=2000")) {
            CompletableFuture<?> asked = source.begin(Source::metadata);
            try (Socket socket = server.accept()) {
                assertThat(socket.getInputStream().read()).isZero();
                socket.getOutputStream().write(answer.getBytes(StandardCharsets.US_ASCII));

                assertThatThrownBy(asked::join)
                        .hasMessageContainingAll("does not answer as Kafka does", "check the port");
            }
        }
    }

    @Test
    void tlsOrALoginThatTheSourceLacksIsNamed() {
        try (TestSource tls = new TestSource(address(), "security.protocol=SSL");
                TestSource login = new TestSource(address(), "user=ann", "password=secret")) {
            assertThatThrownBy(() -> tls.get(Source::metadata)).hasMessageContaining("security.protocol=PLAINTEXT");
            assertThatThrownBy(() -> login.get(Source::metadata)).hasMessageContaining("has no logins");
        }
    }
}
