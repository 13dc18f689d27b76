package io.minikafka.formats.avro;

import static io.minikafka.formats.Samples.FORMATS;
import static io.minikafka.formats.Samples.unlessRefused;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.formats.Samples;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;

/** For {@code fuzz.sh}: any bytes as a payload, a value and a schema of Avro. Each is taken or refused, and nothing else fails. */
public final class AvroFuzz {
    static final String ALL_TYPES = """
            {'type':'array','items':['null','boolean','float','double','string',
              {'type':'int','logicalType':'time-millis'},{'type':'long','logicalType':'local-timestamp-millis'},
              {'type':'bytes','logicalType':'decimal','precision':9,'scale':2},
              {'type':'fixed','name':'Uuid','size':16,'logicalType':'uuid'},
              {'type':'fixed','name':'Span','size':12,'logicalType':'duration'},
              {'type':'enum','name':'Colour','symbols':['RED','GREEN'],'default':'RED'},
              {'type':'record','name':'Tree','aliases':['Bush'],'fields':[
                {'name':'day','type':{'type':'int','logicalType':'date'},'default':0,'order':'descending'},
                {'name':'weight','type':'double','default':1.50},
                {'name':'below','type':{'type':'map','values':'Tree'},'default':{}}]}]}""";

    private static final ParsedSchema SCHEMA = Samples.avro(ALL_TYPES);

    private AvroFuzz() {}

    public static void fuzzerTestOneInput(byte[] data) {
        useAsData(SCHEMA, data);
        unlessRefused(() -> FORMATS.parse(SchemaType.AVRO, new String(data, StandardCharsets.UTF_8), Map.of()))
                .ifPresent(schema -> {
                    assertThat(FORMATS.parse(SchemaType.AVRO, schema.text(), Map.of())
                                    .fingerprint(false))
                            .isEqualTo(schema.fingerprint(false));
                    schema.whyNotReads(SCHEMA);
                    SCHEMA.whyNotReads(schema);
                    useAsData(schema, new byte[] {2, 0});
                    useAsData(schema, "[{}]".getBytes(StandardCharsets.UTF_8));
                });
    }

    static void useAsData(ParsedSchema schema, byte[] data) {
        String json = unlessRefused(() -> schema.decode(ByteBuffer.wrap(data)))
                .orElse(new String(data, StandardCharsets.UTF_8));
        unlessRefused(() -> schema.encode(json, "")).ifPresent(payload -> schema.validate(ByteBuffer.wrap(payload)));
    }
}
