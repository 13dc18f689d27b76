package io.minikafka.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the console shows for mirrors. */
@Tag("browser")
final class ConsoleMirrorsTest extends ConsoleTestBase {
    @Test
    void aMirrorIsWatchedPausedResumedAndPromoted() throws IOException {
        try (Broker source = TestBroker.start(folder.resolve("source"))) {
            Rpc there = new Rpc(source.address());
            there.createWith("shop.carts", List.of("a", "b"));
            there.createWith("shop.invoices", List.of("c"));
            there.createWith("shop.returns", List.of("d"));
            rpc.createWith("shop.returns", List.of("ours"));
            browser.await()
                    .ignoring(AssertionError.class)
                    .until(any -> !there.call(
                                    "offsetCommit",
                                    "{'groupId':'checkout','partitions':[{'topic':'shop.carts','partition':0,'offset':1}]}")
                            .toString()
                            .contains("error"));
            open("mirrors");
            browser.awaitText("main", "No mirror here");

            create("move", source, "shop[.].*");
            browser.awaitText("tr[data-key=move] [data-title=Problem]", "shop.returns");
            browser.click("tr[data-key=move] a");
            browser.awaitText("tr[data-key='shop.carts'] [data-title=State]", "copying");
            browser.awaitText("tr[data-key='shop.carts'] [data-title=Lag]", "0");
            browser.awaitText("#problems", "shop.returns");
            browser.awaitText("#copied-offsets tr[data-key='shop.carts'] [data-title='Source end']", "2");
            browser.awaitText("#copied-groups tr[data-key=checkout] [data-title=Offsets]", "copied");
            if (Boolean.getBoolean("minikafka.writeDocs")) {
                new Pictures(browser, this::visit).take("mirror", "mirrors/move", "tr[data-key='shop.carts']");
            }
            browser.assertFitsAPhone();
            browser.usualScreen();

            browser.click("#pause");
            browser.awaitText("#state", "paused");
            browser.awaitText("tr[data-key='shop.carts'] [data-title=Lag]", "–");
            browser.click("tr[data-key='shop.carts'] a");
            browser.awaitText("#mirrored", "Read-only until the mirror move is promoted");
            browser.click("#mirrored a");
            browser.click("#resume");
            browser.awaitText("#state", "running");
            browser.click("#promote");
            browser.clickText("dialog", "Promote");
            browser.awaitText("#problems", "waits for topic shop.returns is not copied");
            rpc.call("deleteTopics", "{'topics':['shop.returns']}");
            browser.awaitText("#state", "promoted");

            assertThat(browser.all("#pause, #resume, #promote")).noneMatch(button -> button.isDisplayed());
            browser.awaitText("#copied-offsets", "at the promotion");
            browser.awaitText("#copied-offsets", "End here can be higher");
            browser.awaitText("#copied-offsets tr[data-key='shop.carts'] [data-title='End here']", "2");
            rpc.produce("shop.carts", 0, "[{'value':'here'}]");
            assertThat(rpc.record("shop.carts", 2).get("value").asText()).isEqualTo("here");
            rpc.call("alterMirror", "{'name':'move','action':'DELETE'}");
            browser.awaitText("main", "There is no mirror move");
            browser.assertNoComplaints();
        }
    }

    @Test
    void aSourceThatIsGoneIsShownAndAForcedPromotionSaysWhatMayBeMissing() throws IOException {
        try (Broker source = TestBroker.start(folder.resolve("gone"))) {
            new Rpc(source.address()).createWith("standby.log", List.of("a"));
            create("standby", source, "standby[.].*");
            open("mirrors/standby");
            browser.awaitText("tr[data-key='standby.log'] [data-title=State]", "copying");
        }
        browser.awaitText("#problems .error", "127.0.0.1");
        rpc.createWith("a.healthy.topic", List.of("a"));
        open("flow");
        browser.awaitText(".flow-titles + .flow-band .flow-node[data-kind=mirror] [data-kind=bad]", "failing");
        open("mirrors/standby");
        browser.awaitText("#problems .error", "127.0.0.1");

        browser.click("#promote");
        browser.click("dialog input[name=force]");
        browser.awaitText("dialog #missing", "topic standby.log is behind");
        browser.clickText("dialog", "Promote");

        browser.awaitText("#problems", "left behind topic standby.log is behind");
        browser.awaitText("#state", "promoted");
        rpc.call("alterMirror", "{'name':'standby','action':'DELETE'}");
        browser.assertNoComplaints();
    }

    private void create(String name, Broker source, String topics) {
        rpc.call(
                "createMirror",
                "{'name':'" + name + "','source':'" + TestBroker.addressOf(source) + "','topicPattern':'" + topics
                        + "'}");
    }
}
