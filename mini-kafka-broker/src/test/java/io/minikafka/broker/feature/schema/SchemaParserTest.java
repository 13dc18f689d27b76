package io.minikafka.broker.feature.schema;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.formats.ParseMode;
import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.schema.Schema;
import io.minikafka.common.schema.SchemaReference;
import io.minikafka.common.schema.SchemaVersion;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a parsed schema comes from the cache. */
final class SchemaParserTest {
    private static final Schema OUTER = new Schema(SchemaType.AVRO, "outer", List.of(new SchemaReference("r", "a", 1)));

    /** The text of a result shows which references the schema has got. */
    private final SchemaParser parser = new SchemaParser(
            () -> (type, text, references, mode, heap) -> new WordsSchema(
                    type,
                    references.values().stream()
                            .map(ParsedSchema::text)
                            .collect(Collectors.joining(" ", text + " ", "")),
                    references,
                    () -> {}),
            Long.MAX_VALUE,
            Long.MAX_VALUE);

    private static SchemaVersion version(String subject, int number, String text) {
        return new SchemaVersion(subject, number, 1, "", false, new Schema(SchemaType.AVRO, text));
    }

    private ParsedSchema parse(SchemaVersion... referenced) {
        return parser.parse(OUTER, List.of(referenced), ParseMode.RECORDS);
    }

    @Test
    void aSchemaWithTheSameReferencesIsParsedOnce() {
        assertThat(parse(version("a", 1, "x"))).isSameAs(parse(version("a", 1, "x")));
    }

    @ParameterizedTest
    @CsvSource({"b,1", "a,2"})
    void theSameTextsUnderOtherNamesAreOtherReferences(String subject, int number) {
        ParsedSchema swapped = parse(version(subject, number, "x"), version("a", 1, "y"));
        ParsedSchema straight = parse(version("a", 1, "x"), version(subject, number, "y"));

        assertThat(swapped.text()).isEqualTo("outer y");
        assertThat(straight.text()).isEqualTo("outer x");
    }
}
