package io.minikafka.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** A view shows what its fields select, or says for good what it lacks. A late response changes no newer form. */
@Tag("browser")
final class ConsoleGapsTest extends ConsoleTestBase {
    private static final String SUBMIT = "dialog footer [type=submit]:last-child";

    @Override
    int httpTimeoutMs() {
        return 3000;
    }

    private void deleteBefore(String topic, int offset) {
        rpc.call("deleteRecords", "{'partitions':[{'topic':'" + topic + "','partition':0,'offset':" + offset + "}]}");
    }

    @Test
    void followingIsNotResumedInATopicThatWasCreatedAgain() {
        rpc.createTopic("renewed", 1);
        open("topics/renewed");
        browser.awaitText("#record-status", "No records here");
        browser.click("#follow");
        browser.awaitText("#record-status", "Waiting for records");
        rpc.produce("renewed", 0, "[{'value':'old'}]");
        browser.find("tr[data-record='0:0']");
        browser.click("#follow");
        browser.awaitText("#follow", "Resume");
        rpc.call("deleteTopics", "{'topics':['renewed']}");
        rpc.createWith("renewed", List.of("new"));

        browser.click("#follow");

        browser.awaitText("#records", "created again. Show reads the records that it has now.");
        browser.click("#show");
        browser.awaitText("td.value", "new");
    }

    @Test
    void followingGoesOnAfterAPauseAndInNewPartitions() {
        rpc.createTopic("paused", 1);
        open("topics/paused");
        browser.awaitText("#record-status", "No records here");
        browser.click("#follow");
        browser.awaitText("#record-status", "Waiting for records");
        rpc.produce("paused", 0, "[{'value':'before'}]");
        browser.find("tr[data-record='0:0']");

        browser.click("#follow");
        browser.awaitText("#follow", "Resume");
        rpc.produce("paused", 0, "[{'value':'deleted'},{'value':'deleted'},{'value':'meanwhile'}]");
        deleteBefore("paused", 3);
        browser.click("#follow");
        browser.find("tr[data-record='0:3']");
        rpc.call("createPartitions", "{'topics':[{'name':'paused','partitions':2}]}");
        rpc.produce("paused", 1, "[{'value':'new'}]");

        browser.awaitText("#missing", "no longer shown: 1 record.");
        browser.awaitText("#record-status", "3 records came");
        assertThat(browser.textsOf("td.value")).containsExactly("new", "meanwhile");
        assertThat(browser.textsOf("#missing p")).hasSize(2).contains("Offsets 1 to 2 of partition 0 were deleted.");
        browser.awaitAny("[name=partition] option[value='1']");
    }

    @Test
    void aLinkKeepsItsRecordOpenOrSaysThatItIsGone() {
        rpc.createTopic("linked", 1);
        rpc.produce("linked", 0, "[{'value':'a'},{'value':'b'}]");
        open("topics/linked/records?partition=0&from=offset&offset=0&open=0%3A0");
        browser.find("tr.details");
        assertThat(browser.driver().getCurrentUrl()).contains("open=0%3A0");

        deleteBefore("linked", 1);
        browser.driver().navigate().refresh();
        browser.awaitText("#missing", "The record at offset 0 has been deleted.");

        visit("topics/linked/records?partition=7");
        browser.awaitText("#records .error", "linked has no partition 7");
    }

    @Test
    void theLastHourHasNoOlderRecordsAndAFileNoUncommittedOnes() throws IOException {
        long now = System.currentTimeMillis() / 1000 * 1000;
        rpc.createTopic("mixed", 1);
        rpc.produce(
                "mixed",
                0,
                "[{'value':'new','timestamp':" + now + "},{'value':'old','timestamp':" + (now - 7_200_000) + "}]");
        rpc.call("endTxn", "{" + rpc.produceInTransaction("gives-up", "mixed", "aborted") + ",'committed':false}");
        String waits = rpc.produceInTransaction("waits", "mixed", "open");
        rpc.produce("mixed", 0, "[{'value':'behind'}]");

        open("topics/mixed?from=time&at=1h");
        browser.awaitText("#record-status", "4 records");
        assertThat(browser.textOf("#records tbody")).doesNotContain("old");
        browser.click("#count");
        browser.click(SUBMIT);
        browser.awaitText("#counts", "an open transaction has held back the records of mixed-0");
        browser.clickText("dialog footer", "Close");
        browser.click("#download");
        browser.choose("dialog [name=kind]", "plain");
        browser.click(SUBMIT);
        browser.awaitText("dialog", "an open transaction has held back the records of mixed-0");
        rpc.call("endTxn", "{" + waits + ",'committed':false}");

        assertThat(browser.download(SUBMIT, folder).lines().skip(1))
                .satisfiesExactly(
                        line -> assertThat(line).isEqualTo("0,0," + Instant.ofEpochMilli(now) + ",,\"new\",\"\""),
                        line -> assertThat(line).contains("behind"));
        browser.clickText("dialog footer", "Close");
        browser.click("#count");
        browser.click(SUBMIT);
        browser.awaitText("#counts", "2 records");
    }

