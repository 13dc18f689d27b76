package io.minikafka.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the console shows of the backup. */
@Tag("browser")
final class ConsoleBucketTest extends ConsoleTestBase {
    /** Its page would go on polling, and the next test would see the errors. */
    @AfterEach
    void leaveTheStoppedBroker() {
        open("topics");
    }

    @Test
    void theTileIsGreenUntilThereIsAFault(@TempDir Path own) throws IOException {
        try (Broker broker = start(own)) {
            Rpc there = new Rpc(broker.address());
            there.createWith("orders", List.of("a", "b"));
            long bytes = savedBytes(there);

            open(broker, "topics/orders");
            browser.awaitText("#in-bucket", bytes + " B in the bucket");
            open(broker, "overview");
            browser.awaitText("[data-state=good] #backup", "Fresh");
            assertThat(browser.textOf("#backup + small"))
                    .contains("saved up to", bytes + " B in the bucket", "not yet verified");
            browser.assertNoComplaints();
        }
        browser.awaitText("[data-state=away] #backup", "No answer");
        Files.move(own.resolve("data/orders-0"), own.resolve("orders-0"));

        try (Broker broker = start(own)) {
            open(broker, "overview");

            browser.awaitText("[data-state=bad] #backup", "Failing");
            browser.awaitText("#backup-problems", "restore --partition orders-0");
            browser.awaitText("#health + small", "backup in trouble");
            browser.screen(375, 740);
            browser.assertFitsAPhone();
        }
    }

    @Test
    void theTileShowsTheTimeAndTheResultOfTheLastVerification(@TempDir Path own) throws IOException {
        try (Broker broker = TestBroker.start(
                own.resolve("data"),
                "bucket.url=" + own.resolve("bucket").toUri(),
                "bucket.interval.ms=200",
                "bucket.verify.interval.ms=1000",
                "log.retention.check.interval.ms=20")) {
            Rpc there = new Rpc(broker.address());
            there.call(
                    "createTopics",
                    "{'topics':[{'name':'clicks','partitions':1,'configs':"
                            + "{'remote.storage.enable':'true','local.retention.ms':'1'}}]}");
            there.produce("clicks", 0, "[{'value':'a'}]");
            open(broker, "overview");
            browser.awaitText("[data-state=good] #backup + small", "no damage");
            assertThat(browser.textOf("#backup + small")).containsPattern("verified [\\d :-]{8,}: no damage");
            browser.await()
                    .until(driver ->
                            there.call("describeLogDirs", "{'topics':['clicks']}").findValues("sizeBytes").stream()
                                    .allMatch(size -> size.asLong() == 0));

            try (Stream<Path> files = Files.walk(own.resolve("bucket/segments"))) {
                Files.write(files.filter(Files::isRegularFile).findFirst().orElseThrow(), new byte[0]);
            }

            browser.awaitText("[data-state=bad] #backup + small", ": 1 damaged");
            browser.awaitText("#backup-problems", "offsets 0 to 0 of clicks-0 cannot be read");
            browser.screen(375, 740);
            browser.assertFitsAPhone();
            browser.assertNoComplaints();
        }
    }

    @Test
    void theListMarksATieredTopicWithItsSizeInTheBucket(@TempDir Path own) throws IOException {
        try (Broker broker = start(own)) {
            Rpc there = new Rpc(broker.address());
            there.call(
                    "createTopics",
                    "{'topics':[{'name':'local'},{'name':'clicks','configs':{'remote.storage.enable':'true'}}]}");
            there.produce("clicks", 0, "[{'value':'a'}]");
            long bytes = savedBytes(there);

            open(broker, "topics");

            browser.awaitText("tr[data-key=clicks] .marks", "tiered " + bytes + " B in the bucket");
            assertThat(browser.find("tr[data-key=local]").getText()).doesNotContain("tiered");
        }
    }

    @Test
    void aWarningIsNotGreenAndItsTextIsNoMarkup() {
        open("topics");
        browser.find("main h1");
        browser.script("""
                const send = fetch;
                const result = {url: 'file:///<i>', savedUpToMs: 1, restorableFromMs: 1, unsavedMs: 40000, bytes: 0,
                    topics: [], faults: [], warnings: ['<i>late</i>\\u202e']};
                window.fetch = (path, init) => init?.body?.includes('describeBucket')
                    ? Promise.resolve(Response.json({result})) : send(path, init);""");

        visit("overview");

        browser.awaitText("[data-state=warn] #backup", "Needs attention");
        browser.awaitText("#backup-problems", "<i>late</i>\\u202e");
        browser.awaitText("#health", "Needs attention");
        assertThat(browser.all("#backup-problems i")).isEmpty();
    }

    @Test
    void withoutABucketThereIsNoTile() {
        open("topics");
        browser.find("main h1");
        browser.script("""
                const send = fetch;
                window.asked = 0;
                window.fetch = (path, init) => {
                    if (init?.body?.includes('describeBucket')) asked++;
                    return send(path, init);
                };""");

        visit("overview");
        browser.await().until(driver -> browser.script("return asked >= 2"));

        assertThat(browser.all("#backup")).isEmpty();
        assertThat(browser.all("#backup-problems")).noneMatch(panel -> panel.isDisplayed());
        browser.awaitText("#health", "Ready");
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void anEarlierConsentDoesNotTurnTieringOff(boolean unset, @TempDir Path own) throws IOException {
        try (Broker broker = start(own)) {
            new Rpc(broker.address())
                    .call(
                            "createTopics",
                            "{'topics':[{'name':'clicks','partitions':1,'configs':"
                                    + "{'remote.storage.enable':'true','remote.log.delete.on.disable':'true'}}]}");
            new Rpc(broker.address()).produce("clicks", 0, "[{'value':'a'}]");
            open(broker, "topics/clicks/settings");
            browser.click("button[aria-label='Change remote.storage.enable']");
            if (unset) {
                browser.click("dialog [name=unset]");
            } else {
                browser.choose("dialog [name=value]", "false");
            }

            browser.click("dialog [type=submit]");
            browser.awaitText("#dangers", "topic clicks: the new remote.storage.enable can delete records");

            browser.click("dialog [name=force]");
            browser.click("dialog [type=submit]");
            browser.awaitText("body", "remote.storage.enable of clicks is changed");
        }
    }

    private static long savedBytes(Rpc broker) {
        broker.call("saveBucket", "{}");
        return broker.call("describeBucket", "{}").get("bytes").asLong();
    }

    private static Broker start(Path own) throws IOException {
        return TestBroker.start(
                own.resolve("data"),
                "bucket.url=file://" + Files.createDirectories(own.resolve("bucket")),
                "bucket.interval.ms=200");
    }

    private void open(Broker broker, String page) {
        browser.open("http://" + TestBroker.addressOf(broker) + "/#/" + page);
    }
}
