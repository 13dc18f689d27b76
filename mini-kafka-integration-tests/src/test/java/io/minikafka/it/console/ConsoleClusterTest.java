package io.minikafka.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.broker.TestCluster;
import io.minikafka.broker.disk.FaultyDisk;
import io.minikafka.broker.metadata.BrokerImage;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.TestMethodOrder;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** The console of one broker shows all of its cluster. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("browser")
final class ConsoleClusterTest {
    private static final int PARTITIONS = 6;

    @RegisterExtension
    static final SharedChromium CHROMIUM = new SharedChromium();

    @TempDir
    private static Path folder;

    private final FaultyDisk disk = new FaultyDisk();
    private TestCluster cluster;
    private Browser browser;
    private Rpc rpc;

    @BeforeAll
    void startsClusterAndBrowser() {
        cluster = new TestCluster(folder, 3, Map.of()).withDisk(1, disk);
        cluster.start(1, 2, 3);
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

    private void open(int broker, String page) {
        browser.open("http://127.0.0.1:" + cluster.broker(broker).address().getPort() + "/#/" + page);
    }

    private void createTopic(String name, int replicas) {
        rpc.call(
                "createTopics",
                "{'topics':[{'name':'" + name + "','partitions':" + PARTITIONS + ",'replicationFactor':" + replicas
                        + "}]}");
    }

    @Test
    void anyBrokersConsoleShowsAndWritesRecordsOfAllLeaders() {
        createTopic("spread", 1);
        for (int broker = 1; broker <= 3; broker++) {
            open(broker, "topics/spread");
            for (int partition = 0; partition < 3; partition++) { // one of each leader
                String value = "from " + broker + " to " + partition;
                browser.click("#produce");
                browser.type("dialog [name=value]", value);
                browser.type("dialog [name=partition]", String.valueOf(partition));
                browser.clickText("dialog", "Produce");
                browser.awaitGone("dialog");
            }
            browser.click("#show");
            browser.awaitText("tr[data-record='2:" + (broker - 1) + "']", "from " + broker + " to 2");
            assertThat(browser.all(".records tbody tr")).hasSize(3 * broker);
        }

        browser.click("#follow");
        browser.awaitText("#record-status", "Waiting for records");
        rpc.produce("spread", 0, "[{'value':'live'}]");
        rpc.produce("spread", 1, "[{'value':'live'}]");
        browser.awaitText("tr[data-record='0:3']", "live");
        browser.awaitText("tr[data-record='1:3']", "live");
        browser.assertNoComplaints();
    }

    @Test
    void anyBrokersConsoleShowsAQueueWithTheCountsOfAllLeaders() {
        createTopic("chores", 3);
        rpc.call(
                "alterConfigs",
                "{'groups':[{'name':'helpers','set':{'share.auto.offset.reset':'earliest',"
                        + "'share.record.lock.duration.ms':'3600000'}}]}");
        for (int broker = 1; broker <= 3; broker++) { // each has to know the configs before it serves a worker
            Rpc one = new Rpc(cluster.broker(broker).address());
            browser.await()
                    .until(d -> one.call("describeConfigs", "{'groups':['helpers']}")
                            .findValuesAsText("source")
                            .contains("group"));
        }
        for (int partition = 0; partition < 3; partition++) { // one of each leader
            rpc.produce("chores", partition, "[{'value':'a'}]");
            browser.await()
                    .until(d -> rpc.call("receive", "{'group':'helpers','topics':['chores'],'maxWaitMs':1000}")
                            .findValue("receipt"));
        }

        for (int broker = 1; broker <= 3; broker++) {
            open(broker, "queues");
            browser.clickText("main", "helpers");
            browser.awaitText("#held", "3");
            browser.awaitText("tr[data-key='share.auto.offset.reset']", "earliest");
        }
        browser.assertNoComplaints();
    }

    @Test
    void anyBrokersConsoleAddsAndDeletesSchemas() {
        for (int broker = 1; broker <= 3; broker++) { // the first one creates the topic of the registry
            String subject = "notes-of-" + broker;
            open(broker, "schemas");
            browser.click("#add-schema");
            browser.type("dialog [name=subject]", subject);
            browser.type("dialog [name=schema]", "\"string\"");
            browser.click("#check");
            browser.awaitText("#checked", "It will be version 1");
            browser.clickText("dialog", "Save");
            browser.awaitGone("dialog");

            browser.click("#delete-subject");
            browser.choose("dialog [name=how]", "permanent");
            browser.type("dialog [name=confirm]", subject);
            browser.clickText("dialog", "Delete");
            browser.awaitText("#notices", subject + " is deleted permanently");
        }
        assertThat(rpc.call("listSchemas", "{'deleted':true}").get("versions")).isEmpty();
        browser.assertNoComplaints();
    }

    @Test
    @Order(Integer.MAX_VALUE - 1)
    void healthIsNotGreenWhileAnotherBrokerRefusesRecords() {
        createTopic("full", 1);
        open(2, "overview");
        browser.awaitText("#health", "Ready");
        try {
            disk.leaveRoomFor(0);
            produceToEachPartition("full");

            browser.awaitText("#broker-problems", "Broker 1: partitions refusing appends");
            assertThat(browser.textOf("#health")).isNotEqualTo("Ready");
        } finally {
            disk.makeRoom();
            produceToEachPartition("full");
        }
    }

    private void produceToEachPartition(String topic) {
        for (int partition = 0; partition < PARTITIONS; partition++) {
            rpc.produce(topic, partition, "[{'value':'needle'}]");
        }
    }

    /** The last one, because it stops brokers. */
    @Test
    @Order(Integer.MAX_VALUE)
    void itShowsWhoLeadsWhatAndWhatABrokerThatStoppedLeavesBehind() {
        createTopic("copied", 3);
        createTopic("single", 1);
        Pages.prepare(rpc);
        for (int i = 0; i < 4; i++) { // several brokers coordinate them
            rpc.commit("group-" + i, "copied", 0, 0);
        }
        open(2, "overview");
        browser.awaitText("#brokers tr[data-key='3']", "running");
        browser.awaitText("#brokers", "controller");
        assertThat(browser.all("#brokers tbody tr")).hasSize(3);
        browser.clickText("#brokers", "Broker 3");
        browser.awaitText("main", "broker 3");
        browser.awaitText("nav[aria-label=Brokers] a[aria-current]", "Broker 3");
        open(2, "groups");
        for (int i = 0; i < 4; i++) {
            browser.awaitText("tr[data-key='group-" + i + "']", "copied");
        }
        open(2, "topics/copied/partitions");
        browser.awaitText("tr[data-key='5'] td[data-title='In sync']", "3");

        produceToEachPartition("single");
        rpc.produce("copied", 0, "[{'value':'a'}]");
        cluster.stop(3);
        cluster.awaitState(3, BrokerImage.State.FENCED);

        open(2, "overview");
        browser.awaitText("#brokers tr[data-key='3'] .badge[data-kind=bad]", "not running");
        browser.awaitText("#health", "Outage");
        browser.awaitText("#lacking tr[data-key='copied']", "6 of 6");
        browser.awaitText("#lacking tr[data-key='single']", "2 of 6");
        browser.clickText("#brokers", "Broker 3");
        assertThat(browser.find("#stopped").getText()).isEqualTo("Broker 3 is not running.");
        open(2, "topics/single/partitions");
        browser.awaitText("tbody", "none");
        assertThat(browser.all("#logs tbody tr")).hasSize(PARTITIONS);
        eachPageNamesWhatIsDown();
        browser.assertNoComplaints();
        recordsOfTheOtherPartitionsAreShown();

        cluster.stop(1);
        open(2, "topics");
        browser.awaitText("#outage", "Some groups and queues are missing");
        browser.awaitText("tr[data-key=copied]", "copied");
    }

    private void eachPageNamesWhatIsDown() {
        for (Pages.Page page : Pages.of("copied", "group-0")) {
            open(2, page.address());
            browser.awaitAny(page.shown());
            browser.awaitText("#outage", "cannot be read or written: ");
            browser.awaitText("#outage", "single-");
            browser.awaitText("#outage", "Broker 3 is not running.");
            browser.awaitText("#outage", "min.insync.replicas");
        }
        open(2, "topics");
        browser.awaitText("tr[data-key=single] .badge", "2 offline");
        browser.awaitText("tr[data-key=single] [data-title=Records]", "≥ 4");
    }

    private void recordsOfTheOtherPartitionsAreShown() {
        List<String> offline = new ArrayList<>();
        for (JsonNode each : rpc.call("metadata", "{'topics':['single']}").at("/topics/0/partitions")) {
            if (each.get("leader").asInt() < 0) {
                offline.add("single-" + each.get("partition"));
            }
        }
        for (String query : List.of("", "?search=needle")) {
            open(2, "topics/single" + query);
            browser.awaitText("#record-status", "4 records");
            browser.awaitText("#missing", String.join(", ", offline) + " cannot be read");
            browser.awaitText("#facts", "At least 4 records in 6 partitions, 2 offline");
        }
        browser.click("#count");
        browser.click("dialog [type=submit]");
        browser.awaitText("dialog .error", offline.get(0) + " has no leader now");
        browser.clickText("dialog footer", "Close");
        browser.awaitGone("dialog");
        browser.click("#download");
        browser.choose("dialog [name=which]", "all");
        browser.click("dialog [type=submit]");
        browser.awaitText("dialog .error", String.join(", ", offline) + " cannot be read");
    }
}
