package io.minikafka.formats.avro;

import static io.minikafka.formats.Samples.FORMATS;
import static io.minikafka.formats.Samples.avro;
import static io.minikafka.formats.Samples.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.SchemaType;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Names, defaults and logical types. */
final class AvroRulesTest {
    private static ParsedSchema record(String fields) {
        return avro("{'type':'record','name':'R','fields':[" + fields + "]}");
    }

    /** Expands {@code decimal(4,2)} and {@code long:timestamp-millis}. */
    private static ParsedSchema type(String shortForm) {
        return avro(shortForm
                .replaceAll(
                        "decimal\\((\\d+),(\\d+)\\)",
                        "{'type':'bytes','logicalType':'decimal','precision':$1,'scale':$2}")
                .replaceAll("(int|long|string):([a-z-]+)", "{'type':'$1','logicalType':'$2'}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'string'                                    | null       | ''
            ['null','int']                              | 'null'     | 7
            'int'                                       | ''         | -1
            'int'                                       | 3000000000 | 0
            'long'                                      | 1.5        | 3000000000
            'boolean'                                   | 'false'    | false
            'double'                                    | null       | 'NaN'
            'bytes'                                     | '€'        | 'ÿ'
            {'type':'long','logicalType':'timestamp-millis'} | '2026-01-01T00:00:00Z' | 0
            {'type':'fixed','name':'F','size':2}        | 'a'        | 'ab'
            {'type':'enum','name':'E','symbols':['A']}  | 'B'        | 'A'
            {'type':'array','items':'int'}              | [1,'2']    | [1]
            {'type':'map','values':'int'}               | []         | {}
            {'type':'record','name':'S','fields':[{'name':'c','type':'int'},{'name':'d','type':'int','default':1}]} | {} | {'c':1}
            """)
    void aDefaultOfTheWrongTypeIsAViolationAndNoDefault(String type, String wrong, String right) {
        ParsedSchema invalid = record("{'name':'b','type':" + type + ",'default':" + wrong + "}");
        ParsedSchema valid = record("{'name':'b','type':" + type + ",'default':" + right + "}");

        assertThat(invalid.violations())
                .singleElement()
                .asString()
                .startsWith("the default of the field b in R is " + json(wrong));
        assertThat(invalid.whyNotReads(record(""))).singleElement().asString().contains("no value of its type");
        assertThat(valid.violations()).isEmpty();
        assertThat(valid.whyNotReads(record(""))).isEmpty();
    }

    @Test
    void aNumberInQuotesIsNoDefaultOfADecimal() {
        String field =
                "{'name':'b','type':{'type':'bytes','logicalType':'decimal','precision':12,'scale':2},'default':'%s'}";

        assertThat(record(field.formatted("0.00")).whyNotReads(record(""))).hasSize(1);
        assertThat(record(field.formatted("")).whyNotReads(record(""))).hasSize(1);
        assertThat(record(field.formatted("\\u0000")).whyNotReads(record(""))).isEmpty();
    }

    @Test
    void aDefaultThatNeedsItselfIsAViolation() {
        assertThat(record("{'name':'r','type':'R','default':{}}").violations()).hasSize(1);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            {'type':'record','name':'R','fields':[{'name':'a-b','type':'int'}]} | a-b
            {'type':'record','name':'1st','fields':[]}                          | 1st
            {'type':'fixed','name':'F','namespace':'my-shop.v1','size':1}       | my-shop
            ['null',{'type':'enum','name':'E','symbols':['NOT PAID']}]          | NOT PAID
            """)
    void anInvalidNameIsAViolation(String schema, String name) {
        assertThat(avro(schema).violations()).singleElement().asString().startsWith("the name \"" + name + "\"");
    }

    @Test
    void theViolationsOfAReferenceAreNotThoseOfItsUser() {
        assertThat(FORMATS.parse(
                                SchemaType.AVRO,
                                json("['null','R']"),
                                Map.of("R", record("{'name':'a-b','type':'int'}")))
                        .violations())
                .isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            decimal(9,4)                     | decimal(9,2)                   | false
            decimal(4,2)                     | decimal(9,2)                   | false
            decimal(12,2)                    | decimal(9,2)                   | true
            ['null',decimal(9,4),'string']   | ['null',decimal(9,2)]          | false
            'string'                         | decimal(9,2)                   | false
            decimal(9,2)                     | string:uuid                    | false
            long:timestamp-micros            | long:timestamp-millis          | false
            ['double',long:timestamp-micros] | long:timestamp-millis          | false
            long:local-timestamp-millis      | long:timestamp-millis          | false
            long:time-micros                 | int:time-millis                | false
            [long:timestamp-millis,'double'] | int:date                       | false
            [long:timestamp-millis,int:date] | int:date                       | true
            long:timestamp-millis            | 'long'                         | true
            'long'                           | long:timestamp-millis          | true
            string:uuid                      | 'string'                       | true
            """)
    void aLogicalTypeKeepsItsMeaning(String reader, String writer, boolean reads) {
        List<String> reasons = type(reader).whyNotReads(type(writer));

        assertThat(reasons).hasSize(reads ? 0 : 1).allMatch(reason -> reason.contains("would misread"));
    }
}
