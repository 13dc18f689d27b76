package io.minikafka.formats.json;

import static io.minikafka.formats.Samples.FORMATS;
import static io.minikafka.formats.Samples.json;
import static io.minikafka.formats.Samples.jsonSchema;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.SchemaType;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class Draft3Test {
    private static ParsedSchema draft3(String keywords) {
        return jsonSchema("{'$schema':'http://json-schema.org/draft-03/schema#'," + keywords + "}");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            'id':'http://example.org/a','required':true,'properties':{'a':{'id':'a','required':true},'b':{'required':false}} | {'a':1} | {'b':1}
            'properties':{'a':{'$ref':'#/types/x'}},'types':{'x':{'required':true}} | {'a':1}       | {}
            'properties':{'a':{'$ref':'#/types/x'}},'types':{'x':{'divisibleBy':2}} | {'a':4}       | {'a':3}
            'properties':{'extends':{'type':'string'},'id':{'type':'any'}}          | {'id':[]}     | {'extends':1}
            'type':['null',{'type':'integer','minimum':3}]                          | 3             | 2
            'disallow':['string',{'type':'integer','maximum':3}]                    | 4             | 3
            'extends':{'properties':{'a':{'required':true}}}                        | {'a':1}       | {}
            'extends':[{'minimum':1},{'maximum':2}]                                 | 2             | 3
            'dependencies':{'a':'b'}                                                | {'a':1,'b':1} | {'a':1}
            'minimum':3,'exclusiveMinimum':true,'maximum':4,'exclusiveMaximum':false | 4            | 3
            'format':'ip-address'                                                   | '10.0.0.1'    | 'x'
            'format':'time'                                                         | '08:30:00'    | '8:30'
            'enum':[{'required':true}]                                              | {'required':true} | {}
            'required':['a'],'properties':{'a':{'const':1}}                         | {'a':1}       | {'a':2}
            """)
    void itsKeywordsHaveTheirMeaning(String keywords, String valid, String invalid) {
        ParsedSchema schema = draft3(keywords);

        assertThat(schema.encode(json(valid), "")).isNotEmpty();
        assertThatThrownBy(() -> schema.encode(json(invalid), "")).isInstanceOf(FormatException.class);
    }

    @Test
    void aReferenceMayHaveIt() {
        ParsedSchema schema =
                FORMATS.parse(SchemaType.JSON, json("{'$ref':'even'}"), Map.of("even", draft3("'divisibleBy':2")));

        assertThat(schema.encode("2", "")).isNotEmpty();
        assertThatThrownBy(() -> schema.encode("3", "")).hasMessageContaining("multiple of 2");
    }

    @Test
    void itIsComparedByMeaningAndKeepsItsIdentity() {
        ParsedSchema old = draft3("'properties':{'a':{'required':true}}");
        ParsedSchema same = jsonSchema(
                "{'$schema':'http://json-schema.org/draft-07/schema#','properties':{'a':{}},'required':['a']}");

        assertThat(same.whyNotReads(old)).isEmpty();
        assertThat(old.whyNotReads(draft3("'properties':{'a':{}}"))).isNotEmpty();
        assertThat(old.text()).contains("draft-03", "true");
        assertThat(old.fingerprint(false)).isNotEqualTo(same.fingerprint(false));
    }
}
