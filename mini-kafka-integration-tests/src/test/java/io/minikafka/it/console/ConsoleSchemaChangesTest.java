package io.minikafka.it.console;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_16BE;
import static java.nio.charset.StandardCharsets.UTF_16LE;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Adding and deleting schemas, and how the console connects them with topics. */
@Tag("browser")
final class ConsoleSchemaChangesTest extends ConsoleTestBase {
    private static final String SUBMIT = "dialog button[type=submit]";
    private static final String TEXT = "dialog [name=schema]";
    private static final String MARK = "\uFEFF";
    private static final String NOTE = ",{'name':'note','type':'string','default':''}";
    private static final String PROTO = "syntax = \"proto3\";\n";

    private static String avro(String name, String moreFields) {
        return "{'type':'record','name':'%s','fields':[{'name':'guest','type':'string'}%s]}"
                .formatted(name, moreFields)
                .replace('\'', '"');
    }

    private int register(String subject, String type, String text, Map<?, ?>... references) {
        return rpc.call(
                        "registerSchema",
                        Map.of("subject", subject, "schemaType", type, "schema", text, "references", references))
                .get("id")
                .asInt();
    }

    private JsonNode latest(String subject) {
        return rpc.call("getSchema", Map.of("subject", subject));
    }

    private List<String> versionsOf(String subject) {
        return rpc.call("listSchemas", Map.of("subjectPrefix", subject, "deleted", true))
                .get("versions")
                .valueStream()
                .map(each -> each.get("version") + (each.has("deleted") ? " deleted" : ""))
                .toList();
    }

    private String valueOf(String css) {
        return browser.find(css).getDomProperty("value");
    }

    private boolean canSubmit() {
        return browser.find(SUBMIT).isEnabled();
    }

    private void submit() {
        browser.click(SUBMIT);
        browser.awaitGone("dialog");
    }

    private void cancel() {
        browser.clickText("dialog", "Cancel");
        browser.awaitGone("dialog");
    }

    private void check(String expected) {
        browser.click("#check");
        browser.awaitText("#checked", expected);
    }

    private void chooseFile(String name, byte[] content) throws IOException {
        String path = Files.write(folder.resolve(name), content).toString();
        browser.all("dialog input[type=file]").get(0).sendKeys(path);
    }

    private void assertFitsAPhone() {
        browser.screen(360, 740);
        browser.assertFitsAPhone();
        browser.usualScreen();
    }

    @Test
    void aSchemaIsSavedOnlyAsItWasChecked() {
        rpc.createTopic("visits", 1);
        open("schemas");
        browser.click("#add-schema");
        browser.type("dialog [name=subject]", "visits");
        browser.clickText("#suggestion", "Use visits-value");
        browser.type(TEXT, "{\"type\":\"word\"}");
        check("Failed: ");
        browser.find("#checked .error[title^=INVALID_SCHEMA]");
        browser.type(TEXT, avro("Visit", ""));
        assertThat(canSubmit()).isFalse();
        check("It will be version 1 of visits-value");
        submit();
        browser.awaitText("#schema pre", "\"guest\"");

        browser.click("#add-version");
        assertThat(valueOf(TEXT)).contains("\"name\": \"guest\"");
        check("Version 1 of visits-value has this schema");
        assertThat(canSubmit()).isFalse();
        browser.type(TEXT, avro("Visit", ",{'name':'table','type':'int'}"));
        check("It breaks the compatibility BACKWARD");
        assertThat(browser.textOf("#checked li")).contains("/table");
        assertThat(canSubmit()).isFalse();
        browser.type(TEXT, avro("Visit", NOTE));
        check("It will be version 2");
        assertThat(String.join("", browser.textsOf("#checked ins"))).contains("\"note\"");
        assertFitsAPhone();
        browser.find(TEXT).sendKeys(" ");
        assertThat(canSubmit()).as("after a change").isFalse();
        check("It will be version 2");
        browser.clickText("dialog footer", "curl");
        browser.awaitText("dialog .command", "\"method\":\"registerSchema\"");
        browser.click("dialog:has(.command) .close");
        browser.await().until(d -> Long.valueOf(1).equals(browser.script("return history.state?.dialogs")));

        register("visits-value", "AVRO", avro("Visit", NOTE.replace("note", "mood")));
        browser.click(SUBMIT);
        browser.awaitText("dialog .error", "has changed since the check");
        assertThat(versionsOf("visits-value")).containsExactly("1", "2");
        assertThat(String.join("", browser.textsOf("#checked del"))).contains("\"mood\"");
        submit();

        browser.awaitText("#differences", "From version 2 to 3");
        assertThat(latest("visits-value").get("schema").asText()).contains("note");
        browser.assertNoComplaints();
    }

