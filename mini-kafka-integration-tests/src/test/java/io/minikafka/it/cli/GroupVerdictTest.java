package io.minikafka.it.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.admin.GroupVerdict;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.broker.Broker;
import io.minikafka.broker.TestCluster;
import io.minikafka.broker.clock.TestClock;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Terminals;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import org.apache.kafka.clients.consumer.KafkaConsumer;
import org.apache.kafka.common.serialization.StringDeserializer;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The verdict of the group billing, which reads the topic orders. */
@Timeout(300)
final class GroupVerdictTest {
    private static final Duration WAIT = Duration.ofSeconds(90);

    private final TestClock clock = TestClock.ticking();

    @TempDir
    Path folder;

    @Test
    @Tag("process")
    void everyBrokerAndEveryToolNamesTheStall() throws Exception {
        try (TestCluster cluster = new TestCluster(folder, 2, Map.of()).withClock(clock)) {
            cluster.start(1, 2);
            Broker first = cluster.broker(1);
            rpc(first, "createTopics", "{topics:[{name:'orders',partitions:2}]}");
            cluster.awaitMetadata();
            produce(first, 0, "{value:'a'},{value:'poison'}");
            produce(first, 1, "{value:'a'},{value:'poison'}");

            for (long ageMs :
                    new long[] {0, 35_000, 70_000}) { // a cluster follows a jump after it has compared its clocks
                clock.moveWallClock(Duration.ofMillis(Math.min(ageMs, 35_000)));
                await().atMost(WAIT).until(() -> {
                    commit(first, 0, 1);
                    commit(first, 1, 1);
                    var lags = group(first).findValues("lagMs"); // absent while a leader does not answer
                    return lags.size() >= 2 && lags.stream().allMatch(lag -> lag.asLong() >= ageMs);
                });
            }

            StringBuilder metrics = new StringBuilder();
            for (Broker broker : List.of(first, cluster.broker(2))) {
                await().atMost(WAIT).untilAsserted(() -> {
                    commit(first, 0, 1);
                    commit(first, 1, 1);
                    assertThat(verdict(broker).findValuesAsText("offset")).containsExactly("1", "1");
                });
                metrics.append(broker.metrics().scrape().get());
            }
            assertThat(metrics).containsOnlyOnce("minikafka_group_verdict{group=\"billing\",verdict=\"stalled\"} 1");
            String show = "consume orders -p 0 --from 1 -n 1";
            assertThat(ask(first, "groups describe billing"))
                    .contains("verdict: stalled: orders-0 has been at offset 1 for", "committed 0/min", show)
                    .containsPattern("stalled +orders-1 +1 +20");
            assertThat(ask(first, show)).isEqualTo("poison\n");
            assertThat(ask(first, "groups list --json")).contains("\"verdict\":\"stalled\"");
            assertThat(ask(first, "doctor")).contains("billing is stalled: orders-0");
            try (MiniKafkaAdmin admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", cluster.bootstrap()))) {
                GroupVerdict verdict =
                        admin.describeGroup("billing").get().verdict().orElseThrow();
                assertThat(verdict.kind()).isEqualTo(GroupVerdict.Kind.STALLED);
                assertThat(verdict.readPerSecond()).hasValue(0);
                assertThat(verdict.problems().get(0).offset()).hasValue(1);
                assertThat(verdict.problems().get(0).since()).isPresent();
            }
        }
    }

    @Test
    void onlyACommittedRecordStallsAGroupAndARestartBeginsAgain() throws Exception {
        try (Broker broker = startWithTopic("")) {
            rpc(broker, "endTxn", "{" + begin(broker) + ",committed:true}");
            assertThat(repeatCommit(broker, 1)).as("a marker").isEqualTo("keeping_up");
            rpc(broker, "endTxn", "{" + begin(broker) + ",committed:false}");
            assertThat(repeatCommit(broker, 1)).as("aborted").isEqualTo("keeping_up");
            String open = begin(broker);
            assertThat(repeatCommit(broker, 1)).as("open").isEqualTo("blocked");

            rpc(broker, "endTxn", "{" + open + ",committed:true}");

            await().atMost(WAIT).until(() -> repeatCommit(broker, 1).equals("stalled"));
            assertThat(verdict(broker).at("/problems/0/offset").asLong()).isEqualTo(4);
            assertThat(ask(broker, "groups describe billing"))
                    .contains("--to 5", "The group is at offset 1.", "stuck at an aborted record, use --to 4");
        }
        try (Broker restarted = start()) {
            assertThat(verdict(restarted).get("code").asText()).isEqualTo("unknown");
        }
    }

    @Test
    void aStallInACompactionGapNamesTheNextRecord() throws Exception {
        try (Broker broker = startWithTopic("'cleanup.policy':'compact','max.compaction.lag.ms':'1000'")) {
            produce(broker, 0, "{key:'k',value:'a'},{key:'k',value:'b'},{key:'k',value:'c'}");
            await().atMost(WAIT).until(() -> {
                clock.advanceMs(60_000);
                return ask(broker, "consume orders --from 0 -n 1").equals("c\n");
            });

            assertThat(repeatCommit(broker, 0)).isEqualTo("stalled");
            assertThat(verdict(broker).at("/problems/0/offset").asLong()).isEqualTo(2);
        }
    }

