package io.minikafka.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.nio.ByteBuffer;
import java.util.Base64;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

/** What makes records easy to read, to pass on and to write. */
@Tag("browser")
final class ConsoleReadingTest extends ConsoleTestBase {
    private static final String SUBMIT = "dialog [type=submit]";

    @Test
    void escapedJsonIsFoundAndShownWithItsCharactersAndCanBeFolded() {
        String stored =
                "{\"url\":\"a\\/b\",\"who\":{\"name\":\"\\u5c71\\u7530 tea\\u0026milk\",\"path\":\"\\\\u0041\"},\"n\":1}";
        rpc.createWith("escaped", List.of(stored, "other"));
        open("topics/escaped?search=TEA%26milk");
        browser.awaitText("#record-status", "1 found");
        browser.awaitText("td.value", "{\"url\":\"a/b\",\"who\":{\"name\":\"山田 tea&milk\",\"path\":\"\\\\u0041\"}");

        browser.click("td.time");

        assertThat(browser.textsOf("mark")).containsExactly("tea&milk", "tea&milk");
        assertThat(browser.textsOf("pre .token-name"))
                .containsExactly("\"url\"", "\"who\"", "\"name\"", "\"path\"", "\"n\"");
        assertThat(browser.find("pre .token-name").getCssValue("color"))
                .isNotEqualTo(browser.find("pre .token-string").getCssValue("color"));
        browser.all("pre .fold").get(1).click();
        assertThat(browser.find("pre[aria-label=Value]").getText())
                .contains("\"n\": 1")
                .doesNotContain("山田");
        browser.click("tr.details [data-form=text]");
        assertThat(browser.textOf("pre[aria-label=Value]")).isEqualTo(stored);
        browser.assertNoComplaints();
    }

    @Test
    void aRecordHasALinkAndTheWholeWidth() {
        browser.screen(2560, 1200);
        open("topics/bookings?partition=2");
        browser.click("tr[data-record='2:3'] button.expand");
        assertThat(browser.find(".records").getSize().getWidth()).isGreaterThan(2500);
        browser.script("navigator.clipboard.writeText = async (text) => window.copied = text");

        browser.clickText("tr.details", "Copy link");

        browser.open((String) browser.await().until(d -> browser.script("return window.copied")));
        browser.awaitText("tr.details", "Partition 2, offset 3,");
    }

    private static Map<String, Object> header(String name, Object value) {
        return Map.of(
                "key",
                name,
                "value",
                value instanceof byte[] bytes
                        ? Map.of("base64", Base64.getEncoder().encodeToString(bytes))
                        : value);
    }

    @Test
    void aDeadLetterOfSpringIsDecodedAndSentBackOrElsewhere() {
        rpc.createTopic("tasks", 1);
        rpc.createTopic("tasks-dlt", 2);
        rpc.createTopic("archive", 1);
        List<?> headers = List.of(
                header("trace", "7"),
                header("kafka_original-topic", "tasks"),
                header(
                        "kafka_dlt-original-partition",
                        ByteBuffer.allocate(4).putInt(0).array()),
                header(
                        "kafka_dlt-original-offset",
                        ByteBuffer.allocate(8).putLong(4711).array()),
                header(
                        "kafka_dlt-original-timestamp",
                        ByteBuffer.allocate(8).putLong(1_782_900_000_000L).array()));
        rpc.call(
                "produce",
                Map.of(
                        "partitions",
                        List.of(Map.of(
                                "topic",
                                "tasks-dlt",
                                "partition",
                                1,
                                "records",
                                List.of(Map.of("value", "job", "headers", headers))))));
        open("topics/tasks-dlt");
        browser.click("button.expand");
        assertThat(browser.textsOf("dd summary"))
                .hasSize(3)
                .startsWith("0", "4711")
                .last()
                .asString()
                .startsWith("2026-07-0");

        browser.clickText("tr.details", "Send back to tasks");
        browser.click(SUBMIT);
        browser.awaitGone("dialog");
        assertThat(rpc.record("tasks", 0).toString())
                .isEqualTo("{\"key\":null,\"value\":\"job\",\"headers\":[{\"key\":\"trace\",\"value\":\"7\"}]}");

        open("topics/tasks-dlt");
        browser.click("button.expand");
        browser.clickText("tr.details", "Send to…");
        browser.type("dialog [name=topic]", "archiv");
        browser.click(SUBMIT);
        browser.awaitText("dialog .error[title^=UNKNOWN_TOPIC_OR_PARTITION]", "archiv");
        browser.type("dialog [name=topic]", "archive");
        browser.click(SUBMIT);
        browser.awaitGone("dialog");
        assertThat(rpc.record("archive", 0).get("headers")).hasSize(headers.size());
    }