    @Test
    void aFileIsReadAsPeopleSaveItAndItsImportsAreFound() throws IOException {
        String bill = PROTO + """
            // import "gone.proto"; crème brûlée
            import /* shared */ public 'shop/money.proto';
            import "google/protobuf/timestamp.proto";
            import "tax.proto";
            message Bill { Money total = 1; Tax tax = 2; google.protobuf.Timestamp at = 3; }
            """;
        register("shop/money.proto", "PROTOBUF", PROTO + "message Money { int64 cents = 1; }");
        register("shop/money.proto", "PROTOBUF", PROTO + "message Money { int64 cents = 1; string unit = 2; }");
        register("taxes", "PROTOBUF", PROTO + "message Tax { int32 percent = 1; }");
        rpc.createTopic("bills", 1);
        open("schemas");
        browser.click("#add-schema");
        browser.type("dialog [name=subject]", " bills-value ");

        Map<String, byte[]> refused = Map.of(
                "is not UTF-8", bill.getBytes(ISO_8859_1),
                "is not UTF-8; save it as UTF-8", bill.getBytes(UTF_16LE),
                "is empty", (MARK + "\r\n").getBytes(UTF_8),
                "has 1.0 MiB, which is too long", "x".repeat((1 << 20) + 1).getBytes(UTF_8));
        for (Map.Entry<String, byte[]> file : refused.entrySet()) {
            chooseFile("bill.proto", file.getValue());
            browser.awaitText("#checked .error", "bill.proto " + file.getKey());
            assertThat(valueOf(TEXT)).isEmpty();
        }
        for (byte[] saved : List.of(
                bill.replace('\n', '\r').getBytes(UTF_8),
                (MARK + bill).getBytes(UTF_8),
                (MARK + bill).getBytes(UTF_16BE),
                (MARK + bill.replace("\n", "\r\n")).getBytes(UTF_16LE))) {
            browser.find(TEXT).clear();
            chooseFile("BILL.PROTO", saved);
            browser.await().until(d -> valueOf(TEXT).equals(bill));
        }
        check("there is no subject tax.proto");
        browser.click("#add-reference");
        browser.type("dialog [name=reference-name]", "tax.proto");
        browser.type("dialog [name=reference-subject]", "taxes");
        check("It uses version 2 of shop/money.proto");
        assertFitsAPhone();
        register("taxes", "PROTOBUF", PROTO + "message Tax { int32 percent = 1; string land = 2; }");
        submit();

        JsonNode saved = latest("bills-value");
        assertThat(saved.get("schema").asText()).isEqualTo(bill);
        assertThat(saved.get("references").valueStream())
                .map(to -> to.get("subject").asText() + ":" + to.get("version"))
                .containsExactly("taxes:1", "shop/money.proto:2");
        browser.click("#add-version");
        check("Version 1 of bills-value has this schema");
        cancel();
        browser.clickText("#references", "taxes");
        browser.awaitText("#schema-topics", "bills-value, which refers to it");
        browser.assertNoComplaints();
    }

