package io.minikafka.broker.feature.schema;

import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.schema.Schema;
import io.minikafka.common.schema.SubjectSettings;
import java.util.Optional;

/** The records of {@code __schemas}, which {@code docs/internals/file-formats.md} describes. */
final class SchemaRecords {
    private static final String SCHEMA = "schema";
    private static final String VERSION = "version";
    private static final String SETTINGS = "settings";
    private static final String LAST_ID = "lastId";
    private static final String DELETED_ID = "deletedId";

    private SchemaRecords() {}

    static StateRecord of(StoredSchema stored) {
        return record(key(SCHEMA).with("id", (long) stored.id()), out -> {
            stored.schema().writeFields(out);
            out.writeStringField("guid", stored.guid());
            out.writeStringField("fingerprint", stored.fingerprint());
            if (!stored.normalized().equals(stored.fingerprint())) {
                out.writeStringField("normalized", stored.normalized());
            }
            if (stored.declaredIndexes()) {
                out.writeBooleanField("declaredIndexes", true);
            }
        });
    }

    static StateRecord withoutSchema(int id) {
        return tombstone(key(SCHEMA).with("id", (long) id));
    }

    /** What remains of a schema that is deleted permanently. */
    static StateRecord deletedId(StoredSchema stored) {
        return record(
                key(DELETED_ID).with("id", (long) stored.id()), out -> out.writeNumberField("hash", stored.hash()));
    }

    static StateRecord of(Version version) {
        return record(key(version), out -> {
            out.writeNumberField("id", version.id());
            out.writeBooleanField("deleted", version.deleted());
        });
    }

    static StateRecord without(Version version) {
        return tombstone(key(version));
    }

    /** @param subject empty for the global settings */
    static StateRecord of(String subject, SubjectSettings settings) {
        JsonObject key = key(SETTINGS).with("subject", subject);
        return settings.equals(SubjectSettings.NONE) ? tombstone(key) : record(key, out -> settings.writeFields(out));
    }

    static StateRecord of(SchemaIds ids) {
        return record(key(LAST_ID), out -> {
            out.writeNumberField("id", ids.last());
            if (ids.clockOffset() != 0) {
                out.writeNumberField("clockOffset", ids.clockOffset());
            }
            if (ids.jumpedAt() != 0) {
                out.writeNumberField("jumpedAt", ids.jumpedAt());
                out.writeNumberField("jumpedMs", ids.jumpedMs());
            }
        });
    }

    /**
     * Changes the state as a record says.
     *
     * @param valueBytes null for a tombstone
     * @throws BrokerException if this version cannot read the record
     */
    static void apply(byte[] keyBytes, byte[] valueBytes, SchemaState state) {
        JsonObject key = read("key", keyBytes);
        Optional<JsonObject> value = Optional.ofNullable(valueBytes).map(bytes -> read("value", bytes));
        switch (key.string("type")) {
            case SCHEMA -> state.put(key.int32("id"), value.map(in -> schema(key.int32("id"), in)));
            case VERSION -> {
                String subject = key.string("subject");
                int number = key.int32("version");
                state.put(
                        subject,
                        number,
                        value.map(in -> new Version(subject, number, in.int32("id"), in.bool("deleted", false))));
            }
            case SETTINGS ->
                state.put(
                        key.string("subject"), value.map(SubjectSettings::read).orElse(SubjectSettings.NONE));
            case LAST_ID -> value.map(SchemaRecords::ids).ifPresent(state::put);
            case DELETED_ID ->
                value.ifPresent(in -> state.putDeleted(key.int32("id"), in.int64("hash", 0, Long.MAX_VALUE, 0)));
            default -> throw key.wrong("type", "schema, version, settings, lastId or deletedId");
        }
    }

    private static SchemaIds ids(JsonObject in) {
        return new SchemaIds(
                in.int32("id"),
                in.int32("clockOffset", 0, Integer.MAX_VALUE, 0),
                in.int32("jumpedAt", 0, Integer.MAX_VALUE, 0),
                in.int64("jumpedMs", 0, Long.MAX_VALUE, 0));
    }

    private static StoredSchema schema(int id, JsonObject in) {
        String fingerprint = in.string("fingerprint");
        return new StoredSchema(
                id,
                Schema.read(in),
                in.string("guid"),
                fingerprint,
                in.string("normalized", fingerprint),
                in.bool("declaredIndexes", false));
    }

    private static JsonObject read(String name, byte[] bytes) {
        return Json.readObject(name, bytes == null ? new byte[0] : bytes);
    }

    private static JsonObject key(String type) {
        return JsonObject.EMPTY.with("type", type);
    }

    private static JsonObject key(Version version) {
        return key(VERSION).with("subject", version.subject()).with("version", (long) version.number());
    }

    private static StateRecord record(JsonObject key, ApiMessage value) {
        return new StateRecord(Json.bytes(key), Optional.of(Json.bytes(value)));
    }

    private static StateRecord tombstone(JsonObject key) {
        return new StateRecord(Json.bytes(key), Optional.empty());
    }
}
