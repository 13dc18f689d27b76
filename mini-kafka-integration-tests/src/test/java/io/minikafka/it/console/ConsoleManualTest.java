package io.minikafka.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.broker.clock.TestClock;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.openqa.selenium.By;
import org.openqa.selenium.Keys;
import org.openqa.selenium.StaleElementReferenceException;

/** Follows the manual's procedures as a reader does: in their order, and with the controls that have the names in the text. */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Timeout(300)
@Tag("browser")
final class ConsoleManualTest {
    private static final String SUBMIT = "dialog [type=submit]";

    @RegisterExtension
    static final SharedChromium CHROMIUM = new SharedChromium();

    @TempDir
    private static Path folder;

    private final TestClock clock = TestClock.ticking();
    private Broker broker;
    private Browser browser;
    private Rpc rpc;
    private String unread; // of the section that the test follows

    @BeforeAll
    void startsBrokerAndBrowser() throws IOException {
        broker = TestBroker.start(FileSystem.local(), clock, folder.resolve("data"));
        rpc = new Rpc(broker.address());
        browser = CHROMIUM.openTab();
        rpc.createWith("sales", List.of(sale("ann", "DE", 250), sale("bob", "DE", 40), sale("eve", "FR", 120)));
    }

    @AfterEach
    void nothingHasFailed() {
        browser.assertNoComplaints();
    }

    @AfterAll
    void stopsThem() {
        if (browser != null) {
            browser.close();
        }
        if (broker != null) {
            broker.close();
        }
    }

    @Test
    void skipARecord() throws IOException {
        rpc.createTopic("orders", 2);
        rpc.produce("orders", 0, "[{'value':'harmless'},{'value':'poison'},{'value':'later'}]");
        List<Rpc.Member> members = rpc.settle("billing", "orders", "one", "two");
        int first = members.get(0).owned().contains("\"partition\":0") ? 0 : 1;
        Rpc.Member stuck = members.get(first);
        Rpc.Member other = members.get(1 - first);
        rpc.commit(stuck, "orders", 0, 1);
        browser.await().until(d -> {
            clock.moveWallClock(Duration.ofSeconds(5));
            return verdict("billing").equals("not_moving");
        });

        follow("console.md", "Find out why a group is behind", "overview");
        select("#nav", "Groups");
        browser.clickText("main", "billing");
        browser.awaitText("#verdict", "not moving");

        follow("guides/consumer-lag.md", "Skip a record", "groups/billing");
        read("1. Find the record");
        browser.clickText("#verdict", "record at offset 1");
        browser.awaitText("#records tr[aria-current] + .details", "poison");
        browser.driver().navigate().back();

        read("2. Stop the consumers"); // one after the other, so that the second one gets the partition
        rpc.heartbeat("billing", stuck.id(), -1, "orders", "[]");
        rpc.heartbeat("billing", other.id(), other.epoch(), "orders", other.owned());
        verdict("billing");
        clock.moveWallClock(Duration.ofSeconds(5));
        rpc.heartbeat("billing", other.id(), -1, "orders", "[]");
        for (int i = 0; i < 12; i++) {
            clock.moveWallClock(Duration.ofSeconds(10));
            assertThat(verdict("billing")).isIn("not_moving", "stalled");
        }
        browser.awaitText("main .figures", "nobody is there");

        read("3. ");
        select("#verdict", "Skip this record");
        browser.awaitText("dialog", "will never process the record at offset 1 of orders-0");
        browser.click("#apply-reset");
        browser.awaitGone("dialog");
        assertThat(rpc.committed("billing", "orders", 0)).isEqualTo(2);
        browser.awaitText("#verdict", "idle");
    }

    @Test
    void findARecord() throws IOException {
        follow("console.md", "Find a record", "overview");
        select("#nav", "Topics");
        browser.clickText("main", "sales");
        browser.awaitText("#record-status", "3 records");

        browser.choose("[name=from]", "time");
        enter("Time", "2026-01-31 12:00");
        enter("Search", "\"DE\"");
        browser.awaitText("#record-status", "2 found");
        enter("Where", "value.total > 100");
        browser.awaitText("#record-status", "1 found");
        enter("Columns", "value.customer.name, key.id");
        browser.awaitText(".records thead", "customer.name");

        read("The URL includes these choices");
        browser.open(browser.driver().getCurrentUrl());
        browser.awaitText("#record-status", "1 found");
        browser.awaitText(".records thead", "customer.name");
        assertThat(browser.textsOf(".records tbody td")).contains("ann");
    }

    @Test
    void countAndDownloadRecords() throws IOException {
        follow("console.md", "Count records", "topics/sales?where=value.total>100");
        browser.awaitText("#record-status", "2 found");
        select("#records", "Count");
        enter("By", "value.country");
        browser.awaitText("#counts", "2 records with 2 values");

        follow("console.md", "Download records", "topics/sales?where=value.total>100");
        browser.awaitText("#record-status", "2 found");
        select("#records", "Download");
        assertThat(browser.textOf("dialog [name=kind]")).contains(read("JSON Lines, the exact bytes"));
        assertThat(browser.download(SUBMIT, folder)).contains("ann", "eve").doesNotContain("bob");
    }

