package io.minikafka.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;

/** The views of records admit what they have left out, and what has been deleted since they read it. */
@Tag("browser")
final class ConsoleTruthTest extends ConsoleTestBase {
    private static final String SUBMIT = "dialog footer [type=submit]:last-child";
    private static final String STATUS = "#record-status";
    private static final String TOO_DEEP = "[".repeat(200);

    private void deleteBefore(String topic, int offset) {
        rpc.call("deleteRecords", "{'partitions':[{'topic':'" + topic + "','partition':0,'offset':" + offset + "}]}");
    }

    private void createAgain(String topic, List<String> values) {
        rpc.call("deleteTopics", "{'topics':['" + topic + "']}");
        rpc.createWith(topic, values);
    }

    private void produce(String topic, String value) {
        rpc.call(
                "produce",
                Map.of("partitions", List.of(Map.of("topic", topic, "records", List.of(Map.of("value", value))))));
    }

    /** A search that still runs says "2 of 2 records". */
    private void awaitTwoRecords() {
        browser.await().until(d -> browser.textOf(STATUS).startsWith("2 records"));
    }

    @Test
    void showCountDownloadAndFollowAllReportWhatTheyCouldNotTest() throws IOException {
        rpc.createWith("deep", List.of("{\"a\":2}", TOO_DEEP));
        open("topics/deep?where=value.a%20%3E%201");
        browser.awaitText(STATUS, "2 records searched, 1 found. 1 could not be tested");

        browser.click("#count");
        browser.click(SUBMIT);
        browser.awaitText("#counts", "At least 1 record");
        browser.awaitText("#counts", "1 could not be tested");
        browser.clickText("dialog footer", "Close");
        browser.awaitGone("dialog");

        browser.click("#download");
        assertThat(browser.download(SUBMIT, folder)).hasLineCount(1);
        browser.awaitText("dialog", "Some records may be missing");
        browser.clickText("dialog footer", "Close");
        browser.awaitGone("dialog");

        browser.click("#follow");
        produce("deep", TOO_DEEP);
        produce("deep", "{\"a\":\"text\"}");
        browser.awaitText("#missing", "2 could not be tested");
        browser.awaitText("#missing", "1 had a value that could not be compared");
        browser.click("#follow");
        browser.awaitText(STATUS, "Paused");
        produce("deep", TOO_DEEP);
        browser.click("#follow");
        browser.awaitText("#missing", "3 could not be tested");
    }

    @ParameterizedTest
    @ValueSource(strings = {"page", "search", "paused"})
    void recordsThatAreDeletedLeaveTheView(String view) {
        String topic = "leaving-" + view;
        rpc.createWith(topic, List.of("x0", "x1"));
        open("topics/" + topic + (view.equals("search") ? "?search=x" : "?from=earliest"));
        awaitTwoRecords();
        if (view.equals("paused")) {
            browser.click("#follow");
            browser.awaitText(STATUS, "2 records came");
            browser.click("#follow");
        }

        deleteBefore(topic, 1);
        browser.awaitText("#missing", "Deleted since it was read, and no longer shown: 1 record.");
        assertThat(browser.textsOf("td.value")).containsExactly("x1");
        browser.awaitText(STATUS, "1 record shown");

        createAgain(topic, List.of("new", "new"));
        browser.awaitText("#missing", "no longer shown: 2 records.");
        assertThat(browser.textsOf("td.value")).isEmpty();
    }

    @Test
    void aSearchStillSaysWhatItCouldNotTestAfterItsMatchesAreDeleted() {
        rpc.createWith("thinned", List.of("{\"a\":2}", "{\"a\":3}", TOO_DEEP));
        open("topics/thinned?where=value.a%20%3E%201");
        browser.awaitText(STATUS, "2 found. 1 could not be tested");

        deleteBefore("thinned", 1);
        browser.awaitText(STATUS, "1 record shown");
        deleteBefore("thinned", 2);
        browser.awaitText(STATUS, "0 records shown");

        assertThat(browser.textOf(STATUS)).contains("1 could not be tested").doesNotContain("1 record shown");
    }

    @Test
    void followingSaysSoIfItCannotBeginWhereThePageEnds() {
        open("topics");

        assertThat((String) browser.script("""
            return Promise.all([import('./app/pages/topic/follow.js'), import('./app/pages/topic/gaps.js')]).then(([follow, gaps]) => {
                const notes = gaps.gapNotes('wide');
                const ends = new Map(Array.from({ length: 600 }, (_, partition) => [partition, 1e9]));
                new follow.Follower('', { all: () => [], remove: () => 0, count: () => 0 }, notes, { topicId: 'id', ends });
                return notes.root.textContent;
            });""")).contains("may be missing");
    }

