package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** What is wrong with a schema that only an import or an earlier release can have stored. */
public final class SchemaValidity {
    public static final SchemaValidity VALID = new SchemaValidity(List.of(), Optional.empty());

    /** Why it would be refused as a new schema. */
    public final List<String> violations;
    /** Why none of its records can be decoded, written or validated. */
    public final Optional<String> unusable;

    public SchemaValidity(List<String> violations, Optional<String> unusable) {
        this.violations = List.copyOf(violations);
        this.unusable = unusable;
    }

    static SchemaValidity read(JsonObject in) {
        return new SchemaValidity(in.stringsOrEmpty("violations"), Optional.ofNullable(in.string("unusable", null)));
    }

    /** Writes nothing for a valid schema. */
    public void writeFields(JsonGenerator out) throws IOException {
        if (!violations.isEmpty()) {
            Lists.writeStrings(out, "violations", violations);
        }
        if (unusable.isPresent()) {
            out.writeStringField("unusable", unusable.get());
        }
    }
}