    @Test
    void writeRecords() throws IOException {
        rpc.createTopic("notes", 1);
        rpc.createTopic("copies", 1);
        follow("console.md", "Write and delete records", "topics/notes");
        select("main", "Produce a record");
        browser.type("dialog [name=value]", "hello");
        submit();

        for (String action : List.of("Send again", "Send to…")) {
            open("topics/notes");
            browser.click("tr[data-record='0:0'] button.expand");
            select("tr.details", action);
            browser.type("dialog [name=topic]", action.equals("Send again") ? "notes" : "copies");
            submit();
        }

        assertThat(List.of(rpc.record("notes", 1), rpc.record("copies", 0))).containsOnly(rpc.record("notes", 0));
    }

    @Test
    void seeHowTheDataFlows() throws IOException {
        follow("console.md", "See how the data flows", "overview");
        select("#nav", "Flow");
        browser.awaitText(".flow-map", "sales");
        browser.awaitText("#flow-note", "written, committed by a group, or finished by a queue's workers");
        browser.awaitText("#flow-note", read("30 to 60 seconds"));

        open("topics/sales/flow");
        browser.awaitText("#throughput-history", read("Fetched"));
        open("overview");
        browser.awaitText("section[aria-label=Records]", "committed by groups");
    }

    @Test
    void retryFailedJobs() throws IOException {
        rpc.call(
                "createQueue",
                "{'groupId':'mailers','topic':'mails','partitions':1,'configs':{'errors.deadletterqueue.topic.name':'dead'}}");
        for (int i = 0; i < 4; i++) {
            writeDeadLetter();
        }
        follow("console.md", "Retry failed jobs", "queues/mailers");
        browser.awaitText("#dead", "4");

        select("tr[data-key='0:0']", "Retry");
        submit();
        browser.awaitText("tr[data-key='0:0'] .badge", "retried");
        assertThat(browser.textOf("#dead-letters")).doesNotContain("settled");

        browser.awaitText("#dead", "3");
        select("#dead-letters header", "Redrive");
        submit();
        browser.awaitText("#ready", "4");

        writeDeadLetter();
        select("tr[data-key='0:4']", "Discard");
        submit();
        browser.awaitText("tr[data-key='0:4'] .badge", "discarded");

        select("main .heading", "Purge");
        browser.awaitText("#dropped", "4 jobs");
        browser.type("dialog [name=confirm]", "mailers");
        submit();
        browser.awaitText("#ready", "0");
    }

    private void writeDeadLetter() {
        rpc.produce(
                "dead",
                0,
                "[{'value':'job','headers':[{'key':'__dlq.errors.group','value':'mailers'},"
                        + "{'key':'__dlq.errors.topic','value':'mails'},{'key':'__dlq.errors.partition','value':'0'}]}]");
    }

    private static String sale(String name, String country, int total) {
        return "{\"customer\":{\"name\":\"" + name + "\"},\"country\":\"" + country + "\",\"total\":" + total + "}";
    }

    private String verdict(String group) {
        return rpc.call("describeGroups", "{'groups':['" + group + "']}")
                .at("/groups/0/verdict/code")
                .asText();
    }

    /** Begins a section of the manual, on this page of the console. */
    private void follow(String file, String heading, String page) throws IOException {
        unread = Files.readString(Path.of("..", "docs", file));
        read("# " + heading);
        unread = unread.split("\n#", 2)[0].replaceAll("\\s+", " ");
        open(page);
    }

    private void open(String page) {
        browser.open("http://" + TestBroker.addressOf(broker) + "/#/" + page);
    }

    /** Reads on to these words, and returns them. */
    private String read(String words) {
        assertThat(unread).as("the rest of the section").contains(words);
        unread = unread.substring(unread.indexOf(words) + words.length());
        return words;
    }

    private void select(String css, String name) {
        read("**" + name + "**");
        browser.await()
                .ignoring(StaleElementReferenceException.class)
                .withMessage(name)
                .until(d -> browser.all(css + " :is(button, a)").stream()
                        .filter(each -> each.getText().equals(name))
                        .findFirst()
                        .orElse(null))
                .sendKeys(Keys.ENTER); // a click could miss while the page fills
    }

    private void enter(String name, String text) {
        read("**" + name + "**");
        browser.await()
                .until(d -> d.findElement(By.xpath("//label[span[1]='" + name + "']//input")))
                .sendKeys(text, Keys.ENTER);
    }

    private void submit() {
        browser.press(SUBMIT);
        browser.awaitGone("dialog");
    }
}
