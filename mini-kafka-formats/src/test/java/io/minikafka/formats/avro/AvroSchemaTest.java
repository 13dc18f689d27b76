package io.minikafka.formats.avro;

import static io.minikafka.formats.Samples.FORMATS;
import static io.minikafka.formats.Samples.avro;
import static io.minikafka.formats.Samples.joined;
import static io.minikafka.formats.Samples.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.SchemaType;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AvroSchemaTest {
    private static final String CUSTOMER =
            "{'type':'record','name':'Customer','namespace':'shop','fields':[{'name':'name','type':'string'}]}";
    private static final String ORDER =
            "{'type':'record','name':'Order','namespace':'shop','doc':'ä','fields':[{'name':'customer','type':['null',%s]},"
                    + "{'name':'count','type':'int','default':1,'aliases':['n']}]}";
    private static final String LIST = "{'type':'record','name':'L','fields':[{'name':'next','type':['null','L']}]}";

    @Test
    void theFingerprintNeverChanges() {
        assertThat(avro(ORDER.formatted(CUSTOMER)).fingerprint(false))
                .isEqualTo("9ec1d737953d880d98077b7bca31bc32055b9e6c70f0b952f41c00135137a269");
        assertThat(avro(AvroFuzz.ALL_TYPES).fingerprint(false))
                .isEqualTo("907f54a74e09b5aca8d7b65668f16620151a5bd5407227b89912a32e7cdd1536");
    }

    @Test
    void spellingAndReferencesDoNotChangeTheFingerprint() {
        ParsedSchema respelled = avro(
                "// a customer\n{ 'fields': [{'type': {'type': 'string'}, 'name': 'name'}], 'name': 'shop.Customer', 'type': 'record' }");
        ParsedSchema referring = parse(ORDER.formatted("'Customer'"), Map.of("shop.Customer", respelled));

        assertThat(respelled.text()).startsWith(json("{'fields':[{'type':{'type':'string'},"));
        assertThat(referring.fingerprint(false))
                .isEqualTo(avro(ORDER.formatted(CUSTOMER)).fingerprint(false));
        assertThat(referring.fingerprint(false))
                .isNotEqualTo(avro(ORDER.formatted(CUSTOMER).replace("ä", "a")).fingerprint(false));
    }

    @Test
    void aTypeMayComeThroughSeveralReferences() {
        ParsedSchema customer = avro(CUSTOMER);
        ParsedSchema order = parse(ORDER.formatted("'Customer'"), Map.of("shop.Customer", customer));

        ParsedSchema union =
                parse("['shop.Order','shop.Customer']", Map.of("shop.Order", order, "shop.Customer", customer));

        assertThat(union.encode(json("{'name':'A'}"), "")).isEqualTo(hex("020241"));
        assertThat(parse("'shop.Customer'", Map.of("shop.Order", order)).fingerprint(false))
                .isEqualTo(customer.fingerprint(false));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'shop.Customer'                                            | shop.Customer; define this type, or add a reference
            {'type':'array','items':'strin'}                           | strin; define this type
            {'type':'record','name':'R'}                               | Record has no fields
            {'type':'record','name':'R','fields':[                     | not JSON in line 1
            'int' 'int'                                                | more text follows the JSON value in line 1, column 7
            ['int','int']                                              | Duplicate in union
            {'type':'enum','name':'E','symbols':[1]}                   | a symbol of E is no text
            ``                                                         | the text is empty
            """)
    void anInvalidSchemaIsRefusedWithItsCause(String text, String cause) {
        assertThatThrownBy(() -> avro(text)).isInstanceOf(FormatException.class).hasMessageContaining(cause);
    }

    @Test
    void namesAndDefaultsOfOldSchemasLoad() {
        ParsedSchema old =
                avro("{'type':'record','name':'my-record','fields':[{'name':'a b','type':'int','default':null}]}");

        assertThat(decode(old, "02")).isEqualTo(json("{'a b':1}"));
        assertThatThrownBy(() -> old.encode("{}", "")).hasMessage("at /a b: the default is null; expected: int");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'bytes'                                                                     | 'yv4='                     | cafe
            ['null','bytes']                                                            | 'yv4='                     | 0204cafe
            ['null','int','long']                                                       | 4294967296                 | 048080808020
            ['float','double']                                                          | 0.5                        | 000000003f
            ['float','double']                                                          | 0.1234567891               | 02df56a737dd9abf3f
            'double'                                                                    | -0.0                       | 0000000000000080
            'float'                                                                     | 'NaN'                      | 0000c07f
            'string'                                                                    | '😀'                       | 08f09f9880
            {'type':'int','logicalType':'date'}                                         | '1969-12-31'               | 01
            {'type':'int','logicalType':'time-millis'}                                  | '00:00:00.001'             | 02
            {'type':'int','logicalType':'time-millis'}                                  | -1                         | 01
            {'type':'long','logicalType':'time-micros'}                                 | '00:00:00.000001'          | 02
            {'type':'long','logicalType':'timestamp-millis'}                            | '1969-12-31T23:59:59.999Z' | 01
            {'type':'long','logicalType':'timestamp-nanos'}                             | '1970-01-01T00:00:00.000000001Z' | 02
            {'type':'long','logicalType':'local-timestamp-micros'}                      | '1970-01-01T00:00:00'      | 00
            [{'type':'bytes','logicalType':'decimal','precision':4,'scale':2}]          | 12.30                      | 000404ce
            {'type':'fixed','name':'F','size':3,'logicalType':'decimal','precision':4,'scale':2} | -0.01             | ffffff
            {'type':'fixed','name':'F','size':16,'logicalType':'uuid'}  | '00112233-4455-6677-8899-aabbccddeeff'     | 00112233445566778899aabbccddeeff
            {'type':'fixed','name':'F','size':12,'logicalType':'duration'} | {'months':1,'days':2,'milliseconds':4294967295} | 0100000002000000ffffffff
            """)
    void valuesArePlainJson(String schema, String value, String bytes) {
        assertThat(HexFormat.of().formatHex(avro(schema).encode(json(value), "")))
                .isEqualTo(bytes);
        assertThat(decode(avro(schema), bytes)).isEqualTo(json(value));
    }

    @Test
    void aMissingFieldTakesItsDefault() {
        ParsedSchema schema = avro(
                "{'type':'record','name':'R','fields':[{'name':'b','type':'bytes','default':'\\u00ff'},"
                        + "{'name':'u','type':['null','int'],'default':null},{'name':'d','type':{'type':'int','logicalType':'date'},'default':1}]}");

        assertThat(schema.encode("{}", "")).isEqualTo(hex("02ff0002"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'customer':{'name':7}}           | at /customer/name: the value is 7; expected: string
            {'customer':{}}                   | at /customer/name: the field is missing and has no default; expected: string
            {'customer':'Ann'}                | at /customer: the value is 'Ann'; expected: null or an object for shop.Customer
            {'customer':null,'cuont':1}       | at /cuont: shop.Order has no such field
            {'customer':null,'count':1.5}     | at /count: the value is 1.5; expected: int
            {'customer':null,'count':3000000000} | at /count: the value is 3000000000; expected: int
            {'count':1e999999999}             | the number 1e999999999 has an exponent beyond 1000
            """)
    void aValueThatDoesNotFitIsNamedWithItsPath(String value, String message) {
        assertThatThrownBy(() -> avro(ORDER.formatted(CUSTOMER)).encode(json(value), ""))
                .hasMessage(json(message));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'type':'bytes','logicalType':'decimal','precision':4,'scale':2} | 1.234   | at most 4 digits, 2 of them after the point
            {'type':'bytes','logicalType':'decimal','precision':4,'scale':2} | 100     | at most 4 digits
            {'type':'bytes','logicalType':'decimal','precision':4,'scale':2} | '12'    | at most 4 digits
            {'type':'long','logicalType':'timestamp-millis'} | '2026-01-01T00:00:00.0001Z' | a timestamp-millis such as
            'float'                                                          | 1e39    | expected: float
            """)
    void nothingIsRoundedInSilence(String schema, String value, String message) {
        assertThatThrownBy(() -> avro(schema).encode(json(value), "")).hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'int'                            | 0000         | 1 bytes follow the Avro value
            'double'                         | 00           | at /: the payload ends too early
            'boolean'                        | 02           | a boolean is 2; allowed: 0 to 1
            'string'                         | feffffff0f   | a length is 2147483647; allowed: 0 to 0
            'string'                         | 02ff         | not UTF-8
            ['null']                         | 02           | the index of a branch is 1
            {'type':'array','items':'null'}  | 80897a80897a | more than 1000000 steps
            """)
    void bytesThatDoNotFitAreRefused(String schema, String bytes, String message) {
        assertThatThrownBy(() -> decode(avro(schema), bytes))
                .isInstanceOf(FormatException.class)
                .hasMessageContaining(message);
    }

    @Test
    void aBlockMayNameItsSize() {
        assertThat(decode(avro("{'type':'array','items':'int'}"), "0304020400")).isEqualTo("[1,2]");
    }

    @Test
    void dataIsAtMost100Deep() {
        assertThat(avro(LIST).encode(decode(avro(LIST), "02".repeat(99) + "00"), ""))
                .hasSize(100);
        assertThatThrownBy(() -> decode(avro(LIST), "02".repeat(100) + "00"))
                .hasMessageEndingWith("nested more than 100 deep");
        assertThatThrownBy(() -> avro("{'type':'record','name':'L','fields':[{'name':'l','type':'L','default':{}}]}")
                        .encode("{}", ""))
                .hasMessageEndingWith("nested more than 100 deep");
    }

    @Test
    void aFewBytesDoNotBecomeEndlessJson() {
        ParsedSchema schema = avro("{'type':'array','items':{'type':'record','name':'R','fields':[{'name':'"
                + "n".repeat(10_000) + "','type':'null'}]}}");

        assertThatThrownBy(() -> decode(schema, "80897a00")).hasMessageEndingWith("more than 16777216 bytes");
    }

    @Test
    void aReasonNamesTheFieldInsideAUnionAndARemedy() {
        ParsedSchema writer = avro(ORDER.formatted(CUSTOMER));
        ParsedSchema reader = avro(ORDER.formatted(CUSTOMER.replace("'name':'name'", "'name':'email'"))
                .replace("'int'", "'string'"));

        assertThat(reader.whyNotReads(writer))
                .containsExactly(
                        "at /customer/email: the writer lacks this field, and the reader has no default for it; give it one",
                        "at /count: the reader's string cannot read the writer's int; keep the type, or give the reader a union of both");
    }

    @Test
    void aTypeThatIsUsedTwiceOnEachLevelGivesOneReason() {
        String levels = "[{'type':'record','name':'R0','fields':[{'name':'leaf','type':'%s'}]},"
                + joined(
                        60,
                        i ->
                                "{'type':'record','name':'R%d','fields':[{'name':'a','type':'R%d'},{'name':'b','type':'R%d'}]}"
                                        .formatted(i + 1, i, i))
                + "]";

        assertThat(avro(levels.formatted("int")).whyNotReads(avro(levels.formatted("long"))))
                .hasSize(1);
    }

    @Test
    void aComparisonEndsAfterItsSteps() {
        ParsedSchema wide = avro("[" + joined(2000, i -> "{'type':'fixed','name':'F" + i + "','size':1}") + "]");

        assertThat(wide.whyNotReads(wide)).singleElement().asString().contains("more than 1000000 steps");
    }

    private static ParsedSchema parse(String text, Map<String, ParsedSchema> references) {
        return FORMATS.parse(SchemaType.AVRO, json(text), references);
    }

    private static String decode(ParsedSchema schema, String bytes) {
        return schema.decode(ByteBuffer.wrap(hex(bytes)));
    }

    private static byte[] hex(String digits) {
        return HexFormat.of().parseHex(digits);
    }
}
