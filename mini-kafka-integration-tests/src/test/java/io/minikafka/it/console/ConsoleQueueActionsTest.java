package io.minikafka.it.console;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.TestCluster;
import io.minikafka.cli.Program;
import io.minikafka.cli.demo.JavaProgram;
import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.cli.terminal.Output;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.cli.terminal.Terminals;
import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.Keys;

/** What the console does with queues. It is that of a broker which does not coordinate them. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("browser")
final class ConsoleQueueActionsTest {
    @RegisterExtension
    static final SharedChromium CHROMIUM = new SharedChromium();

    @TempDir
    private static Path folder;

    private TestCluster cluster;
    private Browser browser;
    private Rpc coordinator;
    private Rpc rpc;
    private String address;

    @BeforeAll
    void startsClusterAndBrowser() {
        cluster = new TestCluster(
                folder,
                3,
                Map.of(
                        "offsets.topic.num.partitions",
                        "1",
                        "auto.leader.rebalance.enable",
                        "false")); // the coordinator stays
        cluster.start(1, 2, 3);
        browser = CHROMIUM.openTab();
        int id = new Rpc(cluster.broker(1).address())
                .call("findCoordinator", "{'keyType':'group','key':'any'}")
                .get("brokerId")
                .asInt();
        coordinator = new Rpc(cluster.broker(id).address());
        rpc = new Rpc(cluster.broker(id % 3 + 1).address());
        address = "127.0.0.1:" + cluster.broker(id % 3 + 1).address().getPort();
    }

    @AfterAll
    void stopsThem() {
        if (browser != null) {
            browser.close();
        }
        if (cluster != null) {
            cluster.close();
        }
    }

    @Test
    void aQueueIsCreatedAsOnTheCommandLine() {
        rpc.createTopic("cli-kept", 2);
        rpc.createTopic("web-kept", 2);
        open("queues");

        fillIn("name", "web-a", "topic", "web-jobs", "backoff", "5");
        submitAndExpect("Backoff has \"5\"; allowed: times such as");
        type("backoff", "1s, 10s,1m", "dead-letters", "web-jobs");
        submitAndExpect("its dead letters need another topic");
        rpc.commit("readers", "web-kept", 0, 0);
        type("name", "readers", "dead-letters", "");
        submitAndExpect("readers is a consumer group");
        type("name", "web-a", "lock", "9d");
        submitAndExpect("share.record.lock.duration.ms");
        type("lock", "5m", "deliveries", "4", "partitions", "3", "replicas", "2");
        browser.choose("dialog [name=ordering]", "key");
        browser.clickText("dialog", "curl");
        browser.awaitText("dialog + dialog", "{\"groupId\":\"web-a\",\"topic\":\"web-jobs\",\"partitions\":3,");
        browser.click("dialog + dialog .close");
        browser.awaitGone("dialog + dialog");
        assertThat(rpc.call("metadata", "{}").findValuesAsText("name")).doesNotContain("web-jobs");
        create("web-a");
        createOnCommandLine("cli-a cli-jobs --backoff 1s,10s,1m --lock 5m --deliveries 4 -p 3 -r 2 --ordering key");
        assertSame("a", "jobs");

        fillIn("name", "web-b", "topic", "web-jobs");
        browser.awaitText("dialog .hint", "This topic exists");
        create("web-b");
        createOnCommandLine("cli-b cli-jobs");
        assertSame("b", "jobs");

        fillIn("name", "web-c", "topic", "web-kept");
        browser.click("dialog [name=drops]");
        create("web-c");
        createOnCommandLine("cli-c cli-kept --dead-letters none");
        assertSame("c", "kept");

        fillIn("name", "web-c", "topic", "web-kept", "deliveries", "3");
        create("web-c");
        createOnCommandLine("cli-c cli-kept --deliveries 3");
        assertSame("c", "kept");

        browser.visit(address("queues"));
        browser.clickText("tr[data-key=web-a]", "web-jobs");
        browser.awaitText("h1", "web-jobs");
        browser.assertNoComplaints();
    }

    @Test
    void aQueueShowsItsLastMinutesTakesAJobAndIsPurgedWhileAWorkerRuns() {
        createOnCommandLine("mailers mails -p 3");
        createOnCommandLine("auditors mails");
        awaitHistory("'lag':0,'added':0,'finished':0");
        for (int partition = 0; partition < 3; partition++) { // one of each leader
            produceMails(partition, "[" + "{'value':'a'},".repeat(19) + "{'value':'b'}]");
        }
        awaitHistory("'lag':60");
        JsonNode receipt = browser.await()
                .until(d -> rpc.call("receive", "{'group':'mailers','topics':['mails']}")
                        .findValue("receipt"));
        rpc.call("acknowledge", "{'group':'mailers','accept':[" + receipt + "]}");
        awaitHistory("'lag':59,'added':0,'finished':1");

        open("queues/mailers");
        browser.awaitText("#length .legend", "unfinished jobs 59");
        browser.await()
                .withMessage("a line for the jobs that were added before the page was open")
                .until(d -> isHighInChart());

        browser.click("#send-job");
        type("value", "remind ann", "partition", "0", "delay", "2");
        submitAndExpect("Delay has \"2\"");
        type("delay", "2h");
        browser.clickText("dialog", "Send");
        browser.awaitGone("dialog");
        assertThat(rpc.record("mails", 20).toString())
                .contains("remind ann", "{\"key\":\"x-delay\",\"value\":\"7200000\"}");
        browser.awaitText("#length .legend", "unfinished jobs 60");

        rpc.call("alterConfigs", "{'groups':[{'name':'mailers','set':{'share.session.timeout.ms':'1800000'}}]}");
        rpc.call(
                "shareGroupHeartbeat",
                "{'groupId':'mailers','memberId':'m','memberEpoch':0,'subscribedTopics':['mails']}");
        browser.awaitText("#queue-state", "stable");
        browser.click("#purge-queue");
        browser.awaitText("dialog", "This drops 60 jobs (");
        produceMails(1, "[{'value':'late'}]");
        browser.awaitText("#length .legend", "unfinished jobs 61");
        browser.type("dialog [name=confirm]", "mailers" + Keys.ENTER);

        browser.awaitText("#length .legend", "unfinished jobs 1");
        assertThat(rpc.call("describeQueues", "{'groups':['auditors']}").findValuesAsText("lag"))
                .containsExactly("21", "21", "20");
        browser.awaitGone("dialog");
        browser.screen(360, 740);
        browser.await()
                .ignoring(AssertionError.class)
                .until(
                        d -> { // the charts shrink a moment later
                            browser.assertFitsAPhone();
                            return true;
                        });
        browser.usualScreen();
        browser.assertNoComplaints();
    }

    /** Whether the upper half of the chart of the rates has a coloured line. Its grid and its numbers are grey. */
    private boolean isHighInChart() {
        return (Boolean) browser.script("""
                const canvas = document.querySelector('#rates canvas');
                const copy = new OffscreenCanvas(canvas.width, canvas.height >> 1).getContext('2d');
                copy.drawImage(canvas, 0, 0);
                const { data } = copy.getImageData(0, 0, canvas.width, canvas.height >> 1);
                return data.some((red, i) => i % 4 === 0 && data[i + 3] > 200 && data[i + 1] - red > 80);
                """);
    }

    /** Repeats the write while the leader does not know the new partition yet, which stores nothing. */
    private void produceMails(int partition, String records) {
        String params = "{'partitions':[{'topic':'mails','partition':" + partition + ",'records':" + records + "}]}";
        browser.await().until(d -> {
            JsonNode error = rpc.call("produce", params).at("/partitions/0/error");
            assertThat(error.path("code").asInt()).as(error.toString()).isIn(0, 3, 5, 6);
            return error.path("code").asInt() == 0;
        });
    }

    private void awaitHistory(String counts) {
        String queue = ("'groupId':'mailers'," + counts).replace('\'', '"');
        browser.await()
                .withMessage(() -> queue + " in " + coordinator.call("describeHistory", "{}"))
                .until(d -> coordinator.call("describeHistory", "{}").toString().contains(queue));
    }

    private String address(String page) {
        return "http://" + address + "/#/" + page;
    }

    private void open(String page) {
        browser.open(address(page));
    }

    private void fillIn(String... namesAndTexts) {
        browser.visit(address("queues"));
        browser.click("#create-queue");
        type(namesAndTexts);
    }

    private void type(String... namesAndTexts) {
        for (int i = 0; i < namesAndTexts.length; i += 2) {
            browser.type("dialog [name=" + namesAndTexts[i] + "]", namesAndTexts[i + 1]);
        }
    }

    private void submitAndExpect(String error) {
        browser.click("dialog [type=submit]");
        browser.awaitText("dialog .error", error);
    }

    private void create(String queue) {
        browser.click("dialog [type=submit]");
        browser.awaitText("h1", queue);
        browser.awaitGone("dialog");
    }

    private void createOnCommandLine(String words) {
        ByteArrayOutputStream printed = new ByteArrayOutputStream();
        Interrupts interrupts = new Interrupts();
        Streams streams = new Streams(
                InputStream.nullInputStream(),
                new Output(printed, false),
                new PrintStream(printed, true, UTF_8),
                Terminals.NONE,
                interrupts);
        int status = new Program(streams, new JavaProgram(Path.of("java"), "mini-kafka-cli.jar"))
                .run(("queues create " + words + " --bootstrap-server " + address).split(" ", -1));
        interrupts.ended(status);
        assertThat(status).as(printed.toString(UTF_8)).isZero();
    }

    /** The command line may have asked another broker, so this one may know its changes a moment later. */
    private void assertSame(String queue, String topic) {
        await().atMost(Duration.ofSeconds(30))
                .untilAsserted(() -> assertThat(state("web-", queue, topic)).isEqualTo(state("cli-", queue, topic)));
    }

    /** All that there is of a queue, its topic and its dead-letter topic, without the prefix of their names. */
    private List<String> state(String prefix, String queue, String topic) {
        String groups = "'groups':['" + prefix + queue + "']";
        String topics = "'topics':['" + prefix + topic + "','dlq." + prefix + topic + "']";
        List<String> state = new ArrayList<>();
        JsonNode configs = rpc.call("describeConfigs", "{" + groups + "," + topics + "}");
        configs.findParents("source")
                .forEach(one -> state.add(one.get("name") + "=" + one.get("value") + one.get("source")));
        rpc.call("metadata", "{" + topics + "}")
                .get("topics")
                .forEach(one ->
                        state.add(one.path("partitions").size() + " partitions of " + one.get("replicationFactor")));
        state.add(rpc.call("describeQueues", "{" + groups + "}").toString());
        return state.stream().map(line -> line.replace(prefix, "")).toList();
    }
}
