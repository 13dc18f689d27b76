package io.minikafka.formats.avro;

import io.minikafka.common.formats.Format;
import io.minikafka.common.formats.HeapUse;
import io.minikafka.common.formats.ParseMode;
import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.SchemaType;
import java.util.Map;

/** The service for Avro. The library is loaded with the first schema. */
public final class AvroFormat implements Format {
    @Override
    public SchemaType type() {
        return SchemaType.AVRO;
    }

    @Override
    public ParsedSchema parse(String text, Map<String, ParsedSchema> references, ParseMode mode, HeapUse heap) {
        return AvroSchema.parse(text, references, mode, heap);
    }
}
