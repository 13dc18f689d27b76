package io.minikafka.it.mirror;

import static io.minikafka.it.BrokerTestBase.createTopic;
import static io.minikafka.it.BrokerTestBase.produceJson;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.BrokerTestBase;
import io.minikafka.it.QueueCalls;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import org.awaitility.core.ThrowingRunnable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Two brokers: a source with three records in the topic {@code orders}, and a target for the mirror {@code move}. */
@Timeout(120)
abstract class MirrorTestBase {
    static final String SMALL = "offsets.topic.num.partitions=1";
    static final String ORDERS = "topic:'orders',partition:0";

    @TempDir
    Path folder;

    Broker source;
    Broker target;
    RawClient there;
    RawClient here;

    @BeforeEach
    void start() throws IOException {
        source = startBroker("source", SMALL, "log.retention.ms=999999999");
        there = connect(source);
        startTarget();
        createTopic(there, "orders", 1, "{'max.message.bytes':'5000','flush.ms':'10'}");
        for (String value : List.of("a", "b", "c")) {
            produceJson(there, "orders", 0, value);
        }
    }

    Broker startBroker(String name, String... settings) throws IOException {
        return TestBroker.start(folder.resolve(name), settings);
    }

    void startTarget() throws IOException {
        target = startBroker("target", SMALL);
        here = connect(target);
    }

    /** Whatever the mirror had only in memory is gone afterwards. */
    void restartTarget(ThrowingRunnable meanwhile) throws Throwable {
        here.close();
        target.close();
        meanwhile.run();
        startTarget();
    }

    static RawClient connect(Broker broker) throws IOException {
        RawClient client = new RawClient(broker.address());
        BrokerTestBase.awaitGroups(client);
        return client;
    }

    @AfterEach
    void stop() throws IOException {
        here.close();
        there.close();
        target.close();
        source.close();
    }

    RawClient.Answer create(String name, Broker from, String more) throws IOException {
        return here.call(
                "createMirror",
                "{name:'" + name + "',source:'127.0.0.1:" + from.address().getPort() + "'" + more + "}");
    }

    JsonNode create() throws IOException {
        return create("move", source, "").result();
    }

    JsonNode alter(String action, String more) throws IOException {
        return here.call("alterMirror", "{name:'move',action:'" + action + "'" + more + "}")
                .result();
    }

    JsonNode mirror() throws IOException {
        return here.call("describeMirrors", "{}").result().at("/mirrors/0");
    }

    void eventually(ThrowingRunnable assertion) {
        await().pollInSameThread().untilAsserted(assertion);
    }

    void awaitMirror(String field, String part) {
        eventually(() ->
                assertThat(mirror().at(field).toString()).as("%s", mirror()).contains(part));
    }

    void awaitOrders() {
        awaitMirror("/topics", "\"name\":\"orders\",\"state\":\"COPYING\",\"partitions\":1,\"lagRecords\":0");
    }

    /** Promotes, waits until the mirror says that it cannot, and calls that off. */
    void assertHoldsUpAPromotion(String reason) throws IOException {
        alter("promote", "");
        awaitMirror("/waitingFor", reason);
        assertThat(mirror().get("state").asText()).isEqualTo("PROMOTING");
        alter("resume", "");
    }

    void promote(String more) throws IOException {
        alter("promote", more);
        awaitMirror("/state", "PROMOTED");
    }

    /** Returns after a round that has begun after this call. */
    void awaitRound() throws IOException {
        long nowMs = System.currentTimeMillis();
        nudge();
        eventually(() -> {
            assertThat(mirror().get("offsetsCopiedMs").asLong())
                    .as("%s", mirror())
                    .isGreaterThan(nowMs);
        });
    }

    static void deleteGroup(RawClient client, String group) throws IOException {
        assertThat(client.call("deleteGroups", "{groups:['" + group + "']}")
                        .result()
                        .toString())
                .doesNotContain("error");
    }

    static void setGroupConfigs(RawClient client, String group, String change) throws IOException {
        assertThat(client.call("alterConfigs", "{groups:[{name:'" + group + "'," + change + "}]}")
                        .result()
                        .findValues("error"))
                .isEmpty();
    }

    /** Creates a queue at the source that will repeat one job here. Returns the message in which the mirror reports that. */
    String finishTheSecondOfTwoJobs() throws IOException {
        setGroupConfigs(there, "mail", "set:{'share.auto.offset.reset':'earliest'}");
        createTopic(there, "jobs", 1);
        produceJson(there, "jobs", 0, "unfinished");
        produceJson(there, "jobs", 0, "finished");
        QueueCalls.accept(there, "mail", QueueCalls.receive(there, "mail", 2).get("finished"));
        return "queue mail may repeat jobs that were finished at the source: up to 1";
    }

    /** Begins a round now. */
    void nudge() throws IOException {
        alter("pause", "");
        alter("resume", "");
    }

    static void commit(RawClient client, String group, long offset) throws IOException {
        String params = "{groupId:'" + group + "',partitions:[{" + ORDERS + ",offset:" + offset
                + ",leaderEpoch:7,metadata:'m'}]}";
        assertThat(client.call("offsetCommit", params).result().toString()).doesNotContain("error");
    }

    JsonNode committed(String group) throws IOException {
        return here.call("offsetFetch", "{groupId:'" + group + "',partitions:[{" + ORDERS + "}]}")
                .result()
                .at("/partitions/0");
    }

    void awaitOffset(String group, long offset) {
        eventually(() -> assertThat(committed(group).path("offset").asLong(-1)).isEqualTo(offset));
    }

    String config(String name) throws IOException {
        return config("topics:['orders']", name);
    }

    String config(String of, String name) throws IOException {
        return here.call("describeConfigs", "{" + of + "}").result().findParents("value").stream()
                .filter(config -> config.path("name").asText().equals(name))
                .map(config -> config.get("value").asText())
                .findAny()
                .orElse("");
    }

    static String error(RawClient.Answer answer) {
        return answer.envelope().path("error").toString();
    }
}
