package io.minikafka.it.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.broker.Broker;
import io.minikafka.broker.clock.TestClock;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.it.TestBroker;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The verdicts of groups in the console. */
@Timeout(300)
@Tag("browser")
final class ConsoleVerdictTest {
    @RegisterExtension
    static final SharedChromium CHROMIUM = new SharedChromium();

    @Test
    void aStalledPartitionLeadsToItsRecordWhichCanBeSkipped(@TempDir Path folder) throws Exception {
        TestClock clock = TestClock.ticking();
        try (Browser browser = CHROMIUM.openTab();
                Broker broker = TestBroker.start(FileSystem.local(), clock, folder)) {
            Rpc rpc = new Rpc(broker.address());
            rpc.createTopic("orders", 2);
            rpc.produce("orders", 0, "[{'value':'harmless'},{'value':'poison'},{'value':'later'}]");
            rpc.produce("orders", 1, "[{'value':'first'}]");
            for (int i = 0; i < 8; i++) {
                rpc.commit("nightly" + (i == 0 ? "" : i), "orders", 1, 0);
            }
            Rpc.Member member = rpc.settle("billing", "orders", "worker").get(0);
            String console = "http://" + TestBroker.addressOf(broker) + "/#/";
            browser.open(console + "groups");
            for (int i = 1; i < 10; i++) {
                clock.moveWallClock(Duration.ofSeconds(10));
                rpc.produce("orders", 1, "[{'value':'next'}]");
                rpc.commit(member, "orders", 0, 1);
                rpc.commit(member, "orders", 1, i);
                rpc.call("describeGroups", "{'groups':['billing']}");
            }

            browser.awaitText("tr[data-key=billing] [data-title=Verdict] [data-kind=bad]", "stalled");
            browser.awaitText("tr[data-key=billing] [data-title=State] [data-kind=plain]", "stable");
            browser.awaitText("tr[data-key=nightly] [data-title=Verdict]", "idle");
            browser.click("a.brand");
            browser.awaitText("#groups + small", "1 needs attention");
            browser.awaitText("tr[data-key=billing]:first-child", "stalled");
            browser.click("tr[data-key=billing] a");
            browser.awaitText("#verdict", "orders-0 has been at offset 1");
            browser.awaitText(".tile[data-state=behind]", "2 behind, stalled");
            browser.awaitText(".tile[data-state=plain]", "1 behind");
            browser.assertFitsAPhone();
            browser.usualScreen();
            browser.click("#verdict td a");
            browser.awaitText("#records tr[aria-current] + .details", "poison");
            assertThat(browser.textOf("#records")).doesNotContain("harmless");

            rpc.heartbeat("billing", "worker", -1, "orders", "[]");
            browser.visit(console + "groups/billing");
            browser.awaitText("#verdict", "its consumer left");
            browser.click("#verdict td button");
            browser.awaitText("dialog tr[data-key=orders-0]", "+1");
            assertThat(browser.all("dialog tbody tr")).hasSize(1);
            browser.click("#apply-reset");
            browser.awaitText("#notices", "1 offset of billing is reset");
            assertThat(rpc.committed("billing", "orders", 0)).isEqualTo(2);
            assertThat(rpc.committed("billing", "orders", 1)).isEqualTo(9);
            browser.awaitGone("#verdict button[aria-label$='of orders-0']");

            browser.click("#reset");
            browser.choose("dialog select[name=partition]", "1");
            browser.click("#preview-reset");
            browser.awaitText("dialog tr[data-key=orders-1]", "−9");
            assertThat(browser.all("dialog tbody tr")).hasSize(1);
            browser.assertNoComplaints();
        }
    }

    /** The consumer commits just the record, more than that, or an earlier offset. */
    @ParameterizedTest
    @ValueSource(ints = {2, 4, 0})
    void aSkipIsRefusedIfTheGroupHasMovedSinceItWasOffered(int committed, @TempDir Path folder) throws Exception {
        TestClock clock = TestClock.ticking();
        try (Browser browser = CHROMIUM.openTab();
                Broker broker = TestBroker.start(FileSystem.local(), clock, folder)) {
            Rpc rpc = new Rpc(broker.address());
            rpc.createWith("orders", List.of("a", "slow", "b", "c", "d"));
            Rpc.Member member = rpc.settle("billing", "orders", "worker").get(0);
            rpc.commit(member, "orders", 0, 1);
            passTimeUntil("not_moving", clock, rpc);
            browser.open("http://" + TestBroker.addressOf(broker) + "/#/groups/billing");
            browser.clickText("#verdict", "Skip this record");
            browser.awaitText("dialog", "The group has 1 member");

            rpc.commit(member, "orders", 0, committed);
            rpc.heartbeat("billing", "worker", -1, "orders", "[]");

            browser.awaitText("dialog .error", "has moved from offset 1 to " + committed);
            assertThat(browser.find("dialog").getText()).doesNotContain("1 member", "will never process");
            assertThat(browser.find("#apply-reset").isEnabled()).isFalse();
            assertThat(rpc.committed("billing", "orders", 0)).isEqualTo(committed);
        }
    }

