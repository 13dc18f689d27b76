package io.minikafka.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.error.ErrorCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

/** All pages of a busy, secured cluster of three, while a partition moves and a broker is down. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(600)
@Tag("browser")
final class ConsoleOutageTest {
    private static final List<String> CODES = Arrays.stream(ErrorCode.values())
            .map(ErrorCode::name)
            .filter(name -> name.contains("_"))
            .toList();

    @RegisterExtension
    static final SharedChromium CHROMIUM = new SharedChromium();

    @TempDir
    private static Path folder;

    private BusyDeployment brokers;
    private Browser browser;
    private Scene scene;

    @BeforeAll
    void startsClusterAndBrowser() throws IOException {
        brokers = new BusyDeployment( // a busy machine must not cause an outage of its own
                folder, 3, Map.of("broker.session.timeout.ms", "30000", "replica.lag.time.max.ms", "60000"));
        browser = CHROMIUM.openTab();
        scene = new Scene(browser, brokers, "ann-moved", null, "");
        scene.call("createTopics", "{'topics':[{'name':'ann-single','partitions':3,'replicationFactor':1}]}");
        for (int partition = 0; partition < 3; partition++) {
            scene.call(
                    "produce",
                    "{'partitions':[{'topic':'ann-single','partition':" + partition + ",'records':[{'value':'v'}]}]}");
            scene.call(
                    "offsetCommit",
                    "{'groupId':'ann-single','partitions':[{'topic':'ann-single','partition':" + partition
                            + ",'offset':0}]}");
        }
        scene.call("createQueue", "{'groupId':'mailers','topic':'ann-single'}");
        scene.call("registerSchema", "{'subject':'mails-value','schema':'\\'string\\''}");
        brokers.awaitWork();
    }

    @AfterAll
    void stopsThem() throws Exception {
        if (browser != null) {
            browser.close();
        }
        if (brokers != null) {
            brokers.close();
        }
    }

    @Test
    void thePagesSayWhatIsMissingAndTheMoveCanBeCancelled() throws IOException {
        scene.call("createTopics", "{'topics':[{'name':'@','partitions':1,'replicationFactor':1}]}");
        scene.call("reassignPartitions", "{'partitions':[{'topic':'@','partition':0,'replicas':[1]}]}");
        awaitReplicas("[1]");
        logIn("admin");
        brokers.stop();
        scene.see("#outage", "cannot be read or written: ann-single-");
        beginMoveToBroker3();

        visitAll();
        scene.visit("topics").see("tr[data-key=ann-single] [data-title='On disk']", "≥ ");
        scene.visit("groups/ann-single").see("#verdict", "no leader reports the end of ann-single-");
        scene.visit("queues/mailers").see("#ready", "unknown");
        scene.visit("broker?id=9").see("#stopped", "The cluster has no broker 9");

        scene.visit("topics/@/partitions").click("#cancel-moves").click(Scene.SUBMIT);
        scene.see("#notices", "The moves are cancelled");
        awaitReplicas("[1]");
        assertThat(brokers.ask(
                                "reassignPartitions",
                                "{'partitions':[{'topic':'ann-moved','partition':0,'replicas':[]}]}")
                        .toString())
                .contains("ann-moved-0 has no move to cancel");
        browser.awaitAny("#cancel-moves[hidden]");
        beginMoveToBroker3();
        browser.assertNoComplaints();

        browser.driver().manage().deleteAllCookies();
        logIn("ann");
        visitAll();

        brokers.start();
        browser.awaitAny("#outage[hidden]");
        awaitReplicas("[3]");
        scene.visit("topics/ann-single").see("#record-status", "3 records");
    }

    /** The move lasts as long as the broker is down. */
    private void beginMoveToBroker3() {
        scene.visit("topics/@/partitions").see("#placement", "3 (not running)");
        scene.click("#move-partitions").type("replicas", "2");
        browser.click("dialog [name=broker-3]");
        scene.see("#move-warnings", "out of sync until it returns").type("replicas", "1");
        browser.click("dialog [name=broker-1]");
        scene.see("#move-warnings", "the move waits for it").click(Scene.SUBMIT);
        scene.see("#placement tr[data-key='3'] [data-title=Arriving]", "1");
        browser.awaitGone("dialog");
    }

    private void awaitReplicas(String replicas) {
        browser.await()
                .until(d -> scene.call("metadata", "{'topics':['@']}")
                        .findValue("replicas")
                        .toString()
                        .equals(replicas));
    }

    private void logIn(String user) {
        browser.open("http://" + brokers.addressOf(1) + "/#/overview");
        browser.logIn(user, BusyDeployment.PASSWORD);
    }

    /** A user without the permission gets a refusal or an empty list. */
    private void visitAll() {
        boolean isAdmin = browser.textOf("#user").contains("admin");
        for (Pages.Page page : Pages.of("ann-single", "ann-single")) {
            browser.script("document.querySelector('main').replaceChildren()");
            browser.visit("http://" + brokers.addressOf(1) + "/#/" + page.address() + "?again");
            browser.awaitAny(page.shown() + (isAdmin ? "" : ", main .error, main .note:not(:empty)"));
            browser.awaitText("#outage", "Broker 3 is not running.");
            assertThat((String) browser.script("return document.body.innerText"))
                    .as(page.address())
                    .doesNotContain(CODES)
                    .doesNotContain("undefined", "NaN", "[object");
        }
    }
}
