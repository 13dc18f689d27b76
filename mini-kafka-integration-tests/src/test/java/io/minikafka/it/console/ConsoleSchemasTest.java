package io.minikafka.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.openqa.selenium.Keys;

/** The pages about schemas, and records that have one. */
@Tag("browser")
@Tag("black-box")
final class ConsoleSchemasTest extends ConsoleTestBase {
    private static final String ODD = "<img src=x>/a?b#c%";
    private static final String BIG = "9007199254740993";
    private static final String ORDER = """
        {"type":"record","name":"Order","fields":[{"name":"id","type":"long"},{"name":"guest","type":"string"}%s]}""";
    private static final String MENU = """
        syntax = "proto3";
        import "money.proto";
        // <b>on the board</b>
        message Drink { string name = 1; Money price = 2; }
        message Cake { string name = 1; int64 grams = 2; }
        """;

    @BeforeAll
    void schemas() {
        register("orders-value", "AVRO", ORDER.formatted(",{\"name\":\"table\",\"type\":\"int\"}"));
        register(
                "orders-value",
                "AVRO",
                ORDER.formatted(",{\"name\":\"drink\",\"type\":\"string\",\"default\":\"tea\"}"));
        register(ODD, "JSON", "{\"type\":\"integer\",\"maximum\":" + BIG + "}");
        register("money", "PROTOBUF", "syntax = \"proto3\"; message Money { int64 cents = 1; }");
        rpc.call(
                "registerSchema",
                Map.of(
                        "subject",
                        "menu-value",
                        "schemaType",
                        "PROTOBUF",
                        "schema",
                        MENU,
                        "references",
                        List.of(Map.of("name", "money.proto", "subject", "money", "version", 1))));
        rpc.createWith("orders", List.of(firstOrder()));
    }

    private void register(String subject, String type, String text) {
        rpc.call("registerSchema", Map.of("subject", subject, "schemaType", type, "schema", text));
    }

    private JsonNode firstOrder() {
        return encode(
                Map.of("subject", "orders-value", "version", 1), "{'id':" + BIG + ",'guest':'<b>Ann</b>','table':4}");
    }

    private JsonNode encode(Map<String, Object> schema, String json) {
        Map<String, Object> params = new HashMap<>(schema);
        params.put("values", List.of(json.replace('\'', '"')));
        return rpc.call("encodeRecords", params).at("/values/0");
    }

    private void submit() {
        browser.click("dialog button[type=submit]");
        browser.awaitGone("dialog");
    }

    private void sendAgainWith(String value) {
        browser.click("tr[data-record='0:0'] button.expand");
        browser.clickText("tr.details", "Send again");
        browser.type("dialog [name=value]", value);
        submit();
    }

    @Test
    void aRecordIsShownFoundAndSavedByItsSchemaWithoutAnOption() throws IOException {
        String json = "{\"id\":" + BIG + ",\"guest\":\"<b>Ann</b>\",\"table\":4}";
        open("topics/orders?columns=id");
        browser.awaitText("td.value", json);
        assertThat(browser.textOf("td.chosen")).isEqualTo(BIG);

        browser.type("input[name=where]", "value.table == 4" + Keys.ENTER);
        browser.awaitText("#record-status", "1 found");
        browser.awaitText("td.value", json);
        browser.click("#download");
        assertThat(browser.download("dialog button[type=submit]", folder)).contains("\"value\":" + json);
        browser.clickText("dialog", "Close");
        browser.awaitGone("dialog");

        browser.click("button.expand");
        browser.clickText("tr.details", "Avro, id 1");
        browser.awaitText("#schema pre", "\"table\"");
        browser.assertNoComplaints();
    }

    @Test
    void anImportedFileThatCannotDescribeRecordsSaysWhy() {
        String text = "syntax = \"proto3\"; message M { int32 a = 1; int32 b = 1; }";
        rpc.call(
                "registerSchema",
                Map.of("subject", "twice", "schemaType", "PROTOBUF", "schema", text, "id", 900, "import", true));

        open("schemas/twice");

        browser.awaitText("#schema .error", "cannot be decoded, written or validated");
        assertThat(browser.textOf("#schema .error")).contains("number");
    }

