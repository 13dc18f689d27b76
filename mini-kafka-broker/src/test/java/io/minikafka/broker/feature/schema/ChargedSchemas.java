package io.minikafka.broker.feature.schema;

import io.minikafka.broker.overload.Charged;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.schema.Schema;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;

/** Schemas as the registry holds them after a load. */
public final class ChargedSchemas {

    private static final int COUNT = 3_000;

    private ChargedSchemas() {}

    public static Stream<Named<Supplier<Charged>>> kinds() {
        return Stream.of(
                Named.of("a small schema with its own subject", () -> schemas(100, 1)),
                Named.of("a small version of a subject", () -> schemas(100, 20)),
                Named.of("a large schema", () -> schemas(3_000, 1)));
    }

    private static Charged schemas(int chars, int versionsOfSubject) {
        SchemaState state = new SchemaState();
        for (int id = 1; id <= COUNT; id++) {
            Schema schema = new Schema(SchemaType.AVRO, "x".repeat(chars) + id, List.of());
            state.put(
                    id,
                    Optional.of(new StoredSchema(
                            id, schema, new UUID(0, id).toString(), fingerprint(id), fingerprint(id), false)));
            String subject = "orders-" + id / versionsOfSubject + "-value";
            int number = 1 + id % versionsOfSubject;
            state.put(subject, number, Optional.of(new Version(subject, number, id, false)));
        }
        return Charged.heldBy(state, COUNT, held -> held.stats().heapBytes());
    }

    private static String fingerprint(int id) {
        return "%064x".formatted(id);
    }
}