    @Test
    void aDeleteShowsItsEffectFirst() {
        int kept = register("cups", "AVRO", avro("Cup", ""));
        int lost = register("cups", "AVRO", avro("Cup", NOTE));
        register("mugs", "AVRO", avro("Cup", ""));
        register(
                "trays",
                "AVRO",
                avro("Tray", ",{'name':'cup','type':'Cup'}"),
                Map.of("name", "Cup", "subject", "cups", "version", 1));
        open("schemas/cups");
        browser.click("#delete-subject");
        browser.awaitText("#effect", "Version 1 of trays refers to version 1");
        assertThat(canSubmit()).isFalse();
        cancel();
        browser.click("#delete-version");
        browser.awaitText("#effect", "Version 1 becomes the latest");
        submit();
        browser.awaitText("#schema select", "2 (id " + lost + ", deleted)");
        browser.awaitText("#differences", "because version 2 is deleted");
        assertThat(versionsOf("cups")).containsExactly("1", "2 deleted");

        open("schemas/trays");
        browser.click("#delete-subject");
        browser.awaitText("#effect", "its records can still be decoded");
        submit();
        open("schemas/cups");
        browser.click("#delete-subject");
        browser.awaitText("#effect", "This hides version 1 of cups");
        browser.choose("dialog [name=how]", "permanent");
        browser.awaitText("#effect", "Version 1 of trays, which is soft-deleted, refers");
        open("schemas");
        browser.find("tr[data-key=cups]");
        assertThat(browser.textOf("#subjects tbody")).doesNotContain("trays");
        browser.click("#subjects [name=deleted]");
        browser.clickText("#subjects", "trays");
        browser.click("#delete-subject");
        browser.type("dialog [name=confirm]", "trays");
        submit();
        browser.awaitText("h1", "Schemas");
        assertThat(versionsOf("trays")).isEmpty();

        browser.clickText("#subjects", "cups");
        browser.click("#delete-subject");
        browser.choose("dialog [name=how]", "permanent");
        browser.awaitText("#effect .hint", "id " + lost + " can no longer be decoded");
        assertThat(browser.textOf("#effect"))
                .contains("id " + kept + " can still be decoded, because version 1 of mugs");
        assertThat(canSubmit()).isFalse();
        assertFitsAPhone();
        browser.type("dialog [name=confirm]", "cups");
        register("cups", "AVRO", avro("Cup", NOTE.replace("note", "size")));
        browser.click(SUBMIT);
        browser.awaitText("dialog .error", "Nothing was deleted");
        assertThat(versionsOf("cups")).containsExactly("1", "2 deleted", "3");
        assertThat(browser.textOf("#effect")).contains("This removes versions 1, 2, 3 of cups");
        browser.type("dialog [name=confirm]", "cups");
        browser.script("""
                const send = fetch;
                window.fetch = async (path, init) => {
                    if (init?.body?.includes('deleteSchemas')) await new Promise((go) => (window.go = go));
                    return send(path, init);
                };
                window.goOn = () => (window.fetch = send) && go();""");
        browser.click(SUBMIT);
        browser.await().until(d -> browser.script("return 'go' in window").equals(true));
        register("cups", "AVRO", avro("Cup", NOTE.replace("note", "colour"))); // after the last look of the console
        browser.script("goOn()");
        browser.awaitText("#effect", "This removes versions 1, 2, 3, 4 of cups");
        assertThat(versionsOf("cups")).containsExactly("1", "2 deleted", "3", "4");
        browser.type("dialog [name=confirm]", "cups");
        submit();

        assertThat(versionsOf("cups")).isEmpty();
        browser.assertNoComplaints();
    }

    @Test
    void aTopicLeadsToItsSchemasAndIsWrittenWithThem() {
        rpc.createTopic("seats", 1);
        rpc.createTopic("seats-eu", 1);
        int id = register("seats-value", "AVRO", avro("Seat", ""));
        register("seats-eu-value", "AVRO", avro("Seat", ""));
        register("seats-eu-key", "AVRO", "\"long\"");
        register("seats-shop.Stool", "AVRO", avro("shop.Stool", ""));
        open("topics/seats");
        browser.clickText(".tabs", "Schemas");
        browser.click("#add-key-schema");
        assertThat(valueOf("dialog [name=subject]")).isEqualTo("seats-key");
        cancel();
        assertThat(browser.textsOf("#subjects a")).containsExactly("seats-shop.Stool", "seats-value");
        assertFitsAPhone();
        browser.clickText("#subjects", "seats-value");
        browser.awaitText("#schema-topics", "seats-eu-value, which has the same schema");
        browser.clickText("#schema-topics", "seats");

        browser.click("#produce");
        browser.find("dialog [name=value-subject]");
        assertThat(valueOf("dialog [name=key-form]")).isEqualTo("null");
        browser.type("dialog [name=value]", "{\"guest\":\"Ann\"}");
        browser.choose("dialog [name=value-form]", "text");
        assertThat(browser.find("#value-warning").getText()).contains("seats-value");
        browser.choose("dialog [name=value-form]", "schema");
        assertThat(browser.all("dialog .hint:not([hidden])")).isEmpty();
        submit();
        JsonNode decoded = rpc.call("decodeRecords", Map.of("records", List.of(rpc.record("seats", 0))));
        assertThat(decoded.at("/records/0/value/id").asInt()).isEqualTo(id);

        open("topics/seats-eu");
        browser.click("#produce");
        browser.find("dialog [name=key-subject]");
        browser.type("dialog [name=key]", "");
        browser.click(SUBMIT);
        browser.find("dialog .error"); // an empty text is no record of the schema
        browser.assertNoComplaints();
    }
}
