package io.minikafka.it.console;

import static io.minikafka.it.kafka.IdleStreamsApplication.counting;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.it.kafka.IdleStreamsApplication;
import java.io.IOException;
import java.util.List;
import org.apache.kafka.common.message.StreamsGroupHeartbeatRequestData.Subtopology;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The pages of streams groups. */
@Tag("browser")
final class ConsoleStreamsTest extends ConsoleTestBase {
    @Test
    void aGroupShowsWhatItWaitsForAndThenItsTasks() throws IOException {
        rpc.call(
                "alterConfigs",
                "{'groups':[{'name':'counter','set':{'streams.num.standby.replicas':'1','streams.session.timeout.ms':'300000'}}]}");
        open("groups");
        try (IdleStreamsApplication application = new IdleStreamsApplication(port(), "counter", counting("words"))) {
            application.join("3f2a91bc-0000-4000-8000-000000000000", "one");
            application.join("<i>second</i>", "<i>two</i>");
            browser.awaitText("tr[data-key=counter]", "missing source topics");
            browser.click("tr[data-key=counter] a");
            browser.awaitText("#group-state[data-kind=bad]", "not ready");
            browser.awaitText("#streams-status", "Source topics are missing: words. Create them");

            rpc.createTopic("words", 2);
            rpc.produce("words", 1, "[{'value':'a'},{'value':'b'},{'value':'c'}]");
            application.awaitTasks(2, 2);

            browser.awaitText("#group-state", "stable");
            browser.awaitText("#tasks [data-key='0_1'] [data-title=Lag]", "3");
            for (String holder : List.of("3f2a91bc", "<i>second</i>", "thread-")) {
                browser.awaitText("#tasks [data-key='1_0']", holder);
            }
            assertThat(browser.textOf("#processes")).contains("one:8080", "<i>two</i>:8080");
            assertThat(browser.all("#streams i, #streams-status p")).isEmpty();
            browser.find("#topology [data-title=Changelogs] a[href='#/topics/words-changelog']");
            browser.screen(360, 740);
            browser.assertFitsAPhone();
        }
        browser.assertNoComplaints();
    }

    @Test
    void aSourceTopicGetsMorePartitionsOnlyWithConsent() throws IOException {
        rpc.createTopic("bids", 1);
        try (IdleStreamsApplication application = new IdleStreamsApplication(port(), "auction", counting("bids"))) {
            application.join("first", "one");
        }
        open("topics/bids/partitions");
        browser.find("tr[data-key='0']");

        browser.click("#add-partitions");
        browser.click("dialog [type=submit]");
        browser.awaitText("dialog", "bids is used by streams group auction");

        browser.click("dialog [name=force]");
        browser.click("dialog [type=submit]");
        browser.find("tr[data-key='1']");
        assertThat(browser.all("dialog .error")).isEmpty();
        browser.assertNoComplaints();
    }

    @Test
    void aCoordinatorThatDoesNotAnswerStopsNewPartitionsOnlyIfThereMayBeStreamsGroups() throws IOException {
        rpc.createTopic("lots", 1);
        open("topics/lots/partitions");
        browser.find("tr[data-key='0']");
        browser.script("""
                const send = fetch;
                const error = {message: 'loading', data: {error: 'COORDINATOR_LOAD_IN_PROGRESS'}};
                window.result = {mayHaveStreamsGroups: true, topics: []};
                window.fetch = async (path, init) => {
                    if (init?.body?.includes('"requireAll":true')) return Response.json({error});
                    const asksForFormat = init?.body?.includes('"metadata","params":{"topics":[]}');
                    return asksForFormat ? Response.json({result}) : send(path, init);
                };""");

        browser.click("#add-partitions");
        browser.click("dialog [type=submit]");

        browser.awaitText("dialog", "Cannot tell whether a streams group uses lots: loading");

        browser.script("delete result.mayHaveStreamsGroups");
        browser.click("dialog [type=submit]");
        browser.find("tr[data-key='1']");
    }

    @Test
    void theSearchFindsTheLastOfTenThousandTasks() throws IOException {
        rpc.createTopic("wide", 1);
        rpc.createTopic("wide-changelog", 1); // has the wrong count, so the broker creates no partitions for the tasks
        List<Subtopology> topology = counting("wide");
        topology.get(1).repartitionSourceTopics().get(0).setPartitions(9_999);
        try (IdleStreamsApplication application = new IdleStreamsApplication(port(), "large", topology)) {
            application.join("first", "one");
        }

        open("groups/large");
        browser.awaitText("#streams-status", "Then start the application again.");
        browser.awaitText("#tasks .note", "9,950 more");
        browser.type("#tasks input", "1_9998");

        browser.find("#tasks [data-key='1_9998']:only-child");
        browser.click("#reset");
        browser.awaitText("dialog", "keeps its state");
        browser.clickText("dialog", "Cancel");
        browser.assertNoComplaints();
    }
}
