package io.minikafka.it.flow;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.broker.clock.TestClock;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.doubles.RawClient;
import io.minikafka.it.TestBroker;
import io.minikafka.it.cli.CliTestBase;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.apache.kafka.clients.producer.KafkaProducer;
import org.apache.kafka.clients.producer.ProducerRecord;
import org.apache.kafka.common.serialization.StringSerializer;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The clock stands between the samples, so each record of the first 5 seconds is a rate of 12 in a minute. */
@Timeout(60)
final class FlowTest {
    private final TestClock clock = TestClock.standing();

    @TempDir
    private Path data;

    private Broker broker;
    private FlowCalls shop;

    @BeforeEach
    void startsWithASampleOfAGroupAndAQueue() throws IOException {
        broker = TestBroker.start(
                FileSystem.local(),
                clock,
                data,
                "offsets.topic.num.partitions=1",
                "authorization=acl",
                "allow.everyone.if.no.acl.found=true");
        shop = new FlowCalls(broker, "shop");
        shop.call("createTopics", "topics:[{name:'orders',partitions:1},{name:'jobs',partitions:1}]");
        shop.call("createQueue", "groupId:'mailers',topic:'jobs',configs:{'errors.deadletterqueue.topic.name':''}");
        shop.write("orders", 0, 1);
        shop.commit("billing", "orders", 1);
        assertThat(shop.call("describeFlow", "").get("missing").toString()).contains("just begun");
        shop.write("orders", 0, 10);
        shop.write("jobs", 0, 3);
        shop.commit("billing", "orders", 5);
    }

    @AfterEach
    void stopsTheBroker() {
        broker.close();
    }

    private void takeSample() {
        clock.advance(Duration.ofSeconds(5));
    }

    private void deny(String operation, String type, String name) throws IOException {
        String acl = "{type:'" + type + "',pattern:'literal',name:'" + name + "',principal:'User:ANONYMOUS',host:'*',";
        shop.call(
                "createAcls",
                "acls:[" + acl + "operation:'all',permission:'allow'}," + acl + "operation:'" + operation
                        + "',permission:'deny'}]");
    }

    @Test
    void clientsOfBothProtocolsGroupsAndQueuesHaveTheirRatesAndLags() throws Exception {
        Map<String, Object> settings =
                Map.of("bootstrap.servers", TestBroker.addressOf(broker), "client.id", "till", "linger.ms", "0");
        try (KafkaProducer<String, String> producer =
                new KafkaProducer<>(settings, new StringSerializer(), new StringSerializer())) {
            producer.send(new ProducerRecord<>("orders", 0, clock.millis(), "k", "v"))
                    .get();
        }
        takeSample();

        assertThat(shop.links("topics", "name", "writtenPerMinute")).containsExactly("jobs 36", "orders 132");
        assertThat(shop.links("writers", "topic", "kind", "name", "perMinute"))
                .containsExactly("jobs client shop 36", "orders client shop 120", "orders client till 12");
        assertThat(shop.links("readers", "topic", "kind", "name", "perMinute", "lag", "verdict"))
                .containsExactly("jobs queue mailers 0 3 idle", "orders group billing 48 7 keeping_up");
        assertThat(shop.call("describeFlow", "").get("missing")).isEmpty();
    }

    @Test
    void aNewDefaultWarnsOfTopicsThatTheCallerCannotSee() throws IOException {
        String change = "brokers:[{set:{'log.retention.ms':'3600000'}}]";
        assertThat(shop.call("checkLoss", change).get("losses").findValuesAsText("name"))
                .containsExactly("jobs", "orders");

        deny("describe", "topic", "orders");
        assertThat(shop.call("checkLoss", change).get("losses").toString())
                .contains("jobs", "topics that you may not describe")
                .doesNotContain("orders");

        assertThat(shop.call("checkLoss", change.replace("3600000", "-1")).get("losses"))
                .isEmpty();

        deny("alter_configs", "cluster", "kafka-cluster");
        assertThat(shop.call("metadata", "").has("hasHiddenTopics")).isFalse();
    }

    @Test
    void aBrowserIsNotNamedByItsWholeUserAgent() throws IOException {
        new FlowCalls(broker, "Mozilla/5.0 (X11; Linux x86_64) AppleWebKit/537.36 (KHTML, like Gecko)")
                .write("jobs", 0, 1);
        new FlowCalls(broker, "Mozilla/5.0 (X11; Linux x86_64; rv:140.0) Gecko/20100101 Firefox/140.0")
                .write("jobs", 0, 1);
        takeSample();

        assertThat(shop.links("writers", "topic", "name", "perMinute"))
                .containsExactlyInAnyOrder("jobs browser 24", "jobs shop 36", "orders shop 120");
    }

    @Test
    void theCommandPrintsTheSameAndEscapesNames() throws IOException {
        new FlowCalls(broker, "a\\u202eb").write("orders", 0, 1);
        takeSample();

        String address = TestBroker.addressOf(broker);
        assertThat(CliTestBase.ok(CliTestBase.run("flow", "orders", "--bootstrap-server", address))
                        .out())
                .isEqualTo("""
                        TOPIC, WRITERS AND READERS         RECORDS/MIN  LAG  VERDICT
                        orders                                     132
                          <- client a\\u202eb at 127.0.0.1           12
                          <- client shop at 127.0.0.1              120
                          -> group billing                          48    7  keeping up
                        """);
        CliTestBase.assertFails(
                CliTestBase.run("flow", "ordrs", "--bootstrap-server", address), 4, "flow: there is no topic ordrs");
    }

    @Test
    void theClusterATopicAndAGroupHaveTheirThroughput() throws IOException {
        takeSample();

        assertThat(lastPoint("")).isEqualTo("156 0 9");
        assertThat(lastPoint("topic:'orders',hours:24")).isEqualTo("120 0 6");
        assertThat(lastPoint("groupId:'billing'")).isEqualTo("120 48 6");
        assertThat(lastPoint("groupId:'mailers'")).isEqualTo("36 0 3");
        try (RawClient client = new RawClient(broker.address())) {
            assertThat(client.call("describeThroughput", "{hours:25}").message())
                    .contains("hours", "25", "24");
            assertThat(client.call("describeThroughput", "{topic:'orders',groupId:'billing'}")
                            .message())
                    .contains("allowed: one of them");
        }
    }

    private String lastPoint(String fields) throws IOException {
        JsonNode point = shop.call("describeThroughput", fields).at("/points/0");
        return point.get("writtenPerMinute") + " " + point.get("readPerMinute") + " " + point.get("lag");
    }

    @Test
    void aUserSeesOnlyWhatTheyMayDescribe() throws IOException {
        takeSample();
        deny("describe", "topic", "jobs");
        deny("describe", "group", "billing");
        deny("read", "topic", "orders");
        assertThat(shop.links("writers", "topic", "name")).containsExactly("orders shop");

        deny("describe", "cluster", "kafka-cluster");

        assertThat(shop.call("describeFlow", "").toString())
                .doesNotContain("jobs", "mailers", "billing", "shop", "127.0.0.1");
        assertThat(shop.links("writers", "topic", "kind", "perMinute")).containsExactly("orders other 120");
        assertThat(lastPoint("topic:'orders'")).isEqualTo("120 0 null");
        assertThat(shop.call("describeThroughput", "groupId:'mailers'").get("points"))
                .isEmpty();

        assertThat(shop.call("deleteGroups", "groups:['mailers']").toString()).doesNotContain("error");
        takeSample();

        assertThat(shop.call("describeThroughput", "groupId:'mailers'").get("points"))
                .isEmpty();
    }
}
