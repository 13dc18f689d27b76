package io.minikafka.broker.filter;

import io.minikafka.broker.security.Access;
import io.minikafka.common.api.DecodeRecords;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.SchemaId;
import io.minikafka.common.formats.WireFormat;
import io.minikafka.common.record.RecordCursor;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.function.Function;
import java.util.function.Supplier;

/**
 * Decodes keys and values that name a schema, for one client. It never waits for the registry: its methods throw {@link SchemaPending}, and a
 * {@link BrokerException} if the registry is away.
 *
 * <p>Threads: one at a time.
 */
public final class RecordDecoder {
    private static final int MAX_REMEMBERED = 8;

    private final Function<SchemaId, CompletableFuture<Optional<PayloadDecoder>>> schemas;

    /** So what a caller has waited for is there when it comes back, however late. */
    private final Map<SchemaId, CompletableFuture<Optional<PayloadDecoder>>> remembered = new HashMap<>();

    /** A schema is being looked up. The caller tries the record again after that. There is no stack trace. */
    public static final class SchemaPending extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final transient CompletableFuture<?> lookup;

        private SchemaPending(CompletableFuture<?> lookup) {
            super(null, null, false, false);
            this.lookup = lookup;
        }

        /** Runs {@code retry} on any thread. */
        public void whenOver(Runnable retry) {
            lookup.whenComplete((schema, failure) -> retry.run());
        }
    }

    /** @param schemas empty for a schema that is unknown, or that the client may not read */
    RecordDecoder(Function<SchemaId, CompletableFuture<Optional<PayloadDecoder>>> schemas) {
        this.schemas = schemas;
    }

    /**
     * Decodes with the schemas that the client may read.
     *
     * @param registry called only for a record that names a schema; null if there is none
     */
    public static RecordDecoder of(Supplier<? extends RecordSchemas> registry, Supplier<Access> client) {
        return new RecordDecoder(id -> registry == null
                ? CompletableFuture.completedFuture(Optional.empty())
                : registry.get().decoder(client.get(), id));
    }

    /** Has the next records ask again, since schemas and permissions change. */
    public void forget() {
        remembered.clear();
    }

    public Optional<DecodeRecords.Part> key(RecordCursor record) {
        return decode(record, record.key(), true, () -> {});
    }

    public Optional<DecodeRecords.Part> value(RecordCursor record) {
        return decode(record, record.value(), false, () -> {});
    }

    /** @param noJson is run if the key has a schema but no JSON form. Then the result is the stored bytes */
    byte[] readableKey(RecordCursor record, Runnable noJson) {
        return readable(record, record.key(), true, noJson);
    }

    byte[] readableValue(RecordCursor record, Runnable noJson) {
        return readable(record, record.value(), false, noJson);
    }

    private byte[] readable(RecordCursor record, byte[] stored, boolean isKey, Runnable noJson) {
        Optional<DecodeRecords.Part> decoded = decode(record, stored, isKey, noJson);
        return decoded.isEmpty() ? stored : decoded.get().json.getBytes(StandardCharsets.UTF_8);
    }

    private Optional<DecodeRecords.Part> decode(RecordCursor record, byte[] stored, boolean isKey, Runnable noJson) {
        if (stored == null || (record.headerCount() == 0 && (stored.length == 0 || stored[0] != 0))) {
            return Optional.empty();
        }
        try {
            return (isKey ? WireFormat.KEY : WireFormat.VALUE)
                    .read(stored, record.headers())
                    .flatMap(framed -> schema(framed.schema).map(schema -> schema.decode(framed.payload)));
        } catch (FormatException.NoJson e) {
            noJson.run();
            return Optional.empty();
        } catch (FormatException e) { // it only looks as if it had this schema
            return Optional.empty();
        }
    }

    private Optional<PayloadDecoder> schema(SchemaId id) {
        if (remembered.size() >= MAX_REMEMBERED && !remembered.containsKey(id)) {
            forget();
        }
        CompletableFuture<Optional<PayloadDecoder>> lookup = remembered.computeIfAbsent(id, schemas);
        if (!lookup.isDone()) {
            throw new SchemaPending(lookup);
        }
        try {
            return lookup.join();
        } catch (CompletionException e) {
            throw BrokerException.of(e);
        }
    }
}
