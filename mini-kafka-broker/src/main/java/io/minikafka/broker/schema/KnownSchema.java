package io.minikafka.broker.schema;

import io.minikafka.broker.security.Access;
import io.minikafka.common.api.DecodeRecords;
import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.ParsedSchema;
import java.nio.ByteBuffer;
import java.util.List;

/**
 * A schema that {@link SchemaLookup} has found. Any number of threads may use it.
 *
 * @param subjects those that have it
 * @param needed the subjects of its references
 * @param bytes of its text and that of its references
 */
public record KnownSchema(int id, ParsedSchema parsed, List<String> subjects, List<String> needed, long bytes) {

    /** Throws a {@link FormatException} unless the payload decodes to its last byte */
    public DecodeRecords.Part decode(ByteBuffer payload) {
        String json = parsed.decode(payload);
        return new DecodeRecords.Part(id, parsed.type(), parsed.messageName(payload), json);
    }

    boolean isVisibleTo(Access access) {
        return subjects.stream().anyMatch(subject -> Subjects.mayRead(access, subject))
                && needed.stream().allMatch(subject -> Subjects.mayRead(access, subject));
    }
}
