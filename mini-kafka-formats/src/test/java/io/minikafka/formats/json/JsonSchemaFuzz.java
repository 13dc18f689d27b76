package io.minikafka.formats.json;

import static io.minikafka.formats.Samples.FORMATS;
import static io.minikafka.formats.Samples.unlessRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.formats.Samples;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** For {@code fuzz.sh}: any bytes as a payload and as a JSON Schema. Each is taken or refused, and nothing else fails. */
public final class JsonSchemaFuzz {
    static final ParsedSchema SCHEMA = Samples.jsonSchema("""
            {'definitions':{'n':{'type':'number','multipleOf':0.50,'maximum':1e3}},
             'anyOf':[{'$ref':'#/definitions/n'},{'type':'string','pattern':'^(a|b)+$','format':'email'},{'enum':[null,[1]]},
              {'type':'array','items':{'$ref':'#'},'uniqueItems':true},
              {'type':'object','properties':{'ä':{'$ref':'#'}},'required':['ä'],'additionalProperties':false}]}""");
    static final String VALUE = Samples.json("[1.5,{'ä':[null,[1],2e2]}]");

    private JsonSchemaFuzz() {}

    public static void fuzzerTestOneInput(byte[] data) {
        unlessRefused(() -> SCHEMA.decode(ByteBuffer.wrap(data)))
                .flatMap(json -> unlessRefused(() -> SCHEMA.encode(json, "")))
                .ifPresent(payload -> SCHEMA.validate(ByteBuffer.wrap(payload)));
        unlessRefused(() -> FORMATS.parse(SchemaType.JSON, new String(data, StandardCharsets.UTF_8), Map.of()))
                .ifPresent(schema -> {
                    assertThat(FORMATS.parse(SchemaType.JSON, schema.text(), Map.of())
                                    .fingerprint(false))
                            .isEqualTo(schema.fingerprint(false));
                    schema.whyNotReads(SCHEMA);
                    SCHEMA.whyNotReads(schema);
                    unlessRefused(() -> schema.encode(VALUE, ""));
                });
    }
}
