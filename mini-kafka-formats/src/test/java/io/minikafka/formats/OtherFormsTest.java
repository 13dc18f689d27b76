package io.minikafka.formats;

import static io.minikafka.formats.Samples.FORMATS;
import static io.minikafka.formats.Samples.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.config.TimeText;
import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.SchemaType;
import java.nio.ByteBuffer;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The forms of a value that other programs write, and that our decoders do not. */
final class OtherFormsTest {
    private static final ParsedSchema EVENT = FORMATS.parse(SchemaType.PROTOBUF, """
            syntax = "proto3";
            import "google/protobuf/timestamp.proto";
            import "google/protobuf/any.proto";
            message Event {
              google.protobuf.Timestamp at = 1;
              repeated google.protobuf.Timestamp all = 2;
              map<string, google.protobuf.Timestamp> named = 3;
              google.protobuf.Any extra = 4;
              string note = 5;
            }
            """, Map.of());

    private static ParsedSchema avro(String text) {
        return Samples.avro(text.replaceAll(
                        "PAIR\\((.*);(.*)\\)",
                        "{'type':'record','name':'Pair','fields':[{'name':'a','type':$1},{'name':'b','type':$2}]}")
                .replace("MILLIS", "{'type':'long','logicalType':'timestamp-millis'}")
                .replace("NANOS", "{'type':'long','logicalType':'timestamp-nanos'}")
                .replace("LOCAL", "{'type':'long','logicalType':'local-timestamp-millis'}")
                .replace("DECIMAL", "{'type':'bytes','logicalType':'decimal','precision':12,'scale':2}")
                .replace("MAP", "{'type':'map','values':'string'}")
                .replace("NAMED", "{'type':'record','name':'a.Named','fields':[{'name':'string','type':'string'}]}"));
    }

    private static String stored(ParsedSchema schema, String value) {
        return schema.decode(ByteBuffer.wrap(schema.encode(json(value), ""))).replace('"', '\'');
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2026-03-04 10:15:00Z                | 2026-03-04T10:15:00Z
            2026-03-04T10:15:00+0000            | 2026-03-04T10:15:00Z
            2026-03-04 10:15:00.25+00           | 2026-03-04T10:15:00.250Z
            2026-03-04 10:15:00.2500000 +05:30  | 2026-03-04T04:45:00.250Z
            2026-03-04 10:15:00 UTC             | 2026-03-04T10:15:00Z
            2026-03-04T10:15:00,660741557+01:00 | 2026-03-04T09:15:00.660741557Z
            2026-03-04T10:15+01:00              | 2026-03-04T09:15:00Z
            Wed, 04 Mar 2026 10:15:00 -0800     | 2026-03-04T18:15:00Z
            Wed, 04 Mar 2026 10:15:00 GMT       | 2026-03-04T10:15:00Z
            Wed Mar  4 10:15:00 UTC 2026        | 2026-03-04T10:15:00Z
            Wed Mar  4 12:15:00 AM UTC 2026     | 2026-03-04T00:15:00Z
            Wed 04 Mar 2026 10:15:00 PM UTC     | 2026-03-04T22:15:00Z
            Wed  4 Mar 10:15:00 -03 2026        | 2026-03-04T13:15:00Z
            """)
    void aTimeOfADatabaseOrOfDateIsRead(String text, String instant) {
        assertThat(stored(avro("['null',NANOS]"), "'" + text + "'")).isEqualTo("'" + instant + "'");
        String event =
                "{'at':'T','all':['T'],'named':{'n':'T'},'extra':{'@type':'x/google.protobuf.Timestamp','value':'T'},'note':'%s'}"
                        .formatted(text);
        assertThat(stored(EVENT, event.replace("'T'", "'" + text + "'")))
                .isEqualTo(event.replace("'T'", "'" + instant + "'"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            2026-03-04 10:15:00             | it has no offset, so add Z
            2026-03-04T10:15:00             | it has no offset, so add Z
            Wed Mar  4 10:15:00 IST 2026    | IST does not name one offset
            2026-03-04 10:15:00+19          | +19 does not name one offset
            2026-03-04 10:15:00 GMT+1       | such as
            Thu, 04 Mar 2026 10:15:00 +0000 | such as
            Wed Mar  4 13:15:00 PM UTC 2026 | such as
            2026-02-30 10:15:00Z            | such as
            03/04/2026 10:15:00Z            | such as
            """)
    void aTimeThatIsNotCertainIsRefused(String text, String advice) {
        assertThatThrownBy(() -> stored(avro("['null',MILLIS]"), "'" + text + "'"))
                .hasMessageContaining(advice);
        assertThatThrownBy(() -> stored(EVENT, "{'at':'" + text + "'}")).hasMessageContaining(advice);
    }

