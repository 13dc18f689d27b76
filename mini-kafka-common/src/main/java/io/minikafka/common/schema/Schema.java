package io.minikafka.common.schema;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Objects;

/** A schema as text, with what it refers to. Two are equal if they are spelled alike; the registry compares their normal forms. */
public final class Schema implements Json.ObjectWriter {
    public final SchemaType type;
    /** For Protobuf also a {@code FileDescriptorProto} in base64. */
    public final String text;

    public final List<SchemaReference> references;

    public Schema(SchemaType type, String text) {
        this(type, text, List.of());
    }

    public Schema(SchemaType type, String text, List<SchemaReference> references) {
        this.type = Objects.requireNonNull(type, "type");
        this.text = Objects.requireNonNull(text, "text");
        this.references = List.copyOf(references);
    }

    /** Reads the fields {@code schemaType}, which is AVRO if absent, {@code schema} and {@code references}. */
    public static Schema read(JsonObject in) {
        return new Schema(
                in.has("schemaType") ? in.oneOf("schemaType", SchemaType.class) : SchemaType.AVRO,
                in.string("schema"),
                in.listOrEmpty("references", SchemaReference::read));
    }

    @Override
    public void writeFields(JsonGenerator out) throws IOException {
        out.writeStringField("schemaType", type.name());
        out.writeStringField("schema", text);
        if (!references.isEmpty()) {
            Json.writeObjects(out, "references", references, (fields, reference) -> reference.writeFields(fields));
        }
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Schema
                && type == ((Schema) other).type
                && text.equals(((Schema) other).text)
                && references.equals(((Schema) other).references);
    }

    @Override
    public int hashCode() {
        return Objects.hash(type, text, references);
    }

    @Override
    public String toString() {
        return Json.text(this);
    }
}
