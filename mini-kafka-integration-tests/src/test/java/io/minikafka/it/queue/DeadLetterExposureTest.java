package io.minikafka.it.queue;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.Broker;
import io.minikafka.broker.clock.BrokerClock;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Base64;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A user who names a dead-letter topic gets no record through it of a topic that the group begins to read later. */
final class DeadLetterExposureTest {
    private static final String PASSWORD = "correct horse battery";
    private static final String NAMING =
            "{groups:[{name:'mailers',set:{'errors.deadletterqueue.topic.name':'dead','share.auto.offset.reset':'earliest'}}]}";

    @TempDir
    private Path folder;

    private Broker broker;

    @BeforeEach
    void startWithAUserWhoOwnsTheDeadLetterTopic() throws IOException {
        start(folder);
        call(
                "admin",
                "createTopics",
                "{topics:[{name:'dead',configs:{'errors.deadletterqueue.group.enable':'true'}}]}");
        createAnn();
    }

    private void createAnn() throws IOException {
        call("admin", "createUser", "{name:'ann',password:'" + PASSWORD + "'}");
        allowAnn("GROUP", "mailers", "ALTER_CONFIGS");
        allowAnn("TOPIC", "dead", "ALL");
    }

    @AfterEach
    void stop() {
        broker.close();
    }

    @Test
    void theDeadRecordsWaitUntilTheUserMayReadTheirTopic() throws IOException {
        call("ann", "alterConfigs", NAMING);
        stop();
        start(folder);

        rejectASecret();

        assertThat(awaitRefusal()).contains("dead who may not read topic secrets");
        assertThat(deadLetters()).isEmpty();
        allowAnn("TOPIC", "secrets", "READ");
        awaitTheDeadLetter();
    }

    @Test
    void theUserIsStillCheckedAfterAMoveWithAMirror(@TempDir Path destination) throws IOException {
        call("ann", "alterConfigs", NAMING);
        try (Broker source = broker) {
            start(destination);
            createAnn();
            call("admin", "createMirror", """
                    {name:'move',source:'%s',sourceConfig:{'security.protocol':'SASL_PLAINTEXT','sasl.mechanism':'SCRAM-SHA-256',
                    'sasl.jaas.config':'org.apache.kafka.common.security.scram.ScramLoginModule required username="admin" password="%s";'}}
                    """.formatted(TestBroker.addressOf(source), PASSWORD));
            call("admin", "alterMirror", "{name:'move',action:'promote'}");
            await().atMost(Duration.ofSeconds(40))
                    .untilAsserted(() -> assertThat(
                                    call("admin", "describeMirrors", "{}").toString())
                            .contains("PROMOTED"));
        }

        rejectASecret();

        assertThat(awaitRefusal()).contains("dead who may not read topic secrets");
        assertThat(deadLetters()).isEmpty();
        allowAnn("TOPIC", "secrets", "READ");
        awaitTheDeadLetter();
    }

    @Test
    void anAdministratorWhoNamesTheTopicAgainLetsThemThrough() throws IOException {
        call("ann", "alterConfigs", NAMING);
        call("admin", "alterConfigs", "{groups:[{name:'mailers',set:{'share.ordering':'key'}}]}");
        rejectASecret();
        awaitRefusal();

        call("admin", "alterConfigs", NAMING);

        awaitTheDeadLetter();
    }

    @Test
    void aTopicThatTheBrokerChoosesShowsNobodyMoreThanItsSource() throws IOException {
        allowAnn("TOPIC", "dlq.secrets", "READ");
        String fetch = "{maxWaitMs:0,format:'json',partitions:[{topic:'dlq.secrets',partition:0,offset:0}]}";

        rejectASecret();

        assertThat(awaitRefusal()).contains("dlq.secrets who may not read topic secrets");
        assertThat(reply("ann", "fetch", fetch).toString()).contains("without READ on secrets");
        allowAnn("TOPIC", "secrets", "READ");
        await().atMost(Duration.ofSeconds(40))
                .until(() -> call("ann", "fetch", fetch).toString().contains("salary"));
    }

    @Test
    void theChoiceOfAnAdministratorIsObeyed() throws IOException {
        call("admin", "alterConfigs", NAMING);

        rejectASecret();

        awaitTheDeadLetter();
    }

    @Test
    void theUserIsNoConfigAndGoesWithTheTopicsName() throws IOException {
        call("ann", "alterConfigs", NAMING);
        assertThat(call("ann", "describeConfigs", "{groups:['mailers']}").toString())
                .doesNotContain("User:ann");
        assertThat(reply(
                                "ann",
                                "alterConfigs",
                                "{groups:[{name:'mailers',set:{'errors.deadletterqueue.user':'h User:admin'}}]}")
                        .toString())
                .contains("INVALID_CONFIG");

        call(
                "ann",
                "alterConfigs",
                "{groups:[{name:'mailers',unset:['errors.deadletterqueue.topic.name','share.auto.offset.reset']}]}");

        assertThat(folder.resolve("topics.json")).content().doesNotContain("groupConfigs");
    }

    private void rejectASecret() throws IOException {
        call("admin", "createTopics", "{topics:[{name:'secrets',partitions:1}]}");
        call("admin", "produce", "{partitions:[{topic:'secrets',partition:0,records:[{value:'salary'}]}]}");
        JsonNode received = await().atMost(Duration.ofSeconds(40))
                .until(
                        () -> reply("admin", "receive", "{group:'mailers',topics:['secrets'],maxWaitMs:1000}")
                                .at("/result/records"),
                        records -> !records.isEmpty());
        call("admin", "acknowledge", "{group:'mailers',reject:[" + received.at("/0/receipt") + "]}");
    }

    private String awaitRefusal() {
        return await().atMost(Duration.ofSeconds(40))
                .until(
                        () -> call("admin", "describeQueues", "{groups:['mailers']}")
                                .findPath("deadLetterError"),
                        JsonNode::isTextual)
                .asText();
    }

    private void awaitTheDeadLetter() {
        await().atMost(Duration.ofSeconds(40)).until(() -> deadLetters().contains("salary"));
    }

    private String deadLetters() throws IOException {
        JsonNode fetched =
                call("ann", "fetch", "{maxWaitMs:0,format:'json',partitions:[{topic:'dead',partition:0,offset:0}]}");
        return String.join(",", fetched.findValuesAsText("value"));
    }

    private void allowAnn(String type, String name, String operation) throws IOException {
        call(
                "admin",
                "createAcls",
                "{acls:[{type:'%s',name:'%s',principal:'User:ann',operation:'%s'}]}".formatted(type, name, operation));
    }

    private void start(Path data) throws IOException {
        broker = TestBroker.start(
                FileSystem.local(),
                BrokerClock.system(),
                data,
                "authentication=required",
                "authorization=acl",
                "admin.password=" + PASSWORD);
    }

    private JsonNode call(String user, String method, String params) throws IOException {
        JsonNode reply = reply(user, method, params);
        assertThat(reply.findValues("error")).as(reply.toString()).isEmpty();
        return reply.get("result");
    }

    private JsonNode reply(String user, String method, String params) throws IOException {
        String login = Base64.getEncoder().encodeToString((user + ":" + PASSWORD).getBytes(StandardCharsets.UTF_8));
        String body = "{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"" + method + "\",\"params\":"
                + RawClient.JSON.readTree(params) + "}";
        try (RawHttp http = new RawHttp(broker.address())) {
            http.send(http.posted("/rpc", "application/json", body)
                    .replaceFirst("\r\n", "\r\nAuthorization: Basic " + login + "\r\n"));
            return http.read().json();
        }
    }
}
