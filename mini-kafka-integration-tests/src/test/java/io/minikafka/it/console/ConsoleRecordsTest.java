package io.minikafka.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.util.Base64;
import java.util.Collections;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.openqa.selenium.Keys;

/** How the console shows, finds, saves and sends records that have no schema. */
@Tag("browser")
@Tag("black-box")
final class ConsoleRecordsTest extends ConsoleTestBase {
    private static final String ORDER = """
        {"id": 12345678901234567891, "customer": {"name": "<b>Ann</b>"},
         "items": [{"n": 1.10}, {"n": 2}], "a, b": true}""";
    private static final String SUBMIT = "dialog button[type=submit]";

    @BeforeAll
    void orders() {
        rpc.createWith("orders", List.of(ORDER, "no JSON"));
    }

    private static Map<String, String> bytes(String hex) {
        return Map.of(
                "base64", Base64.getEncoder().encodeToString(HexFormat.of().parseHex(hex)));
    }

    @Test
    void anOpenRecordStaysInViewWithManyColumns() {
        open("topics/orders?columns=a,b,c,d,e,f,g,h");
        browser.click("tr[data-record='0:0'] button.expand");
        browser.find("tr.details button");

        for (int scrolled : List.of(0, 9999)) {
            Object inView = browser.script("""
                    const view = document.querySelector('.records').parentElement;
                    view.scrollLeft = arguments[0];
                    const { left, right } = view.getBoundingClientRect();
                    return [...view.querySelectorAll('.details button')]
                        .filter(e => e.getBoundingClientRect().left >= left && e.getBoundingClientRect().right <= right)
                        .map(e => e.textContent).join();""", scrolled);
            assertThat(inView).asString().as("scrolled by %d", scrolled).contains("Send again");
        }
    }

    @Test
    void chosenFieldsAreColumnsAndStayInTheAddress() {
        open("topics/orders");
        browser.find("tr[data-record='0:0']");

        browser.type(
                "input[name=columns]", "id, value.customer.name, items[0], value[\"a, b\"], nothing.here" + Keys.ENTER);
        browser.find("td.chosen");
        browser.driver().navigate().refresh();

        browser.find("tr[data-record='0:0'] td.chosen");
        assertThat(browser.textsOf("tr[data-record='0:0'] td.chosen"))
                .containsExactly("12345678901234567891", "<b>Ann</b>", "{\"n\":1.10}", "true", "");
        assertThat(browser.textsOf("tr[data-record='0:1'] td.chosen")).containsOnly("");
        browser.type("input[name=columns]", "id, items[x" + Keys.ENTER);
        browser.awaitText(".error", "Columns has \"[\" at character 10");
        browser.assertNoComplaints();
    }

    @ParameterizedTest
    @CsvSource({
        "number, 7fffffffffffffff, 9223372036854775807, -9007199254740993, ffdfffffffffffff",
        "number, fffffffe, -2, 258, 00000102",
        "float, 3dcccccd, 0.1, -2, c0000000",
        "float, 400921fb54442d18, 3.141592653589793, 1.5, 3ff8000000000000",
        "uuid, ff112233445566778899aabbccddeeff, ff112233-4455-6677-8899-aabbccddeeff,"
                + " 00000000-0000-0000-0000-0000000000ff, 000000000000000000000000000000ff",
        "hex, 616e6e, 61 6e 6e, 00 ff, 00ff"
    })
    void aValueIsReadAndChangedInTheChosenForm(String form, String hex, String shown, String typed, String written) {
        String topic = form + hex;
        rpc.createWith(topic, List.of(bytes(hex)));
        rpc.createWith(topic + "-expected", List.of(bytes(written)));
        open("topics/" + topic);
        browser.find("td.value");

        browser.choose("select[name=values]", form);
        assertThat(browser.textOf("td.value")).isEqualTo(shown);
        sendAgain(0);
        assertThat(browser.find("dialog [name=value]").getDomProperty("value")).isEqualTo(shown);
        browser.type("dialog [name=value]", "1 2 3");
        browser.click(SUBMIT);
        browser.awaitText("dialog .error", "Value is \"1 2 3\"; allowed: ");
        browser.type("dialog [name=value]", typed);
        produce();

        assertThat(rpc.record(topic, 1)).isEqualTo(rpc.record(topic + "-expected", 0));
    }

