package io.minikafka.formats.json;

import static io.minikafka.formats.Samples.joined;
import static io.minikafka.formats.Samples.jsonSchema;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.ParsedSchema;
import java.util.function.IntFunction;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Schemas and changes that real registries have. */
final class OrdinaryChangesTest {
    private static final String CLOSED = "{'$schema':'https://json-schema.org/draft/2020-12/schema',%s"
            + "'allOf':[{'$ref':'#/$defs/a'}],'$defs':{'a':{'properties':{%s}}},'unevaluatedProperties':false}";

    @Test
    void theDocumentationOfAnySchemaMayChange() {
        ParsedSchema before = jsonSchema(CLOSED.formatted("'description':'old',", "'id':{'type':'string'}"));
        ParsedSchema after = jsonSchema(CLOSED.formatted("'title':'new',", "'id':{'type':'string','description':'x'}"));

        assertThat(after.whyNotReads(before)).isEmpty();
        assertThat(before.whyNotReads(after)).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(strings = {"'description':{'const':'%s'}", "'id':{'const':{'description':'%s'}}"})
    void aPropertyOrConstantWithTheNameOfDocumentationMayNot(String property) {
        ParsedSchema before = jsonSchema(CLOSED.formatted("", property.formatted("old")));
        ParsedSchema after = jsonSchema(CLOSED.formatted("", property.formatted("new")));

        assertThat(after.whyNotReads(before)).isNotEmpty();
    }

    @Test
    void aUnionOfHundredsOfEventsGetsAnotherOne() {
        ParsedSchema before = events(IntStream.range(0, 500));

        assertThat(events(IntStream.range(0, 501)).whyNotReads(before)).isEmpty();
        assertThat(events(IntStream.range(-1, 500)).whyNotReads(before)).isEmpty();
    }

    @Test
    @Tag("long")
    void aSchemaOf630KilobytesGetsAnotherProperty() {
        String closed = "{'type':'object','additionalProperties':false,'properties':{%s}}";
        IntFunction<String> property = i -> "'p" + i + "':{'type':'string'}";
        ParsedSchema before = jsonSchema(closed.formatted(joined(24_000, property)));

        assertThat(before.textBytes()).isGreaterThan(630_000);
        assertThat(jsonSchema(closed.formatted(joined(24_001, property))).whyNotReads(before))
                .isEmpty();
    }

    @Test
    void aNewChoiceMustNotMatchAnOldEvent() {
        assertThat(events(IntStream.of(0, 1, 2, 1)).whyNotReads(events(IntStream.of(0, 1, 2))))
                .singleElement()
                .asString()
                .contains("several choices");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "'$schema':'http://json-schema.org/2019-09/schema#','properties':{'a':{'type':'string'}}",
                "'$schema':'http://json-schema.org/draft/2020-12/schema#','properties':{'a':{'type':'string'}}",
                "'$schema':'https://json-schema.org/draft/2019-09/schema','properties':{'a':{'$id':'#/properties/a','type':'string'}}"
            })
    void theHabitsOfGeneratorsAreTakenInTheNewerDrafts(String keywords) {
        ParsedSchema schema = jsonSchema("{" + keywords + ",'unevaluatedProperties':false}");

        assertThat(schema.encode("{\"a\":\"text\"}", "")).isNotEmpty();
        assertThatThrownBy(() -> schema.encode("{\"a\":1}", "")).isInstanceOf(FormatException.class);
        assertThatThrownBy(() -> schema.encode("{\"b\":1}", "")).isInstanceOf(FormatException.class);
    }

    private static ParsedSchema events(IntStream kinds) {
        String event =
                "{'type':'object','required':['kind'],'properties':{'kind':{'const':'e%d'},'id':{'type':'string'}}}";
        return jsonSchema(kinds.mapToObj(event::formatted).collect(Collectors.joining(",", "{'oneOf':[", "]}")));
    }
}