    /** A producer that commits every moment nearly always has an open transaction. Brokers of the previous release report only the limit. */
    @Test
    void aQueueWithWorkersWaitsForATransactionOnlyIfItsLeaderSaysSo() {
        open("queues");

        assertThat(browser.script("""
            return import('./app/components/queues.js').then(({ queueBadge }) => [
                ['stable', { waitingTransaction: 5, limits: [] }],
                ['stable', { ready: 5, limits: [{ setting: 'share.isolation.level', offset: 7 }] }],
                ['empty', { waitingTransaction: 5, limits: [] }],
            ].map(([state, counts]) => {
                const badge = document.createElement('span');
                queueBadge(badge, { state, partitions: [{ ready: 0, deadLetterError: null, ...counts }] });
                return badge.textContent;
            }));"""))
                .isEqualTo(List.of("stable", "waits for a transaction", "waits for a transaction"));
    }

    @Test
    void tablesSayThatTheyCountRecordsByOffsets() {
        rpc.createTopic("counted", 1);

        for (String page : List.of("overview", "topics", "topics/counted/partitions")) {
            open(page);
            browser.awaitText("#main", "Records are counted by offsets");
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"", "x"})
    void followingKeepsThePageAndBeginsWhereItEnds(String search) {
        String topic = "seamless" + search;
        rpc.createWith(topic, List.of("x shown"));
        String producer = rpc.produceInTransaction(topic, topic, "x open");
        open("topics/" + topic + "?search=" + search);
        awaitTwoRecords();
        rpc.call("endTxn", "{" + producer + ",'committed':true}");
        produce(topic, "x between");

        browser.click("#follow");

        browser.awaitText("td.value", "x between");
        browser.awaitGone("tr[data-transaction]");
        assertThat(browser.textsOf("td.value")).containsExactly("x between", "x open", "x shown");
    }

    @Test
    void turningAPageSaysWhatHasBeenDeleted() {
        rpc.createWith("turned", Collections.nCopies(250, "x"));
        open("topics/turned");
        browser.awaitText(STATUS, "100 records");
        deleteBefore("turned", 140);

        browser.click("#more");

        browser.awaitText(STATUS, "10 records, newest first");
        assertThat(browser.textOf("#missing")).isEqualTo("Offsets 0 to 139 of partition 0 were deleted.");
        assertThat(browser.all("#records .error")).isEmpty();
    }

    @Test
    void aLinkDoesNotOpenTheRecordOfANewTopicWithTheSameName() {
        rpc.createWith("relinked", List.of("old"));
        open("topics/relinked");
        browser.click("button.expand");
        browser.script("navigator.clipboard.writeText = async (text) => window.copied = text");
        browser.clickText("tr.details", "Copy link");
        String link = (String) browser.await().until(d -> browser.script("return window.copied"));
        createAgain("relinked", List.of("new"));

        browser.open(link);
        browser.awaitText("#missing", "has been deleted with its topic");
        browser.driver().navigate().refresh();

        browser.awaitText("#missing", "has been deleted with its topic");
        assertThat(browser.all("tr.details, tr[aria-current]")).isEmpty();
    }

    @Test
    void aSearchSaysHowManyOfItsMatchesAreNotCommitted() {
        rpc.createWith("unsure", List.of("x"));
        rpc.call("endTxn", "{" + rpc.produceInTransaction("aborts", "unsure", "x") + ",'committed':false}");
        rpc.produceInTransaction("stays-open", "unsure", "x");

        open("topics/unsure?search=x");

        browser.awaitText(STATUS, "3 found (1 aborted, 1 in an open transaction)");
    }

    @Test
    void columnsAndCountsTakeThePartsOfARecord() {
        rpc.createTopic("parts", 1);
        rpc.call(
                "produce",
                Map.of(
                        "partitions",
                        List.of(Map.of(
                                "topic", "parts", "records", List.of(Map.of("key", "k", "value", "{\"offset\":7}"))))));

        open("topics/parts?columns=key,partition,offset,value.offset");

        browser.find("td.chosen");
        assertThat(browser.textsOf("td.chosen")).containsExactly("k", "0", "0", "7");
        browser.click("#count");
        browser.type("dialog [name=by]", "timestamp" + Keys.ENTER);
        browser.awaitText(
                "#counts tbody",
                rpc.call("fetch", "{'format':'json','partitions':[{'topic':'parts','partition':0,'offset':0}]}")
                        .at("/partitions/0/records/0/timestamp")
                        .asText());
    }

    @Test
    void aTopicWhoseNameBeginsWithUnderscoresIsAnOrdinaryOne() {
        rpc.createWith("__own", List.of("x"));
        open("topics");
        browser.awaitText("#main", "__own");
        assertThat(browser.textOf("#main tbody")).doesNotContain("__consumer_offsets");

        visit("topics/__own");
        browser.find("#produce");
        browser.click("#delete-topic");
        browser.awaitText("#dangers", "a producer that still runs will create it again");
        browser.type("dialog [name=confirm]", "__own" + Keys.ENTER);

        browser.awaitText("body", "Topic __own is deleted.");
    }

    @Test
    void aWarningKeepsTheCaseOfAName() {
        rpc.createTopic("grown", 1);
        open("topics/grown/partitions");
        browser.clickText("#main", "Add partitions");
        browser.click(SUBMIT);
        browser.awaitText("#dangers", "grown goes from 1 to 2");

        assertThat(
                        browser.script(
                                "return getComputedStyle(document.querySelector('#dangers li'), '::first-letter').textTransform"))
                .isEqualTo("none");
    }
}
