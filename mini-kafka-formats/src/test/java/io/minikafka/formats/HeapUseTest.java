package io.minikafka.formats;

import static io.minikafka.formats.Samples.FORMATS;
import static io.minikafka.formats.Samples.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.HeapUse;
import io.minikafka.common.formats.ParseMode;
import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.SchemaType;
import java.lang.management.ManagementFactory;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Compares the estimates of the formats with what their libraries really retain. A new version of a library can change that. */
@Tag("long")
final class HeapUseTest {
    private static final int PARTS = 5000;
    private static final String LONG_NAME = "x".repeat(400);

    /** A schema has many parts between its head and its tail. In a part, % is its number. */
    enum Shape {
        JSON_PROPERTIES("{'properties':{", "'a%':{'type':'string'},", "'z':{}}}"),
        JSON_CHOICES("{'anyOf':[", "{'const':%},{},{'not':{}},", "true]}"),
        JSON_PATTERNS(
                "{'additionalProperties':false,'patternProperties':{",
                "'a|b|c|%':{'pattern':'[a-z]+(b|c)'},",
                "'z':{}}}"),
        JSON_PATTERNS_OF_ANY_CASE("{'anyOf':[", "{'pattern':'(?i:abk[а-я]\\\\b%)'},", "true]}"),
        JSON_TRANSLATED_PATTERNS("{'anyOf':[", "{'pattern':'....\\\\s\\\\b\\\\S%'},", "true]}"),
        JSON_IDS("{'$id':'http://a/" + LONG_NAME + "/','anyOf':[", "{'$id':'a%'},", "true]}"),
        JSON_REFS("{'definitions':{'d':{'type':'string'}},'anyOf':[", "{'$ref':'#/definitions/d'},", "true]}"),
        JSON_ENUM("{'enum':[", "%,'%',%.5,", "0]}"),
        AVRO_FIELDS(
                "{'type':'record','name':'R','fields':[",
                "{'name':'a%','type':['null','int','long','bytes']},",
                "{'name':'z','type':'int'}]}"),
        AVRO_ALIASES(
                "{'type':'fixed','name':'F','size':1,'namespace':'" + LONG_NAME + "','aliases':[", "'a%',", "'z']}"),
        AVRO_PROPERTIES("{'type':'int','x':[", "{},{'a':%},", "0]}"),
        PROTOBUF_FIELDS("syntax='proto3'; package " + LONG_NAME + "; message M {", "M a% = %;", "}"),
        PROTOBUF_MAPS("syntax='proto3'; message M {", "map<bool,M> a% = %;", "}"),
        PROTOBUF_OPTIONS(
                "import 'confluent/meta.proto'; message M { option (confluent.message_meta) = {",
                "params{key:'a%'} tags:'%'",
                "}; }");

        final String text;

        Shape(String head, String part, String tail) {
            text = json(IntStream.rangeClosed(1, PARTS)
                    .mapToObj(i -> part.replace("%", Integer.toString(i)))
                    .collect(Collectors.joining("", head, tail)));
        }

        ParsedSchema parse(HeapUse heap) {
            SchemaType type = SchemaType.valueOf(name().substring(0, name().indexOf('_')));
            return FORMATS.parse(type, text, Map.of(), ParseMode.RECORDS, heap);
        }
    }

    @ParameterizedTest
    @EnumSource
    void theEstimateIsAtLeastWhatIsRetained(Shape shape) {
        HeapUse heap = HeapUse.unlimited();
        use(shape.parse(heap)); // also loads the classes

        assertThat(Stream.generate(() -> retained(shape)).limit(3).anyMatch(bytes -> bytes < heap.bytes()))
                .as("one of three measurements, which other threads may disturb, is below %d", heap.bytes())
                .isTrue();
    }

    private static long retained(Shape shape) {
        List<ParsedSchema> kept = new ArrayList<>(List.of(use(shape.parse(HeapUse.unlimited()))));
        long with = usedHeap();
        assertThat(kept).hasSize(1);
        kept.clear();
        return with - usedHeap();
    }

    @ParameterizedTest
    @EnumSource
    void parsingEndsAtTheLimit(Shape shape) {
        assertThatThrownBy(() -> shape.parse(new HeapUse(5L * shape.text.length())))
                .isInstanceOf(FormatException.TooLarge.class)
                .hasMessageContaining("bytes of the heap");
    }

    /** Each of them would otherwise compile all those below it. */
    @Test
    void aChainOfJsonReferencesIsCompiledOnce() {
        HeapUse alone = HeapUse.unlimited();
        Shape.JSON_PROPERTIES.parse(alone);
        HeapUse heap = HeapUse.unlimited();
        Map<String, ParsedSchema> below = new LinkedHashMap<>();

        for (int i = 0; i < 6; i++) {
            String text = (i == 0 ? "{" : json("{'allOf':[{'$ref':'r" + (i - 1) + "'}],"))
                    + Shape.JSON_PROPERTIES.text.substring(1);
            below = Map.of(
                    "r" + i,
                    FORMATS.parse(SchemaType.JSON, text, below, i < 5 ? ParseMode.REFERENCE : ParseMode.RECORDS, heap));
        }

        assertThat(heap.bytes()).isBetween(6 * alone.bytes(), 7 * alone.bytes());
    }

    private static ParsedSchema use(ParsedSchema schema) {
        Samples.unlessRefused(() -> {
            schema.validate(ByteBuffer.wrap(new byte[] {(byte) (schema.type() == SchemaType.JSON ? '1' : 0)}));
            return schema;
        });
        return schema;
    }

    /** The serial collector leaves some garbage in place, except in every fourth full collection. */
    private static long usedHeap() {
        long least = Long.MAX_VALUE;
        for (int i = 0; i < 4; i++) {
            System.gc();
            least = Math.min(
                    least,
                    ManagementFactory.getMemoryMXBean().getHeapMemoryUsage().getUsed());
        }
        return least;
    }
}