    @Test
    void theTextNullIsCountedApartFromNull() {
        rpc.createWith("nulls", List.of("{\"a\":null}", "{}", "{\"a\":\"null\"}"));
        open("topics/nulls");
        browser.click("#count");

        browser.type("dialog [name=by]", "value.a" + Keys.ENTER);

        browser.awaitText("#counts", "3 records with 2 values");
        assertThat(browser.textsOf("#counts td:not(:last-child)")).containsExactly("null", "2", "\"null\"", "1");
    }

    @Test
    void anErasedKeyIsNullAndABlankHeaderIsNone() {
        rpc.createTopic("typed", 1);
        open("topics/typed");
        browser.click("#produce");

        browser.type("dialog [name=key]", "k" + Keys.BACK_SPACE);
        browser.click("#add-header");
        browser.click(SUBMIT);

        browser.awaitGone("dialog");
        assertThat(rpc.record("typed", 0).toString()).isEqualTo("{\"key\":null,\"value\":\"\",\"headers\":[]}");
    }

    @Test
    void anOffsetBeyondTheEndIsRefusedBeforeTheQuestion() {
        rpc.createWith("short", List.of("a"));
        open("topics/short/partitions");
        browser.clickText("tbody", "Delete records");

        browser.type("dialog [name=offset]", "2" + Keys.ENTER);

        browser.awaitText("dialog .error", "The offset is 2; allowed: at most 1");
    }

    @Test
    void aTopicThatKeepsGrowingIsDeletedAfterASecondQuestion() {
        rpc.createWith("growing", List.of("a"));
        open("topics/growing");
        browser.click("#delete-topic");
        browser.awaitText("#dangers", "(up to 1)");
        rpc.produce("growing", 0, "[{'value':'b'}]");

        browser.type("dialog [name=confirm]", "growing" + Keys.ENTER);
        browser.awaitText("#dangers", "(up to 2)");
        rpc.produce("growing", 0, "[{'value':'c'}]");
        browser.click("#dangers [name=force]");
        browser.click(SUBMIT);

        browser.awaitText("#notices", "Topic growing is deleted");
    }

    @Test
    void aSmallerLossNeedsNoSecondQuestion() {
        rpc.createWith("drained", List.of("a", "b", "c", "d", "e"));
        rpc.commit("drainer", "drained", 0, 1);
        open("topics/drained");
        browser.click("#empty-topic");
        browser.awaitText("#dangers", "drainer");
        rpc.commit("drainer", "drained", 0, 2);

        browser.type("dialog [name=confirm]", "drained" + Keys.ENTER);

        browser.awaitText("#notices", "Topic drained is emptied");
    }

    @Test
    void noConsentIsAskedForATopicThatWasCreatedAgain() {
        rpc.createWith("reborn", List.of("a", "b"));
        open("topics/reborn");
        browser.click("#delete-topic");
        browser.awaitText("#dangers", "(up to 2)");
        rpc.call("deleteTopics", "{'topics':['reborn']}");
        rpc.createWith("reborn", List.of("a", "b", "c"));

        browser.type("dialog [name=confirm]", "reborn" + Keys.ENTER);

        browser.awaitText("dialog .error", "was deleted and created again");
    }

    @Test
    void aLatePreviewDoesNotBelongToANewerChoice() {
        rpc.createWith("late", List.of("a", "b"));
        rpc.commit("late", "late", 0, 1);
        open("groups/late");
        browser.awaitText("main", "late-0");
        browser.click("#reset");
        browser.script("""
                const real = fetch;
                window.fetch = async (path, init) => {
                    const answer = await real(path, init);
                    if (!init?.body?.includes('"to":"latest"')) return answer;
                    const content = await answer.json();
                    await new Promise((resolve) => (window.release = resolve));
                    return { json: async () => content };
                };""");
        browser.choose("dialog [name=to]", "latest");
        browser.click("#preview-reset");
        browser.await().until(d -> browser.script("return !!window.release"));

        browser.find("dialog [name=to]").sendKeys(Keys.HOME);
        browser.script("release()");

        assertThat(browser.all("dialog tbody tr")).isEmpty();
        assertThat(browser.find("#apply-reset").isEnabled()).isFalse();
    }

    @Test
    void anyDeadLetterIsFoundAndSettled() {
        rpc.call("createQueue", "{'groupId':'many','topic':'many','partitions':1}");
        rpc.produce(
                "dlq.many",
                0,
                IntStream.range(0, 120)
                        .mapToObj(
                                i -> "{'value':'job " + i + ".','headers':[{'key':'__dlq.errors.group','value':'many'},"
                                        + "{'key':'__dlq.errors.topic','value':'many'},{'key':'__dlq.errors.partition','value':'0'}]}")
                        .collect(Collectors.joining(",", "[", "]")));
        open("queues/many");

        browser.type("[name=find-letter]", "job 30.");
        browser.awaitText("#dead-letters", "1 found");
        browser.press("[aria-label='Discard the dead letter 0:30']");
        browser.click(SUBMIT);
        browser.awaitText("#dead", "119");
        visit("topics/dlq.many/records?partition=0&from=offset&offset=31&open=0%3A31");
        browser.press("[aria-label='Retry the dead letter 0:31']");
        browser.click(SUBMIT);

        browser.awaitText("#notices", "1 dead letter copied back");
        assertThat(rpc.record("many", 0).get("value").asText()).isEqualTo("job 31.");
        assertThat(browser.textOf("tr.details")).doesNotContain("Send again");
    }
}
