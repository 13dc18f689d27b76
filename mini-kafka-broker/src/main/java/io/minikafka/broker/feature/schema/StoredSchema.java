package io.minikafka.broker.feature.schema;

import io.minikafka.common.formats.ParseMode;
import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.schema.Schema;
import io.minikafka.common.schema.SchemaReference;
import io.minikafka.common.schema.SchemaVersion;
import io.minikafka.common.tls.Digests;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Set;
import java.util.UUID;

/**
 * The schema that an id stands for. It never changes, and exists as long as a version has it.
 *
 * @param normalized the fingerprint with the option NORMALIZE
 * @param declaredIndexes see {@link SchemaVersion#declaredIndexes}
 */
record StoredSchema(
        int id, Schema schema, String guid, String fingerprint, String normalized, boolean declaredIndexes) {
    private static final int HASH_DIGITS = 13;

    /** Creates a schema that has no id yet. */
    static StoredSchema of(Schema schema, ParsedSchema parsed, ParseMode mode) {
        return new StoredSchema(
                0,
                schema,
                guidOf(schema),
                parsed.fingerprint(false),
                parsed.fingerprint(true),
                schema.type == SchemaType.PROTOBUF && mode == ParseMode.RECORDS);
    }

    /** The beginning of the fingerprint. It is short, because it is kept after the schema is deleted. */
    long hash() {
        return Long.parseLong(fingerprint, 0, HASH_DIGITS, 16);
    }

    ParseMode mode() {
        return ParseMode.ofRecords(schema.type, declaredIndexes);
    }

    /** The same schema with another guid. */
    StoredSchema withLineFeed() {
        Schema longer = new Schema(schema.type, schema.text + "\n", schema.references);
        return new StoredSchema(id, longer, guidOf(longer), fingerprint, normalized, declaredIndexes);
    }

    SchemaVersion describe(Version version) {
        return new SchemaVersion(version.subject(), version.number(), id, guid, version.deleted(), schema)
                .withDeclaredIndexes(declaredIndexes);
    }

    StoredSchema withId(int newId) {
        return new StoredSchema(newId, schema, guid, fingerprint, normalized, declaredIndexes);
    }

    /** Computes the guid as Confluent's registry does, so that guids survive an import. */
    private static String guidOf(Schema schema) {
        MessageDigest md5 = Digests.of("MD5");
        md5.update(schema.text.getBytes(StandardCharsets.UTF_8));
        for (SchemaReference reference : schema.references) {
            md5.update(reference.name.getBytes(StandardCharsets.UTF_8));
            md5.update(reference.subject.getBytes(StandardCharsets.UTF_8));
            md5.update(
                    ByteBuffer.allocate(Integer.BYTES).putInt(reference.version).array());
        }
        ByteBuffer digest = ByteBuffer.wrap(md5.digest());
        return new UUID(digest.getLong(), digest.getLong()).toString();
    }

    boolean hasFormOf(StoredSchema other, boolean normalize) {
        return schema.type == other.schema.type
                && (normalize ? normalized.equals(other.normalized) : fingerprint.equals(other.fingerprint));
    }

    /** Clients name the references in any order. */
    boolean isSameAs(StoredSchema other, boolean normalize) {
        return hasFormOf(other, normalize) && Set.copyOf(schema.references).equals(Set.copyOf(other.schema.references));
    }

    /** The size of the text, and of the names in its references. */
    static long bytesOf(Schema schema) {
        long bytes = utf8Bytes(schema.text);
        for (SchemaReference reference : schema.references) {
            bytes += utf8Bytes(reference.name) + utf8Bytes(reference.subject);
        }
        return bytes;
    }

    static long utf8Bytes(String text) {
        return text.getBytes(StandardCharsets.UTF_8).length;
    }
}