    @Test
    void aSkipTellsOfAbortedRecordsAndKeepsTheOtherPartitions(@TempDir Path folder) throws Exception {
        TestClock clock = TestClock.ticking();
        try (Browser browser = CHROMIUM.openTab();
                Broker broker = TestBroker.start(FileSystem.local(), clock, folder)) {
            Rpc rpc = new Rpc(broker.address());
            rpc.createTopic("orders", 2);
            rpc.call("endTxn", "{" + rpc.produceInTransaction("till", "orders", "poison") + ",'committed':false}");
            await().atMost(Duration.ofMinutes(1))
                    .until(() -> rpc.call("describeLogDirs", "{}").findParents("lastStableOffset").stream()
                            .anyMatch(log -> log.get("topic").asText().equals("orders")
                                    && log.get("lastStableOffset").asLong() == 2));
            rpc.produce("orders", 0, "[{'value':'good'}]");
            rpc.produce("orders", 1, "[{'value':'poison'},{'value':'a'},{'value':'b'}]");
            Rpc.Member member = rpc.settle("billing", "orders", "worker").get(0);
            rpc.commit(member, "orders", 0, 0);
            rpc.commit(member, "orders", 1, 0);
            passTimeUntil("stalled", clock, rpc);
            rpc.heartbeat("billing", "worker", -1, "orders", "[]");
            browser.open("http://" + TestBroker.addressOf(broker) + "/#/groups/billing");

            browser.click("[aria-label='Skip this record: offset 2 of orders-0']");
            browser.awaitText("dialog tr[data-key=orders-0]", "+3");
            assertThat(browser.textOf("dialog"))
                    .contains("stuck at an aborted record", "to offset 2", "max.poll.records=1");
            browser.click("#apply-reset");
            browser.awaitGone("dialog");
            browser.awaitText("#verdict", "these partitions have not moved");
            assertThat(browser.all("#verdict td button")).hasSize(1);

            browser.click("[aria-label='Skip this record: offset 0 of orders-1']");
            browser.awaitText("dialog tr[data-key=orders-1]", "+1");
            assertThat(browser.textOf("dialog")).doesNotContain("aborted");
            rpc.commit("billing", "orders", 1, 3);
            browser.click("#apply-reset");
            browser.awaitText("dialog .error", "no longer at this record");
            assertThat(browser.find("#apply-reset").isEnabled()).isFalse();
            assertThat(rpc.committed("billing", "orders", 1)).isEqualTo(3);
            browser.awaitGone("#verdict td button");
        }
    }

    @Test
    void aBlockedGroupAndQueueLeadToTheirTransaction(@TempDir Path folder) throws Exception {
        TestClock clock = TestClock.ticking();
        try (Browser browser = CHROMIUM.openTab();
                Broker broker = TestBroker.start(FileSystem.local(), clock, folder)) {
            Rpc rpc = new Rpc(broker.address());
            rpc.call("createQueue", "{'groupId':'packers','topic':'orders','partitions':1}");
            rpc.produceInTransaction("till", "orders", "open");
            rpc.produce("orders", 0, "[{'value':'a'},{'value':'b'}]");
            rpc.commit(rpc.settle("billing", "orders", "worker").get(0), "orders", 0, 0);
            passTimeUntil("blocked", clock, rpc);
            String console = "http://" + TestBroker.addressOf(broker) + "/#/";

            browser.open(console + "queues/packers");
            browser.awaitText("main .figures", "3 at most behind an open transaction");
            browser.awaitText("#ready", "0");
            browser.clickText("#problems", "an open transaction");
            browser.awaitText("tr[data-key=till] [data-title='Who waits']", "billing, packers");

            browser.visit(console + "groups/billing");
            browser.clickText("#verdict", "Show the transactions");
            browser.click("[aria-label='Abort the transaction of till']");
            browser.click("dialog [type=submit]");
            browser.awaitText("main", "No open transaction here");
            browser.open(console + "queues/packers");
            browser.awaitText("#ready", "2");
            browser.assertNoComplaints();
        }
    }

    private static void passTimeUntil(String verdict, TestClock clock, Rpc rpc) {
        await().atMost(Duration.ofMinutes(1))
                .pollInterval(Duration.ofMillis(10))
                .until(() -> {
                    clock.moveWallClock(Duration.ofSeconds(5));
                    return rpc.call("describeGroups", "{'groups':['billing']}")
                            .at("/groups/0/verdict/code")
                            .asText()
                            .equals(verdict);
                });
    }
}
