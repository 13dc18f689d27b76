package io.minikafka.formats;

import static io.minikafka.formats.Samples.FORMATS;
import static io.minikafka.formats.Samples.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.formats.SchemaType;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Forms of schemas that other registries take. */
final class NewFormsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            JSON     | {'type':'string'}
            JSON     | {'$schema':'http://json-schema.org/schema#'}
            JSON     | {'$schema':'http://json-schema.org/draft-04/schema#'}
            JSON     | {'$schema':'https://json-schema.org/draft-07/schema','$id':'#/properties/a'}
            JSON     | {'$schema':'https://json-schema.org/draft/2020-12/schema'}
            JSON     | {'$schema':'https://json-schema.org/draft/2020-12/schema#'}
            JSON     | {'$schema':'http://json-schema.org/draft/2019-09/schema#'}
            JSON     | {'$schema':'http://json-schema.org/2019-09/schema#'}
            JSON     | {'$schema':'https://json-schema.org/draft-2020-12/schema'}
            JSON     | {'properties':{'a':{'$id':'a','$schema':'http://json-schema.org/2019-09/schema#'}}}
            JSON     | {'$schema':'http://json-schema.org/draft-03/schema#'}
            JSON     | {'$schema':'https://json-schema.org/draft/2019-09/schema','properties':{'a':{'$id':'#/properties/a'}}}
            AVRO     | 'int'
            PROTOBUF | syntax = 'proto3'; message M { int32 rules = 1 [deprecated = true]; }
            PROTOBUF | syntax = 'proto3'; import 'confluent/meta.proto'; message M { int32 a = 1 [(confluent.field_meta).doc = 'rules']; }
            PROTOBUF | syntax = 'proto3'; message M { int32 a = 1 [(confluent.field_meta).doc = 'd']; }
            PROTOBUF | syntax = 'proto3'; import 'confluent/meta.proto'; message M { int32 a = 1 [(confluent.field_meta) = {rules: [{name: 'r'}]}]; }
            PROTOBUF | syntax = 'proto3'; import 'confluent/meta.proto'; message M { confluent.Rule a = 1; }
            PROTOBUF | syntax = 'proto3'; enum E { A = 1; }
            PROTOBUF | syntax = 'proto3'; message M { int32 a = 1; int32 b = 1; }
            """)
    void itIsParsed(SchemaType type, String text) {
        assertThat(FORMATS.parse(type, json(text), Map.of()).text()).isNotEmpty();
    }
}
