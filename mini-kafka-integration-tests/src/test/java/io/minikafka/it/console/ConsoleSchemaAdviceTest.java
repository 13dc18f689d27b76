package io.minikafka.it.console;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.doubles.RawClient;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** What the pages about schemas advise can be done on them, and their examples are valid. */
@Tag("browser")
final class ConsoleSchemaAdviceTest extends ConsoleTestBase {
    private static final String SETTINGS = "dialog:last-of-type:not(.roomy) ";

    @Test
    void aRefusedSchemaCanBeSavedAfterThePolicyAndTheModeThatTheCheckNames() {
        String schema = "{\"type\":\"object\",\"properties\":{%s}}";
        rpc.call(
                "registerSchema",
                Map.of("subject", "open-value", "schemaType", "JSON", "schema", schema.formatted("")));
        open("schemas/open-value");
        browser.clickText("#main", "Add a version");
        browser.type("dialog textarea", schema.formatted("\"a\":{\"type\":\"string\"}"));
        browser.click("#check");
        browser.awaitText("#checked", "policy LENIENT");

        change("policy", "LENIENT");
        browser.awaitText("#checked", "It will be version 2");
        rpc.call("alterSubjects", "{'subject':'open-value','mode':'READONLY'}");
        browser.click("#check");
        browser.awaitText("#checked", "needs the mode READWRITE");
        change("mode", "READWRITE");
        browser.awaitText("#checked", "It will be version 2");
        browser.click("dialog [type=submit]");

        browser.awaitText("body", "The schema is version 2 of open-value");
    }

    private void change(String setting, String value) {
        browser.clickText("#checked", "Change the subject’s settings");
        browser.choose(SETTINGS + "[name=" + setting + "]", value);
        browser.click(SETTINGS + "[type=submit]");
        browser.awaitGone(SETTINGS);
    }

    @Test
    void theExampleOfAJsonSchemaKeepsItsBounds() throws IOException {
        List<String> parts = new ArrayList<>(List.of(
                "'type':'number','exclusiveMinimum':0,'maximum':0.5",
                "'type':'number','exclusiveMinimum':0.1,'exclusiveMaximum':0.2",
                "'type':'number','exclusiveMinimum':0.2,'multipleOf':0.1",
                "'type':'integer','minimum':1,'multipleOf':1.5",
                "'type':'integer','allOf':[{'minimum':3},{'multipleOf':2}]",
                "'type':'string','allOf':[{'minLength':9}]",
                "'type':'array','items':{'type':'string'},'maxItems':0",
                "'type':'array','items':{'type':'integer','minimum':2},'minItems':3,'uniqueItems':true",
                "'type':'array','items':{'type':'string'},'minItems':2,'uniqueItems':true",
                "'type':'array','items':[{'type':'string'},{'type':'boolean'}],'minItems':2",
                "'type':'object','required':['a'],'additionalProperties':{'type':'integer'}",
                "'allOf':[{'properties':{'a':{'type':'string'}}},{'type':'object','required':['a']}]",
                "'properties':{'a':{'type':'string'}},'oneOf':[{'type':'object','required':['a']}]",
                "'type':'object','properties':{'never':false}"));
        for (String type : List.of("integer", "number")) {
            for (String step : List.of("", ",'multipleOf':2")) {
                for (double from : new double[] {-9, -4, -0.5, 0, 2.5}) {
                    for (String low : List.of("", ",'minimum':" + from, ",'exclusiveMinimum':" + from)) {
                        for (String high :
                                List.of("", ",'maximum':" + (from + 4), ",'exclusiveMaximum':" + (from + 4))) {
                            parts.add("'type':'" + type + "'" + step + low + high);
                        }
                    }
                }
            }
        }
        String schema = IntStream.range(0, parts.size())
                .mapToObj(i -> "'p" + i + "':{" + parts.get(i) + "}")
                .collect(Collectors.joining(",", "{'type':'object','properties':{", "}}"))
                .replace('\'', '"');
        rpc.createTopic("bounded", 1);
        rpc.call("registerSchema", Map.of("subject", "bounded-value", "schemaType", "JSON", "schema", schema));
        open("topics/bounded");
        browser.click("#produce");
        browser.find("dialog [name=value-subject]");

        browser.click("dialog footer [type=submit]:last-child");

        browser.await()
                .until(d -> browser.all("dialog").isEmpty()
                        || !browser.textOf("dialog .error").isEmpty());
        assertThat(browser.textOf("dialog .error")).isEmpty();
        JsonNode decoded = rpc.call("decodeRecords", Map.of("records", List.of(rpc.record("bounded", 0))));
        assertThat(RawClient.JSON.readTree(decoded.at("/records/0/value/json").asText()))
                .hasSize(parts.size());
    }
}
