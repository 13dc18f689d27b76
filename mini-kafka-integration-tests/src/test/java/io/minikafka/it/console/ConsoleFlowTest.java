package io.minikafka.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.TestCluster;
import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The map of the flow, the history and the moves of partitions, in the console of a cluster. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(300)
@Tag("browser")
final class ConsoleFlowTest {
    @RegisterExtension
    static final SharedChromium CHROMIUM = new SharedChromium();

    @TempDir
    private static Path folder;

    private TestCluster cluster;
    private Browser browser;
    private Rpc rpc;

    @BeforeAll
    void startsClusterAndBrowser() {
        cluster = TestCluster.start(folder, 3);
        browser = CHROMIUM.openTab();
        rpc = new Rpc(cluster.broker(1).address());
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

    private void open(String page) {
        browser.usualScreen();
        browser.open("http://127.0.0.1:" + cluster.broker(1).address().getPort() + "/#/" + page);
    }

    private void create(List<String> topics, int partitions) {
        rpc.call(
                "createTopics",
                Map.of(
                        "topics",
                        topics.stream()
                                .map(name -> Map.of("name", name, "partitions", partitions, "replicationFactor", 1))
                                .toList()));
        cluster.awaitMetadata();
    }

    private void write(String clientId, String topic, int count) throws IOException {
        try (RawClient client = new RawClient(cluster.broker(1).address())) {
            client.call("apiVersions", "{client:{name:'" + clientId + "'}}").result();
            String records = String.join(",", Collections.nCopies(count, "{value:'v'}"));
            client.call("produce", "{partitions:[{topic:'" + topic + "',partition:0,records:[" + records + "]}]}")
                    .result();
        }
    }

    private void commit(String group, String topic) {
        String offsets =
                "{'groupId':'" + group + "','partitions':[{'topic':'" + topic + "','partition':0,'offset':0}]}";
        browser.await()
                .ignoring(AssertionError.class)
                .until(d -> rpc.call("offsetCommit", offsets).findValue("error") == null);
    }

    @Test
    void theMapPutsTheBusiestTopicsFirstAndSaysWhatItOmits() throws IOException {
        create(IntStream.range(0, 30).mapToObj(i -> "archive-" + i).toList(), 1);
        create(List.of("orders", "payments", "mails"), 1);
        commit("billing", "orders");
        commit("billing", "payments");
        commit("search-index", "orders");
        rpc.call("createQueue", "{'groupId':'mailers','topic':'mails'}");
        rpc.call("describeFlow", "{}");
        write("shop", "orders", 900);
        write("shop", "mails", 20);
        write("<b>till</b>", "payments", 5);
        write("<b>till</b>", "orders", 100);

        open("flow");

        browser.awaitText(".flow-map", "lag 1K");
        browser.awaitText(".flow-map", "lag 20");
        browser.awaitText(".flow-map", "<b>till</b>");
        assertThat(browser.all(".flow-node[data-kind=topic]")).hasSize(20);
        assertThat(browser.textsOf(".flow-node[data-kind=topic] a")).contains("orders", "payments", "mails");
        assertThat(browser.textOf("#flow-note")).containsPattern("Not on the map: \\d+ topics");
        browser.click("#flow-more");
        browser.awaitText("#flow-note", "Rates count records");

        browser.type("#flow-filter", "billing");
        assertThat(browser.textsOf(".flow-node > :first-child"))
                .containsExactlyInAnyOrder("shop", "<b>till</b>", "orders", "payments", "billing");
        assertThat(browser.all(".flow-map path")).hasSize(5);
        browser.assertFitsAPhone();

        open("topics/orders/flow");
        browser.awaitText("#flow-links", "search-index");
        assertThat(browser.textOf("#flow")).doesNotContain("payments");
        browser.clickText("#throughput-history", "24 hours");
        browser.await()
                .until(
                        d -> { // a step of the history may end at any moment
                            rpc.produce("orders", 0, "[{'value':'v'}]");
                            return browser.textOf("#throughput-history .legend").matches("Written [\\d.]*[1-9].*");
                        });
        for (String page : List.of("overview", "groups/billing", "queues/mailers")) {
            open(page);
            browser.await()
                    .until(d -> browser.textOf("#throughput-history .chart:last-child .legend")
                            .matches("Lag \\d.*"));
        }
        browser.assertNoComplaints();
    }

    @Test
    void partitionsMoveAsThePreviewSays() {
        create(List.of("moving"), 3);
        open("topics/moving/partitions");

        browser.click("#move-partitions");
        browser.awaitText("#move-summary", "Nothing would move");
        browser.click("dialog [name=broker-3]");
        browser.type("dialog [name=replicas]", "3");
        browser.awaitText("#move-summary", "allowed: 1 to the number of chosen brokers, which is 2");
        browser.type("dialog [name=replicas]", "2");
        browser.awaitText("#move-summary", "This changes 3 partitions");
        List<String> preview = browser.textsOf("dialog td[data-title='Afterwards on']");
        assertThat(replicas()).allMatch(ids -> ids.length() == 1);
        browser.clickText("dialog", "Move");

        browser.awaitGone("dialog");
        browser.await().until(d -> replicas().equals(preview));
        assertThat(preview).hasSize(3).isSubsetOf("1, 2", "2, 1");
        browser.assertNoComplaints();
    }

    private List<String> replicas() {
        List<String> replicas = new ArrayList<>();
        for (JsonNode partition : rpc.call("metadata", "{'topics':['moving']}").at("/topics/0/partitions")) {
            replicas.add(partition
                    .get("replicas")
                    .toString()
                    .replaceAll("[\\[\\]]", "")
                    .replace(",", ", "));
        }
        return replicas;
    }
}
