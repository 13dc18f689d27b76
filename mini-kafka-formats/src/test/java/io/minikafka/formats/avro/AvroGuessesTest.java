package io.minikafka.formats.avro;

import static io.minikafka.formats.Samples.avro;
import static io.minikafka.formats.Samples.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.ParsedSchema;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A value is stored as what it says, or it is refused. */
final class AvroGuessesTest {
    private static ParsedSchema schema(String text) {
        return avro(
                text.replace("DECIMAL", "{'type':'bytes','logicalType':'decimal','precision':12,'scale':2}")
                        .replace("OPENED", "{'type':'record','name':'a.Opened','fields':[{'name':'id','type':'int'}]}")
                        .replace("CLOSED", "{'type':'record','name':'a.Closed','fields':[{'name':'id','type':'int'}]}")
                        .replace(
                                "NOTED",
                                "{'type':'record','name':'Noted','fields':[{'name':'id','type':'int'},{'name':'n','type':'int','default':0}]}"));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            DECIMAL                                   | 'n/a'              | a number of at most 12 digits
            DECIMAL                                   | 'null'             | a number of at most 12 digits
            DECIMAL                                   | ''                 | a number of at most 12 digits
            DECIMAL                                   | {'@base64':'AQ=='} | a number of at most 12 digits
            ['null',DECIMAL]                          | 'none'             | null or a number
            {'type':'fixed','name':'F','size':3,'logicalType':'decimal','precision':4} | 'null' | a number of at most 4 digits
            {'type':'bytes','logicalType':'decimal','scale':2}       | 'null' | the bytes of a decimal
            {'type':'bytes','logicalType':'decimal','precision':500} | '1234' | the bytes of a decimal
            {'type':'bytes','logicalType':'big-decimal'}             | 'null' | the bytes of a decimal
            'bytes'                                   | 'n/a'              | bytes in base64
            {'type':'bytes','logicalType':'big-decimal'}             | 'N/A'  | the bytes of a decimal
            {'type':'bytes','logicalType':'big-decimal'}             | ''     | the bytes of a decimal
            ['bytes','string']                        | 'Anna'             | may be a string or bytes in base64
            [OPENED,CLOSED]                           | {'@type':'Lost','id':1} | an object with the @type
            {'type':'record','name':'R','fields':[{'name':'a','type':DECIMAL,'default':'0.00'}]} | {} | the default is
            {'type':'record','name':'R','fields':[{'name':'a','type':DECIMAL,'default':''}]}     | {} | the default is
            {'type':'record','name':'R','fields':[{'name':'a','type':'bytes','default':'€'}]}    | {} | the default is
            """)
    void aValueThatWouldBecomeAnotherIsRefused(String schema, String value, String message) {
        assertThatThrownBy(() -> schema(schema).encode(json(value), ""))
                .isInstanceOf(FormatException.class)
                .hasMessageContaining(message);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            [DECIMAL,'string']                            | 'null'                      | 02086e756c6c
            ['bytes','string']                            | 'Mac'                       | 02064d6163
            ['bytes','string']                            | 'yv4='                      | 0004cafe
            ['string','bytes']                            | 'abcd'                      | 000861626364
            ['bytes',{'type':'enum','name':'E','symbols':['PAID']}] | 'PAID'            | 0200
            ['bytes',{'type':'enum','name':'E','symbols':['PAID']}] | 'yv4='            | 0004cafe
            ['float','long']                              | 16777217                    | 0282808010
            ['double','long']                             | 5                           | 020a
            ['double',DECIMAL]                            | 0.5                         | 00000000000000e03f
            ['float',DECIMAL]                             | 1234567.89                  | 0208075bcd15
            [DECIMAL,'int']                               | 5                           | 020a
            [{'type':'int','logicalType':'date'},'long']  | 5                           | 020a
            [OPENED,CLOSED]                               | {'@type':'a.Closed','id':1} | 0202
            [OPENED,CLOSED]                               | {'id':1}                    | 0002
            [{'type':'record','name':'T','fields':[{'name':'id','type':'string'}]},CLOSED] | {'id':1} | 0202
            [NOTED,CLOSED]                                | {'id':1}                    | 0202
            [NOTED,{'type':'map','values':'int'}]         | {'id':1}                    | 02020469640200
            [{'type':'map','values':'int'},CLOSED]        | {'id':1}                    | 0202
            {'type':'bytes','logicalType':'big-decimal'}  | 'AgEE'                      | 020104
            {'type':'bytes','logicalType':'decimal'}      | 'yv4='                      | cafe
            """)
    void whatIsDecodedIsEncodedToTheSameBytes(String schema, String value, String bytes) {
        assertThat(HexFormat.of().formatHex(schema(schema).encode(json(value), "")))
                .isEqualTo(bytes);
        assertThat(schema(schema).decode(ByteBuffer.wrap(HexFormat.of().parseHex(bytes))))
                .isEqualTo(json(value));
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            ['bytes','string']                       | {'@text':'abcd'}            | 020861626364 | 'abcd'
            ['bytes','string']                       | {'@base64':'abcd'}          | 000669b71d   | 'abcd'
            ['string','bytes']                       | {'@base64':'yv4='}          | 0204cafe     | 'yv4='
            {'type':'bytes','logicalType':'decimal'} | {'@base64':'abcd'}          | 69b71d       | 'abcd'
            DECIMAL                                  | {'@base64':''}              | ``           | ''
            [OPENED,CLOSED]                          | {'@type':'a.Opened','id':1} | 0002         | {'id':1}
            """)
    void aMarkChoosesTheBranchAndIsNotPrinted(String schema, String value, String bytes, String printed) {
        byte[] encoded = schema(schema).encode(json(value), "");

        assertThat(HexFormat.of().formatHex(encoded)).isEqualTo(bytes);
        assertThat(schema(schema).decode(ByteBuffer.wrap(encoded))).isEqualTo(json(printed));
    }

    @Test
    void aUnionWithOneFittingBranchConvertsAndAppliesDefaults() {
        assertThat(schema("['null',DECIMAL]").encode("5", "")).containsExactly(2, 4, 1, -12);
        assertThat(schema("['null',NOTED]").encode(json("{'id':1}"), "")).containsExactly(2, 2, 0);
    }
}