    private void sendAgain(int offset) {
        browser.click("tr[data-record='0:" + offset + "'] button.expand");
        browser.clickText("tr.details", "Send again");
    }

    private void produce() {
        browser.click(SUBMIT);
        browser.awaitGone("dialog");
    }

    @Test
    void aRecordThatIsSentAgainKeepsAllBytesThatNobodyChanged() {
        rpc.createTopic("again", 1);
        rpc.produce("again", 0, """
            [{'key':{'base64':'AP8NCoA='},'value':'one\\r\\ntwo','headers':[{'key':'a\\nb','value':'x\\ny'},
              {'key':'none','value':null},{'key':'raw','value':{'base64':'/w=='}},{'key':'raw','value':''}]},
             {'key':'lone\\rreturn','value':null}]""");
        JsonNode first = rpc.record("again", 0);

        open("topics/again");
        sendAgain(1);
        produce();
        open("topics/again");
        sendAgain(0);
        browser.choose("dialog [name=key-form]", "base64");
        browser.find("dialog [name=value]").sendKeys("!");
        produce();

        assertThat(rpc.record("again", 2)).isEqualTo(rpc.record("again", 1));
        JsonNode changed = rpc.record("again", 3);
        assertThat(changed.get("value").asText()).isEqualTo("one\r\ntwo!");
        assertThat(changed.get("key")).isEqualTo(first.get("key"));
        assertThat(changed.get("headers")).isEqualTo(first.get("headers"));
        browser.assertNoComplaints();
    }

    private String download(String which, String kind) throws IOException {
        browser.click("#download");
        browser.choose("dialog [name=which]", which);
        browser.choose("dialog [name=kind]", kind);
        return browser.download(SUBMIT, folder);
    }

