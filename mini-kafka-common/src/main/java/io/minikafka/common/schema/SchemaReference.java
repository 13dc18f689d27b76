package io.minikafka.common.schema;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.Objects;

/** A version of a subject that a schema uses. */
public final class SchemaReference implements Json.ObjectWriter {
    /** What the schema calls it: the full name of an Avro type, the file of an {@code import}, or the address in a {@code $ref}. */
    public final String name;

    public final String subject;
    /** A registration may say {@link SchemaVersion#LATEST}. */
    public final int version;

    public SchemaReference(String name, String subject, int version) {
        this.name = Objects.requireNonNull(name, "name");
        this.subject = Objects.requireNonNull(subject, "subject");
        this.version = version;
    }

    static SchemaReference read(JsonObject in) {
        return new SchemaReference(
                in.string("name"), in.string("subject"), in.int32("version", SchemaVersion.LATEST, Integer.MAX_VALUE));
    }

    @Override
    public void writeFields(JsonGenerator out) throws IOException {
        out.writeStringField("name", name);
        out.writeStringField("subject", subject);
        out.writeNumberField("version", version);
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof SchemaReference
                && name.equals(((SchemaReference) other).name)
                && subject.equals(((SchemaReference) other).subject)
                && version == ((SchemaReference) other).version;
    }

    @Override
    public int hashCode() {
        return Objects.hash(name, subject, version);
    }

    @Override
    public String toString() {
        return name + "=" + subject + ":" + version;
    }
}
