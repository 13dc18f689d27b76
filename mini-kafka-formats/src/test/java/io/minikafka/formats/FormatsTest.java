package io.minikafka.formats;

import static io.minikafka.formats.Samples.FORMATS;
import static io.minikafka.formats.Samples.avro;
import static io.minikafka.formats.Samples.jsonSchema;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.SchemaType;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.IntFunction;
import org.junit.jupiter.api.Test;

/** The bounds that all types of schemas share. */
final class FormatsTest {
    @Test
    void aSchemaHasAtMost1MiB() {
        assertThat(jsonSchema("{}" + " ".repeat((1 << 20) - 2)).text()).isEqualTo("{}");
        assertThatThrownBy(() -> jsonSchema("{'title':'" + "ä".repeat(512 << 10) + "'}"))
                .isInstanceOf(FormatException.TooLarge.class)
                .hasMessage("the schema has 1048588 bytes; allowed: 1048576");
    }

    @Test
    void itsJsonIsAtMost128Deep() {
        assertThat(jsonSchema("{'not':".repeat(127) + "{}" + "}".repeat(127)).type())
                .isEqualTo(SchemaType.JSON);
        assertThatThrownBy(() -> jsonSchema("{'not':".repeat(128) + "{}" + "}".repeat(128)))
                .hasMessage("the JSON is nested more than 128 deep");
        assertThatThrownBy(() -> avro("[".repeat(100_000))).hasMessage("the JSON is nested more than 128 deep");
    }

    @Test
    void referencesAreBoundedInNumberDepthAndSize() {
        Map<String, ParsedSchema> hundred = references(100, i -> titled("t" + i, Map.of()));
        assertThat(titled("", hundred).references()).hasSize(100);
        assertThatThrownBy(() -> titled("", references(101, i -> titled("", Map.of()))))
                .hasMessage("the schema has 101 references; allowed: 100");
        assertThatThrownBy(() -> titled(
                        "", references(100, i -> titled("t" + i, references(5, j -> titled(i + "/" + j, Map.of()))))))
                .hasMessageEndingWith("references with theirs; allowed: 500");
        assertThatThrownBy(() -> titled("", references(9, i -> titled(i + "x".repeat(500_000), Map.of()))))
                .isInstanceOf(FormatException.TooLarge.class)
                .hasMessageEndingWith("allowed: 4194304");

        ParsedSchema chain = titled("", Map.of());
        for (int i = 0; i < 32; i++) {
            chain = titled("t" + i, Map.of("left", chain, "right", chain));
        }
        Map<String, ParsedSchema> tooDeep = Map.of("below", chain);
        assertThatThrownBy(() -> titled("", tooDeep)).hasMessage("the schema has 33 levels of references; allowed: 32");
    }

    @Test
    void typesDoNotMix() {
        assertThatThrownBy(() -> titled("", Map.of("a", avro("'int'"))))
                .hasMessage("the reference a has the type AVRO; allowed: JSON");
        assertThat(jsonSchema("{}").whyNotReads(avro("'int'")))
                .singleElement()
                .asString()
                .contains("JSON", "AVRO");
    }

    @Test
    void oneLongNameIsNotRepeatedForEachPart() {
        String fields = Samples.joined(2000, i -> "{'name':'f" + i + "','type':'R'}");

        assertThatThrownBy(() -> avro("{'type':'record','name':'R','namespace':'" + "n".repeat(200_000) + "','fields':["
                        + fields + "]}"))
                .hasMessageEndingWith("use shorter names");
    }

    @Test
    void aMessageDoesNotSpeakOfTheJsonLibrary() {
        for (String text : List.of("NaN", "-Infinity", "+1", "[", "[}", "]", "/* */1", "1".repeat(2000))) {
            assertThatThrownBy(() -> jsonSchema("{}").encode(text, ""))
                    .hasMessageStartingWith("the text is not JSON")
                    .message()
                    .doesNotContain("`", "Feature", "Source");
        }
    }

    @Test
    void aMessageStaysShort() {
        assertThatThrownBy(() -> avro("{'doc':'" + "😀".repeat(10_000) + "'}"))
                .message()
                .hasSizeLessThan(1010)
                .contains("No type");
    }

    private static ParsedSchema titled(String title, Map<String, ParsedSchema> references) {
        return FORMATS.parse(SchemaType.JSON, "{\"title\":\"" + title + "\"}", references);
    }

    private static Map<String, ParsedSchema> references(int count, IntFunction<ParsedSchema> schema) {
        Map<String, ParsedSchema> references = new HashMap<>();
        for (int i = 0; i < count; i++) {
            references.put("r" + i, schema.apply(i));
        }
        return references;
    }
}