    @Test
    void anIdleGroupIsWarnedOfEitherRetentionLimit() throws Exception {
        try (Broker broker = startWithTopic("'segment.bytes':'1048576'")) {
            long sixDaysAgo = clock.millis() - Duration.ofDays(6).toMillis();
            for (int i = 0; i < 2; i++) {
                produce(broker, 0, "{timestamp:" + sixDaysAgo + ",value:'" + "x".repeat(600_000) + "'}");
            }
            commit(broker, 0, 0);
            clock.moveWallClock(Duration.ofMinutes(2));

            assertThat(ask(broker, "groups describe billing"))
                    .contains(
                            "about to lose records: retention.ms may delete the unread record at offset 0 of orders-0 in 23 h");
            ask(broker, "configs set orders retention.ms=-1 retention.bytes=700000 --yes");
            assertThat(verdict(broker).get("detail").asText()).startsWith("retention.bytes may delete");
            ask(broker, "configs set orders retention.bytes=900000 --yes");
            assertThat(verdict(broker).get("code").asText()).isEqualTo("idle");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"classic", "consumer"})
    @Tag("long")
    void kafkasConsumerThatPollsTooLateIsRepeatedlyEvicted(String protocol) throws Exception {
        try (Broker broker = startWithTopic("")) {
            produce(broker, 0, "{value:'slow'}");
            try (var consumer = consumer(broker, protocol, 200)) {
                consumer.subscribe(List.of("orders"));
                for (int i = 0; i < 4; i++) {
                    await().atMost(WAIT)
                            .until(() -> group(broker).get("members").isEmpty());
                    await().atMost(WAIT)
                            .pollInSameThread()
                            .pollInterval(Duration.ofMillis(1))
                            .until(() -> !consumer.poll(Duration.ofMillis(20)).isEmpty());
                }

                assertThat(verdict(broker).path("code").asText()).isEqualTo("evicted");
                await().atMost(WAIT).until(() -> group(broker).get("members").isEmpty());
                assertThat(verdict(broker).path("code").asText())
                        .as("while it is away")
                        .isEqualTo("evicted");
            }
        }
    }

    @Test
    void aConsumerThatIsStuckAtItsFirstRecordIsNamed() throws Exception {
        try (Broker broker = startWithTopic("");
                var consumer = consumer(broker, "classic", 300_000)) {
            receiveOne(broker, consumer);
            for (int i = 0; i < 4; i++) {
                verdict(broker);
                clock.moveWallClock(Duration.ofSeconds(20));
            }

            assertThat(ask(broker, "groups describe billing"))
                    .contains("verdict: not committing: orders-0", "consume orders -p 0 --from 0 -n 1");
            assertThat(ask(broker, "doctor")).contains("billing is not committing: orders-0");
        }
    }

    @Test
    void aConsumerThatHangsBeyondItsPollTimeoutIsStalled() throws Exception {
        try (Broker broker = startWithTopic("");
                var consumer = consumer(broker, "classic", 200)) {
            receiveOne(broker, consumer);
            await().atMost(WAIT).until(() -> group(broker).get("members").isEmpty());
            clock.moveWallClock(Duration.ofMinutes(2));

            assertThat(ask(broker, "groups describe billing"))
                    .contains("verdict: stalled: orders-0 has no commit", "consume orders -p 0 --from 0 -n 1");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"billing", "-billing"})
    void thePrintedCommandSkipsOnlyItsRecord(String groupId) throws Exception {
        try (Broker broker = start()) {
            rpc(broker, "createTopics", "{topics:[{name:'orders',partitions:2}]}");
            produce(broker, 0, "{value:'a'},{value:'harmless'}");
            produce(broker, 1, "{value:'a'},{value:'poison'},{value:'next'}");
            String described = "";
            for (int i = 0; i < 9; i++) {
                clock.moveWallClock(Duration.ofSeconds(10));
                rpc(
                        broker,
                        "offsetCommit",
                        "{groupId:'" + groupId + "',partitions:[{topic:'orders',partition:0,offset:1},"
                                + "{topic:'orders',partition:1,offset:1}]}");
                described =
                        run(Terminals.NONE, "groups describe -b " + TestBroker.addressOf(broker) + " -- " + groupId);
            }
            assertThat(described)
                    .contains("at or after one of these offsets: orders-0:1, orders-1:1")
                    .doesNotContain("aborted");
            assertThat(run(CliTestBase.PERSON, "groups list -b " + TestBroker.addressOf(broker)))
                    .containsPattern("LAG TIME +VERDICT\\n.*billing +empty +0 +3 .* stalled\\n");
            assertThat(ask(broker, "doctor")).contains("show and skip it, run: mini-kafka groups describe");

            assertThat(run(Terminals.NONE, printed(described, "-p 1"))).isEqualTo("poison\n");
            run(Terminals.NONE, printed(described, "--topic orders:1").replace(" --to ", " --yes --to "));

            assertThat(rpc(broker, "offsetFetch", "{groupId:'" + groupId + "'}").findValuesAsText("offset"))
                    .containsExactly("1", "2");

            rpc(
                    broker,
                    "offsetCommit",
                    "{groupId:'" + groupId + "',partitions:[{topic:'orders',partition:1,offset:3}]}");
            String late = printed(described, "--topic orders:1").replace(" --to ", " --yes --to ");
            assertThat(CliTestBase.runAsIs("", Terminals.NONE, new Interrupts(), late.split(" ", -1))
                            .err())
                    .contains("would move back from 3 to 2");
            assertThat(rpc(broker, "offsetFetch", "{groupId:'" + groupId + "'}").findValuesAsText("offset"))
                    .containsExactly("1", "3");
        }
    }