    @Test
    void aRecordIsProducedWithTheLatestSchemaOrRefused() {
        register("written-value", "AVRO", ORDER.formatted(""));
        rpc.createTopic("written", 1);
        open("topics/written");
        browser.click("#produce");
        browser.choose("dialog [name=value-form]", "schema");

        browser.type("dialog [name=value]", "{\"id\":1}");
        browser.click("dialog button[type=submit]");
        browser.awaitText("dialog .error", "guest");
        browser.type("dialog [name=value]", "{\"id\":" + BIG + ",\"guest\":\"Bob\"}");
        submit();

        browser.awaitText("tr[data-record='0:0'] .value", "{\"id\":" + BIG + ",\"guest\":\"Bob\"}");
    }

    @Test
    void aChangedRecordKeepsItsVersion() {
        rpc.createWith("old-orders", List.of(firstOrder()));
        open("topics/old-orders");

        sendAgainWith("{\"id\":" + BIG + ",\"guest\":\"Eve\",\"table\":5}");

        browser.awaitText("tr[data-record='0:1'] .value", "{\"id\":" + BIG + ",\"guest\":\"Eve\",\"table\":5}");
    }

    @Test
    void aChangedRecordKeepsItsProtobufMessage() {
        rpc.createWith("menu", List.of(encode(Map.of("subject", "menu-value", "message", "Cake"), "{'name':'tart'}")));
        open("topics/menu");

        sendAgainWith("{\"name\":\"pie\",\"grams\":" + BIG + "}");

        browser.awaitText("tr[data-record='0:1'] .value", "\"grams\":\"" + BIG + "\"");
    }

    @Test
    void aChangedRecordLosesTheHeaderThatNamedItsSchema() {
        rpc.createTopic("headed", 1);
        rpc.produce(
                "headed",
                0,
                "[{'value':{'base64':'AgJhBA=='},'headers':[{'key':'__value_schema_id','value':{'base64':'AAAAAAE='}}]}]");
        open("topics/headed");
        browser.awaitText("td.value", "{\"id\":1,\"guest\":\"a\",\"table\":2}");

        sendAgainWith("{\"id\":1,\"guest\":\"b\",\"table\":2}");

        browser.awaitText("tr[data-record='0:1'] .value", "\"guest\":\"b\"");
        assertThat(rpc.record("headed", 1).get("headers")).isEmpty();
    }

    @Test
    void aSubjectShowsWhatChangedAndWhichVersionReadsWhich() {
        open("schemas");
        browser.awaitText("tr[data-key=orders-value]", "Avro");
        browser.clickText("#subjects", "orders-value");

        browser.awaitText(".reads", "Version 2 reads what version 1 wrote");
        assertThat(browser.textOf(".reads")).contains("Version 1 does not read what version 2 wrote");
        assertThat(browser.textOf(".reads li")).contains("table");
        assertThat(browser.textsOf(".diff :is(del, ins)"))
                .map(line -> line.replaceAll("\\s", "").replace("\"", ""))
                .containsExactly("-name:table,", "-type:int", "+name:drink,", "+type:string,", "+default:tea");
        browser.choose("select[name=version]", "1");
        browser.awaitText("#schema pre", "\"table\"");
        browser.assertNoComplaints();
    }

    @Test
    void referencesLeadBothWays() {
        open("schemas/menu-value");
        browser.awaitText("#schema pre", "// <b>on the board</b>");

        browser.clickText("#references", "money");

        browser.awaitText("#references", "is used bymenu-value");
    }

    @Test
    void theLevelOfASubjectWithAnyNameIsChangedAndReset() {
        open("schemas");
        browser.clickText("#subjects", ODD);
        browser.awaitText("h1", ODD);
        browser.awaitText("#schema pre", BIG);

        browser.click("#level");
        browser.choose("dialog select", "FULL");
        submit();
        assertThat(browser.textOf("#level")).isEqualTo("Compatibility: FULL");
        browser.click("#level");
        browser.choose("dialog select", "");
        submit();

        assertThat(browser.textOf("#level")).isEqualTo("Compatibility: BACKWARD (global)");
        browser.assertNoComplaints();
    }

    @ParameterizedTest
    @CsvSource({
        "schemas, #subjects tbody tr",
        "schemas/orders-value, .reads li",
        "schemas/menu-value, #references tbody tr"
    })
    void aPhoneIsWideEnough(String page, String shown) {
        browser.screen(360, 740);
        open(page);
        browser.find(shown);

        browser.assertFitsAPhone();
    }

    /** Makes it anew, as ConsoleTest does with the others. */
    @Test
    @EnabledIfSystemProperty(named = "minikafka.writeDocs", matches = "true")
    void itsPictureIsThatOfTheManual() throws IOException {
        open("schemas");
        new Pictures(browser, this::visit).take("schema", "schemas/orders-value", ".reads li");
    }
}
