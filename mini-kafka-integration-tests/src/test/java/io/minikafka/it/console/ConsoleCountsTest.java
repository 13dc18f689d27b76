package io.minikafka.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Counts of records, and the times that select them. */
@Tag("browser")
final class ConsoleCountsTest extends ConsoleTestBase {
    private void countBy(String field, String expected) {
        browser.type("dialog [name=by]", field + Keys.ENTER);
        browser.awaitText("#counts", expected);
    }

    @Test
    void aLinkToATimeMeansTheSameInstantInAnotherZone() {
        rpc.call("createTopics", "{'topics':[{'name':'zoned','partitions':1,'configs':{'retention.ms':'-1'}}]}");
        rpc.produce(
                "zoned",
                0,
                "[{'timestamp':1767528000000,'value':'12:00'},{'timestamp':1767531600000,'value':'13:00'}]");
        try {
            useZone("Asia/Tokyo");
            open("topics/zoned?from=time&at=2026-01-04+21:50");
            browser.awaitText("#record-status", "1 record");
            String link = browser.driver().getCurrentUrl();

            useZone("UTC");
            browser.open(link);

            browser.awaitText("td.value", "13:00");
            assertThat(browser.find("[name=at]").getDomProperty("value")).isEqualTo("2026-01-04 12:50");
        } finally {
            useZone("");
        }
    }

    private void useZone(String zone) {
        browser.driver().executeCdpCommand("Emulation.setTimezoneOverride", Map.of("timezoneId", zone));
    }

    @Test
    void committedRecordsAreCountedInAllOrByAField() throws IOException {
        rpc.call("createTopics", "{'topics':[{'name':'shop','configs':{'max.message.bytes':'2000000'}}]}");
        produce(
                "shop",
                List.of(
                        "{\"country\":\"DE\"}",
                        "{\"country\":\"=1\"}",
                        "{\"country\":null}",
                        "no JSON",
                        "{\"country\":\"DE\",\"long\":\"" + "x".repeat(1_100_000) + "\"}"));
        rpc.call("endTxn", "{" + rpc.produceInTransaction("shopper", "shop", "aborted") + ",'committed':false}");
        open("topics/shop");
        browser.click("#count");

        countBy("", "5 records");
        countBy("value.contry", "No record has value.contry");
        countBy("a, b", "By has 2 fields; allowed: at most 1");
        countBy("value..x", "allowed: one field");
        countBy("value.country", "5 records with 3 values");

        assertThat(browser.download("#save-counts", folder))
                .isEqualTo("\ufeff\"value.country\",\"count\"\r\n\"DE\",2\r\n,2\r\n\"'=1\",1\r\n");
        browser.screen(360, 740);
        browser.assertFitsAPhone();
        browser.assertNoComplaints();
    }

    @Test
    void tooManyValuesGiveAnErrorAndNoCounts() {
        rpc.createTopic("ids", 1);
        for (int from = 0; from <= 100_000; from += 5000) {
            produce(
                    "ids",
                    IntStream.range(from, from + 5000).mapToObj(id -> "i" + id).toList());
        }
        open("topics/ids");
        browser.click("#count");

        countBy("value", "too many different values; allowed: 100,000");

        assertThat(browser.all("#counts table")).isEmpty();
    }

    @Test
    void recordsThatABrokenStreamRepeatsCountOnce() {
        open("topics/bookings");
        browser.click("#count");
        browser.script("""
                const send = fetch;
                let isFirst = true;
                window.fetch = async (path, init) => {
                    const answer = await send(path, init);
                    if (!path.includes('/stream') || !isFirst) return answer;
                    isFirst = false;
                    return new Response((await answer.text()).split('event: end')[0].replace(/^id: .*\\n/gm, ''));
                };""");

        countBy("drink", "120 records with 4 values");
    }

    @Test
    void valuesThatCannotBeComparedAreReported() {
        rpc.createWith("dates", List.of("{\"at\":\"2026-02-01 10:00\"}", "{\"at\":\"soon\"}"));
        open("topics/dates");

        browser.type("[name=where]", "value.at > timestamp(\"2026-01-01\")" + Keys.ENTER);

        browser.awaitText("#record-status", "1 found. 1 had a value that could not be compared");
        browser.click("#count");
        countBy("", "1 record 1 had a value that could not be compared");
    }

    @Test
    void timesHaveTheFormsOfTheCommandsAndTheZoneOfTheBrowser() {
        rpc.call("createTopics", "{'topics':[{'name':'times','configs':{'retention.ms':'-1'}}]}");
        rpc.produce(
                "times",
                0,
                "[{'value':'a','timestamp':1577872799999},{'value':'b','timestamp':1577872800000},{'value':'c'}]");
        rpc.commit("timed", "times", 0, 0);
        browser.driver().executeCdpCommand("Emulation.setTimezoneOverride", Map.of("timezoneId", "Europe/Paris"));
        open("topics/times?from=time&at=1h");
        browser.awaitText("#record-status", "1 record,");

        for (String time :
                List.of("2020-01-01T11:00", "2020-01-01 10:00:00+0000", "Wed, 1 Jan 2020 10:00:00 GMT", "1577872800")) {
            browser.type("[name=at]", time + Keys.ENTER);
            browser.awaitText("#records form", "Time: 2020-01-01 11:00:00");
            browser.awaitText("#record-status", "2 records,");
        }
        browser.type("[name=at]", "01/02/2020" + Keys.ENTER);
        browser.awaitText("#records .error", "the time is \"01/02/2020\"; allowed:");

        visit("groups/timed");
        browser.click("#reset");
        browser.choose("dialog [name=to]", "time");
        browser.type("dialog [name=at]", "1h" + Keys.ENTER);
        browser.awaitText("dialog [data-title=Then]", "2");
    }

    private void produce(String topic, List<String> values) {
        List<?> records = values.stream().map(value -> Map.of("value", value)).toList();
        rpc.call("produce", Map.of("partitions", List.of(Map.of("topic", topic, "records", records))));
    }
}
