package io.minikafka.formats;

import static io.minikafka.formats.Samples.FORMATS;
import static io.minikafka.formats.Samples.json;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.formats.SchemaType;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Release 8d47a080 refuses exactly the texts with true. */
final class NewFormsTest {
    @ParameterizedTest
    @CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
            false | JSON     | {'type':'string'}
            false | JSON     | {'$schema':'http://json-schema.org/schema#'}
            false | JSON     | {'$schema':'http://json-schema.org/draft-04/schema#'}
            false | JSON     | {'$schema':'https://json-schema.org/draft-07/schema','$id':'#/properties/a'}
            false | JSON     | {'$schema':'https://json-schema.org/draft/2020-12/schema'}
            false | JSON     | {'$schema':'https://json-schema.org/draft/2020-12/schema#'}
            false | JSON     | {'$schema':'http://json-schema.org/draft/2019-09/schema#'}
            true  | JSON     | {'$schema':'http://json-schema.org/2019-09/schema#'}
            true  | JSON     | {'$schema':'https://json-schema.org/draft-2020-12/schema'}
            true  | JSON     | {'properties':{'a':{'$id':'a','$schema':'http://json-schema.org/2019-09/schema#'}}}
            true  | JSON     | {'$schema':'http://json-schema.org/draft-03/schema#'}
            true  | JSON     | {'$schema':'https://json-schema.org/draft/2019-09/schema','properties':{'a':{'$id':'#/properties/a'}}}
            false | AVRO     | 'int'
            false | PROTOBUF | syntax = 'proto3'; message M { int32 rules = 1 [deprecated = true]; }
            false | PROTOBUF | syntax = 'proto3'; import 'confluent/meta.proto'; message M { int32 a = 1 [(confluent.field_meta).doc = 'rules']; }
            true  | PROTOBUF | syntax = 'proto3'; message M { int32 a = 1 [(confluent.field_meta).doc = 'd']; }
            true  | PROTOBUF | syntax = 'proto3'; import 'confluent/meta.proto'; message M { int32 a = 1 [(confluent.field_meta) = {rules: [{name: 'r'}]}]; }
            true  | PROTOBUF | syntax = 'proto3'; import 'confluent/meta.proto'; message M { confluent.Rule a = 1; }
            true  | PROTOBUF | syntax = 'proto3'; enum E { A = 1; }
            true  | PROTOBUF | syntax = 'proto3'; message M { int32 a = 1; int32 b = 1; }
            """)
    void aSchemaKnowsWhetherItNeedsTheNewParser(boolean isNew, SchemaType type, String text) {
        assertThat(FORMATS.parse(type, json(text), Map.of()).needsNewParser()).isEqualTo(isNew);
    }
}