    @Test
    void anyInstantIsReadInEachForm() {
        Samples.forSeeds(200, random -> {
            Instant instant = Instant.ofEpochSecond(random.nextLong(-4_000_000_000L, 8_000_000_000L));
            ZoneOffset offset = ZoneOffset.ofTotalSeconds(900 * random.nextInt(-48, 57));
            for (String form : List.of(
                    "uuuu-MM-dd HH:mm:ssx", "EEE, dd MMM uuuu HH:mm:ss xx", "EEE MMM ppd hh:mm:ss a xxx uuuu")) {
                String text = DateTimeFormatter.ofPattern(form, Locale.US).format(instant.atOffset(offset));
                assertThat(TimeText.parse(text).flatMap(TimeText::instant))
                        .as(text)
                        .contains(instant);
            }
        });
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ['null','string']                       | {'string':'a'}                  | 'a'
            ['null',MILLIS]                         | {'long':1}                      | '1970-01-01T00:00:00.001Z'
            ['null',MAP]                            | {'map':{'k':'v'}}               | {'k':'v'}
            ['null',NAMED]                          | {'a.Named':{'string':'a'}}      | {'string':'a'}
            ['null','bytes']                        | {'bytes':'Êþ'}                  | 'yv4='
            {'type':'array','items':['null','int']} | [{'int':1},null,2]              | [1,null,2]
            LOCAL                                   | '2026-03-04 10:15:00'           | '2026-03-04T10:15:00'
            ['string',MAP]                          | {'string':'a'}                  | {'string':'a'}
            ['string',NAMED]                        | {'string':'a'}                  | {'string':'a'}
            [MILLIS,'string']                       | '2026-03-04 10:15Z'             | '2026-03-04 10:15Z'
            PAIR([MILLIS,'string'];['null','int'])  | {'a':'2026-03-04 10:15Z','b':{'int':1}} | {'a':'2026-03-04 10:15Z','b':1}
            PAIR('bytes';['null','int'])            | {'a':{'@base64':'yv4='},'b':{'int':1}}  | {'a':'yv4=','b':1}
            """)
    void anotherFormAppliesOnlyIfOursDoesNotFit(String schema, String value, String stored) {
        assertThat(stored(avro(schema), value)).isEqualTo(stored);
    }

    @Test
    void aWrapperChoosesItsBranch() {
        assertThat(avro("['int','long']").encode(json("{'long':1}"), "")).containsExactly(2, 2);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ['null','string']                   | {'string':1}                       | at /string: the value is 1
            ['null','string']                   | {'int':1}                          | expected: null or string
            ['null',DECIMAL]                    | {'bytes':'n/a'}                    | a number of at most 12 digits
            ['null','bytes']                    | {'bytes':'abcd'}                   | may be base64
            ['null','bytes']                    | {'bytes':'€'}                      | bytes in base64
            PAIR('bytes';['null','int'])        | {'a':'abcd','b':{'int':1}}         | at /a: the text may be base64
            PAIR(['string',MAP];['null','int']) | {'a':{'string':'x'},'b':{'int':1}} | may name a branch
            LOCAL                               | '2026-03-04 10:15:00+01'           | without +01
            MILLIS                              | '2026-03-04T10:15:00,660741557Z'   | at most 3 digits
            """)
    void aFormThatWouldNeedAGuessIsRefused(String schema, String value, String message) {
        assertThatThrownBy(() -> stored(avro(schema), value))
                .isInstanceOf(FormatException.class)
                .hasMessageContaining(message);
    }
}