    @ParameterizedTest
    @ValueSource(strings = {"comma", "semicolon"})
    void aSpreadsheetTakesTheCellsOfCsvAsText(String kind) throws IOException {
        List<String> marked = List.of(
                "=1+1",
                "+1",
                "-1+1",
                "@SUM(A1)",
                "\t=1",
                " =1",
                "＝1",
                "12345678901234567891",
                "007",
                "1e5",
                "1-2",
                "MARCH1",
                "true",
                "'a");
        List<String> plain = List.of("Zoë, 東京; \"x\"\r\nnext", "");
        String topic = "cells-" + kind;
        rpc.createWith(topic, Stream.concat(marked.stream(), plain.stream()).toList());
        open("topics/" + topic + "?from=earliest&columns=%3D1");
        browser.find("td.value");

        String file = download("shown", kind);

        String separator = kind.equals("comma") ? "," : ";";
        assertThat(file)
                .startsWith("\ufeff"
                        + "'partition','offset','time','key','?=1','value','headers'\r\n"
                                .replace('\'', '"')
                                .replace('?', '\'')
                                .replace(",", separator));
        Stream.concat(marked.stream().map(text -> "'" + text), plain.stream())
                .forEach(text -> assertThat(file)
                        .contains("Z" + separator.repeat(3) + '"' + text.replace("\"", "\"\"") + '"' + separator
                                + "\"\"\r\n"));
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"comma|,|.", "semicolon|;|,", "semicolonPoint|;|."})
    void numbersInCsvAreNumbersAndTheSameDigitsInAStringAreText(String kind, String separator, String decimal)
            throws IOException {
        rpc.createWith("sums-" + kind, List.of("""
                {"a":32.50,"b":-1,"c":1e5,"d":true,"e":null,"f":"1e5","g":"01067","h":"42","i":1234567890123456}""", "-2.5"));
        open("topics/sums-" + kind + "?from=earliest&columns=a,b,c,d,e,f,g,h,i");
        browser.find("td.value");

        assertThat(download("shown", kind))
                .contains(Stream.of(
                                "Z||32.50|-1|1e5|true||\"'1e5\"|\"'01067\"|\"42\"|\"'1234567890123456\"|",
                                "\n0|1|",
                                "|-2.5|\"\"\r\n")
                        .map(cells -> cells.replace(".", decimal).replace("|", separator))
                        .toList());
    }

    @Test
    void jsonLinesHaveAllDigitsOrTheExactBytes() throws IOException {
        open("topics/orders?from=earliest");
        browser.find("td.value");
        assertThat(download("shown", "shown").lines())
                .satisfiesExactly(
                        line -> assertThat(line).contains("\"value\":{\"id\":12345678901234567891,", "{\"n\":1.10}"),
                        line -> assertThat(line).endsWith("\"key\":null,\"value\":\"no JSON\",\"headers\":[]}"));

        browser.choose("dialog [name=kind]", "exact");
        assertThat(RawClient.JSON
                        .readTree(browser.download(SUBMIT, folder))
                        .get("value")
                        .asText())
                .isEqualTo(ORDER);
        browser.assertNoComplaints();
    }

    @Test
    void aFileEndsAtItsLimitAndSaysSo() throws IOException {
        rpc.createWith("many", Collections.nCopies(10_001, "x"));
        open("topics/many");

        assertThat(download("all", "exact")).hasLineCount(10_000);

        browser.awaitText("dialog [role=status]", "There are more records than the limit allows");
    }

    @Test
    void aRecordThatIsTooLongForAStreamIsSavedWhole() throws IOException {
        rpc.call(
                "createTopics",
                "{'topics':[{'name':'long','partitions':1,'configs':{'max.message.bytes':'4000000'}}]}");
        String value = "x".repeat(1_100_000);
        rpc.produce("long", 0, "[{'value':'" + value + "'}]");
        open("topics/long");

        assertThat(RawClient.JSON
                        .readTree(download("all", "exact"))
                        .get("value")
                        .asText()
                        .length())
                .isEqualTo(value.length());
    }

    @Test
    void theFilterHasATextAndACondition() {
        open("topics/bookings?search=ESPRESSO");
        browser.awaitText("#record-status", "120 records searched, 30 found");

        browser.type("input[name=where]", "value.guest == \"Ann\" && value.order >= 1100" + Keys.ENTER);
        browser.awaitText("#record-status", "120 records searched, 1 found");
        browser.awaitText("td.value", "1100");
        browser.click("input[name=matchCase]");
        browser.click("#show");
        browser.awaitText("#record-status", "120 records searched, 0 found");

        open("topics/bookings?filter=ESPRESSO");
        browser.awaitText("#record-status", "120 records searched, 0 found");
    }

    @Test
    void anErrorInAConditionIsMarkedAndGetsTheCursor() {
        open("topics/bookings");

        browser.type("input[name=where]", "value.price = 3" + Keys.ENTER);

        browser.awaitText(".error", "at column 13");
        assertThat(browser.textOf(".error mark")).isEqualTo("=");
        assertThat(browser.script("return document.activeElement.selectionStart"))
                .isEqualTo(12L);
    }

    /** The test plays the stream, because a real search may end before anybody can stop it. */
    @Test
    void aLongSearchShowsItsProgressAndKeepsWhatItFoundWhenItIsStopped() {
        open("topics/orders");
        browser.find("td.value");
        browser.script("""
            const real = fetch;
            window.fetch = async (path, init) => {
                if (!path.includes('/stream')) return real(path, init);
                window.search = init.signal;
                return new Response(new ReadableStream({ start: (stream) => stream.enqueue(new TextEncoder().encode(arguments[0])) }));
            };""", """
            data: {"partition":0,"offset":7,"timestamp":1,"key":null,"value":"found","headers":[]}

            event: progress
            data: {"scanned":250,"matched":1,"partitions":[{"partition":0,"offset":250,"end":1000}]}

            """);

        browser.type("input[name=search]", "found" + Keys.ENTER);
        browser.awaitText("#record-status", "250 of 1,000 records searched, 1 found");
        assertThat(browser.find("progress").getDomProperty("value")).isEqualTo("0.25");
        browser.click("#stop");

        browser.awaitText("#record-status", "Stopped after 250 of 1,000 records. 1 record shown.");
        assertThat(browser.script("return window.search.aborted")).isEqualTo(true);
    }

    @Test
    void aPhoneIsWideEnough() {
        browser.screen(360, 740);
        open("topics/bookings?columns=value.guest,headers.table,value.a.very.long.path.that.no.record.has.at.all");
        browser.click("button.expand");
        browser.assertFitsAPhone();
        browser.clickText("tr.details", "Send again");
        browser.choose("dialog [name=value-form]", "schema");
        browser.assertFitsAPhone();
    }
}
