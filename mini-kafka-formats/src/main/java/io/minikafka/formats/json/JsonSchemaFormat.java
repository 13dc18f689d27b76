package io.minikafka.formats.json;

import io.minikafka.common.formats.Format;
import io.minikafka.common.formats.HeapUse;
import io.minikafka.common.formats.ParseMode;
import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.SchemaType;
import java.util.Map;

/** The service for JSON Schema. The library is loaded with the first schema. */
public final class JsonSchemaFormat implements Format {
    @Override
    public SchemaType type() {
        return SchemaType.JSON;
    }

    @Override
    public ParsedSchema parse(String text, Map<String, ParsedSchema> references, ParseMode mode, HeapUse heap) {
        return JsonSchema.parse(text, references, mode, heap);
    }
}
