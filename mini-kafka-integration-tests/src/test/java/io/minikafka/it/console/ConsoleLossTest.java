package io.minikafka.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.openqa.selenium.Keys;

/** Edits of configs, and what the console says before a change deletes records. */
@Tag("browser")
final class ConsoleLossTest extends ConsoleTestBase {
    private static final String SUBMIT = "dialog [type=submit]";

    private void createRead(String topic) {
        rpc.createWith(topic, Collections.nCopies(500, "x"));
        rpc.commit(topic + "-readers", topic, 0, 3);
    }

    private String config(String topic, String name) {
        for (JsonNode entry :
                rpc.call("describeConfigs", "{'topics':['" + topic + "']}").at("/topics/0/configs")) {
            if (entry.get("name").asText().equals(name)) {
                return entry.get("value").asText();
            }
        }
        throw new AssertionError(name);
    }

    @Test
    void aShorterRetentionNeedsConsentForThisVeryValue() {
        createRead("kept");
        open("topics/kept/settings");
        browser.awaitText("tr[data-key='retention.ms']", "7d (604800000)");
        browser.click("button[aria-label='Change retention.ms']");

        browser.type("dialog [name=value]", "30" + Keys.ENTER);
        browser.awaitText("#dangers", "500 records");
        browser.awaitText("#dangers", "kept-readers");
        browser.click("dialog [name=force]");
        browser.type("dialog [name=value]", "40" + Keys.ENTER);
        browser.await().until(d -> !browser.find("dialog [name=force]").isSelected());

        assertThat(config("kept", "retention.ms")).isEqualTo("604800000");
        browser.click("dialog [name=force]");
        browser.click(SUBMIT);
        browser.awaitGone("dialog");
        assertThat(config("kept", "retention.ms")).isEqualTo("40");
    }

    @Test
    void aMistypedUnitNamesTheUnitsAndEndsTheLastWarning() {
        createRead("mistyped");
        open("topics/mistyped/settings");
        browser.click("button[aria-label='Change retention.ms']");
        browser.type("dialog [name=value]", "30" + Keys.ENTER);
        browser.awaitText("#dangers", "500 records");

        browser.type("dialog [name=value]", "1.5d" + Keys.ENTER);

        browser.awaitText(
                "dialog .error", "retention.ms is 1.5d; allowed: a whole number, alone or with d, h, m, s, ms");
        assertThat(browser.all("#dangers li")).isEmpty();

        browser.type("dialog [name=value]", "soon" + Keys.ENTER);
        browser.awaitText("dialog .error", "retention.ms is soon; allowed: a whole number, alone or with d, h");
    }

    @Test
    void deletingRecordsOrATopicNamesTheCountAndTheGroups() {
        createRead("trimmed");
        open("topics/trimmed/partitions");
        browser.clickText("tbody", "Delete records");
        browser.type("dialog [name=offset]", "120" + Keys.ENTER);
        browser.awaitText("#dangers", "120");
        browser.awaitText("#dangers", "trimmed-readers");
        browser.clickText("dialog", "Cancel");
        browser.awaitGone("dialog");

        browser.click("#delete-topic");

        browser.awaitText("#dangers", "all its records (up to 500)");
        browser.awaitText("#dangers", "trimmed-readers");
    }

    @Test
    void harmlessChangesTakeUnitsAndChoicesWithoutAQuestion() {
        rpc.createTopic("tuned", 1);
        open("topics/tuned/settings");
        browser.click("button[aria-label='Change retention.bytes']");
        browser.type("dialog [name=value]", "1GiB" + Keys.ENTER);
        browser.awaitText("tr[data-key='retention.bytes']", "1GiB (1073741824)");

        for (String name : List.of("cleanup.policy", "compression.type", "flush.policy", "message.timestamp.type")) {
            browser.awaitGone("dialog");
            browser.click("button[aria-label='Change " + name + "']");
            List<String> choices = browser.textsOf("dialog select option");
            assertThat(choices)
                    .hasSizeGreaterThan(1)
                    .allSatisfy(choice -> assertThat(rpc.call(
                                            "alterConfigs",
                                            "{'validateOnly':true,'topics':[{'name':'tuned','set':{'" + name + "':'"
                                                    + choice.replace("(empty)", "") + "'}}]}")
                                    .findValue("error"))
                            .isNull());
            browser.choose("dialog select", choices.get(1));
            browser.click(SUBMIT);
            browser.awaitGone("dialog");
            assertThat(config("tuned", name)).isEqualTo(choices.get(1));
        }
    }
}
