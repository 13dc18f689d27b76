package io.minikafka.common.schema;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;

/** One version of a subject. */
public final class SchemaVersion implements Json.ObjectWriter {
    /** In a request: the latest version. */
    public static final int LATEST = -1;

    /** In a request: no single version, but the whole subject. */
    public static final int ALL = 0;

    public final String subject;
    public final int version;
    /** Of the schema, in all subjects. */
    public final int id;

    public final String guid;
    /** Whether it is soft-deleted. */
    public final boolean deleted;
    /** The text is empty, and there are no references, in the result of a registration and in a list without schemas. */
    public final Schema schema;

    /**
     * Whether the message indexes in the Protobuf records of this id count the messages that its text declares. False for other types, and for
     * the ids of release 8d47a080, whose indexes also count the entry of each {@code map} field.
     */
    public final boolean declaredIndexes;

    private final boolean existed;

    public SchemaVersion(String subject, int version, int id, String guid, boolean deleted, Schema schema) {
        this(subject, version, id, guid, deleted, schema, false, false);
    }

    private SchemaVersion(
            String subject,
            int version,
            int id,
            String guid,
            boolean deleted,
            Schema schema,
            boolean declaredIndexes,
            boolean existed) {
        this.declaredIndexes = declaredIndexes;
        this.existed = existed;
        this.subject = subject;
        this.version = version;
        this.id = id;
        this.guid = guid;
        this.deleted = deleted;
        this.schema = schema;
    }

    public static SchemaVersion read(JsonObject in) {
        return new SchemaVersion(
                        in.string("subject"),
                        in.int32("version"),
                        in.int32("id"),
                        in.string("guid"),
                        in.bool("deleted", false),
                        Schema.read(in.has("schema") ? in : in.with("schema", "")))
                .withDeclaredIndexes(in.bool("declaredIndexes", false));
    }

    /** The same with only the type of its schema. */
    public SchemaVersion withoutText() {
        return withSchema(new Schema(schema.type, ""));
    }

    /** The same with another form of its schema. */
    public SchemaVersion withSchema(Schema form) {
        return new SchemaVersion(subject, version, id, guid, deleted, form, declaredIndexes, existed);
    }

    /** See {@link #declaredIndexes}. */
    public SchemaVersion withDeclaredIndexes(boolean declared) {
        return new SchemaVersion(
                subject, version, id, guid, deleted, schema, declared && schema.type == SchemaType.PROTOBUF, existed);
    }

    /** For the broker: the same as the result of a registration that has added nothing. */
    public SchemaVersion asExisting() {
        return new SchemaVersion(subject, version, id, guid, deleted, schema, declaredIndexes, true);
    }

    /** See {@link #asExisting}. Clients always get false. */
    public boolean existed() {
        return existed;
    }

    @Override
    public void writeFields(JsonGenerator out) throws IOException {
        out.writeStringField("subject", subject);
        out.writeNumberField("version", version);
        out.writeNumberField("id", id);
        out.writeStringField("guid", guid);
        if (deleted) {
            out.writeBooleanField("deleted", true);
        }
        if (schema.type == SchemaType.PROTOBUF) {
            out.writeBooleanField("declaredIndexes", declaredIndexes);
        }
        if (schema.text.isEmpty()) {
            out.writeStringField("schemaType", schema.type.name());
        } else {
            schema.writeFields(out);
        }
    }

    @Override
    public String toString() {
        return subject + ":" + version + " (id " + id + ")";
    }
}