    /** The arguments of the suggested command that contains this text. */
    private static String printed(String output, String text) {
        return output.lines()
                .filter(line -> line.contains(text))
                .findFirst()
                .orElseThrow()
                .replaceFirst(" *mini-kafka ", "");
    }

    private static KafkaConsumer<String, String> consumer(Broker broker, String protocol, int maxPollMs) {
        Map<String, Object> config = Map.of(
                "bootstrap.servers",
                TestBroker.addressOf(broker),
                "group.id",
                "billing",
                "group.protocol",
                protocol,
                "max.poll.interval.ms",
                maxPollMs,
                "enable.auto.commit",
                false,
                "auto.offset.reset",
                "earliest",
                "fetch.max.wait.ms",
                10);
        return new KafkaConsumer<>(config, new StringDeserializer(), new StringDeserializer());
    }

    private static void receiveOne(Broker broker, KafkaConsumer<String, String> consumer) {
        produce(broker, 0, "{value:'poison'}");
        consumer.subscribe(List.of("orders"));
        await().atMost(WAIT)
                .pollInSameThread()
                .pollInterval(Duration.ofMillis(1))
                .until(() -> !consumer.poll(Duration.ofMillis(20)).isEmpty());
    }

    private Broker start() throws IOException {
        return TestBroker.start(
                FileSystem.local(),
                clock,
                folder,
                "offsets.topic.num.partitions=1",
                "group.initial.rebalance.delay.ms=0");
    }

    private Broker startWithTopic(String configs) throws IOException {
        Broker broker = start();
        rpc(broker, "createTopics", "{topics:[{name:'orders',partitions:1,configs:{" + configs + "}}]}");
        return broker;
    }

    /** Commits the same offset for 80 seconds, and returns the last verdict. */
    private String repeatCommit(Broker broker, long offset) {
        String code = "";
        for (int i = 0; i < 9; i++) {
            clock.moveWallClock(Duration.ofSeconds(10));
            commit(broker, 0, offset);
            code = verdict(broker).get("code").asText();
        }
        return code;
    }

    private static void commit(Broker broker, int partition, long offset) {
        rpc(
                broker,
                "offsetCommit",
                "{groupId:'billing',partitions:[{topic:'orders',partition:" + partition + ",offset:" + offset + "}]}");
    }

    private static void produce(Broker broker, int partition, String records) {
        rpc(broker, "produce", "{partitions:[{topic:'orders',partition:" + partition + ",records:[" + records + "]}]}");
    }

    /** Writes one record in a transaction. Returns the fields that name the producer. */
    private static String begin(Broker broker) {
        JsonNode ids = rpc(broker, "initProducerId", "{transactionalId:'shop',transactionTimeoutMs:900000}");
        String producer = "transactionalId:'shop',producerId:" + ids.get("producerId") + ",producerEpoch:"
                + ids.get("producerEpoch");
        rpc(
                broker,
                "produce",
                "{" + producer + ",partitions:[{topic:'orders',partition:0,baseSequence:0,records:[{value:'a'}]}]}");
        return producer;
    }

    private static JsonNode verdict(Broker broker) {
        return group(broker).path("verdict");
    }

    private static JsonNode group(Broker broker) {
        return rpc(broker, "describeGroups", "{groups:['billing']}").at("/groups/0");
    }

    /** Retries while a coordinator or a leader is not ready. */
    private static JsonNode rpc(Broker broker, String method, String params) {
        JsonNode answer = await().atMost(WAIT)
                .pollDelay(Duration.ZERO)
                .pollInSameThread()
                .until(
                        () -> {
                            try (RawHttp http = new RawHttp(broker.address())) {
                                return http.rpc(method, params);
                            }
                        },
                        got -> !got.findPath("retriable").asBoolean()
                                && !got.findPath("lagUnknown").asBoolean());
        assertThat(answer.findValues("error")).isEmpty();
        return answer.get("result");
    }

    private static String ask(Broker broker, String command) {
        return run(Terminals.NONE, command + " --bootstrap-server " + TestBroker.addressOf(broker));
    }

    private static String run(Terminals terminals, String line) {
        return CliTestBase.runAsIs("", terminals, new Interrupts(), line.split(" ", -1))
                .out();
    }
}