    @Test
    void aCopyOfAnUncommittedRecordNeedsConsent() {
        open("topics/payments");
        browser.click("button.expand");
        browser.clickText("tr.details", "Send again");

        browser.click(SUBMIT);

        browser.awaitText("#dangers", "belongs to an open transaction");
    }

    @Test
    void anEditedSearchBeginsAtItsFirstMatch() {
        rpc.createWith("edited", Collections.nCopies(300, "ab"));
        open("topics/edited?search=a");
        browser.awaitText("#record-status", "1 to 200 are shown");

        browser.type("[name=search]", "b");
        browser.click("#more");

        browser.awaitText("mark", "b");
        browser.awaitText("#record-status", "are shown");
        assertThat(browser.textOf("#record-status")).contains("1 to 200 are shown");
    }

    static Stream<Arguments> schemas() {
        return Stream.of(Arguments.of("AVRO", """
            {"type":"record","name":"Order","namespace":"shop","fields":[{"name":"id","type":{"type":"string","logicalType":"uuid"}},
            {"name":"at","type":{"type":"long","logicalType":"timestamp-millis"}},{"name":"day","type":{"type":"int","logicalType":"date"}},
            {"name":"sum","type":{"type":"bytes","logicalType":"decimal","precision":6,"scale":2}},{"name":"next","type":["null","Order"]},
            {"name":"hash","type":{"type":"fixed","name":"Hash","size":4}},{"name":"hashes","type":{"type":"map","values":"Hash"}},
            {"name":"items","type":{"type":"array","items":{"type":"record","name":"Item","fields":[
              {"name":"size","type":{"type":"enum","name":"Size","symbols":["SMALL"]}},{"name":"note","type":["null","string"]}]}}}]}"""), Arguments.of("JSON", """
            {"type":"object","required":["id","items"],"additionalProperties":false,"properties":{"id":{"type":"integer","minimum":1},
            "at":{"type":"string","format":"date-time"},"next":{"$ref":"#"},"items":{"type":"array","items":{"$ref":"#/definitions/item"}}},
            "definitions":{"item":{"type":"object","properties":{"size":{"enum":["SMALL"]},"note":{"oneOf":[{"type":"null"},{"type":"string"}]}}}}}"""), Arguments.of("PROTOBUF", """
            syntax = "proto3"; package shop; import "google/protobuf/timestamp.proto";
            enum Size { SMALL = 0; } // message Wrong {
            message Order {
              message Item { Size size = 1; optional string note = 2 [json_name = "a;b"]; }
              int64 id = 1; google.protobuf.Timestamp at = 2; Order next = 3; map<int32, Item> by_number = 4;
              oneof payment { string card = 5; bool cash = 6; }
              repeated Item items = 7;
            }"""));
    }

    @ParameterizedTest
    @MethodSource("schemas")
    void theExampleOfASchemaCanBeProduced(String type, String schema) {
        String topic = "example-" + type;
        rpc.createTopic(topic, 1);
        rpc.call("registerSchema", Map.of("subject", topic + "-value", "schemaType", type, "schema", schema));
        open("topics/" + topic);
        browser.click("#produce");
        browser.find("dialog [name=value-subject]");

        browser.click(SUBMIT);

        browser.await()
                .until(d -> browser.all("dialog").isEmpty()
                        || !browser.textOf("dialog .error").isEmpty());
        assertThat(browser.textOf("dialog .error")).isEmpty();
        JsonNode decoded = rpc.call("decodeRecords", Map.of("records", List.of(rpc.record(topic, 0))));
        assertThat(decoded.at("/records/0/value/json").asText())
                .contains("\"items\":[{\"size\":\"SMALL\",\"note\":\"text\"}]");
        visit("schemas/" + topic + "-value");
        browser.find("#schema .fold");
    }
}
