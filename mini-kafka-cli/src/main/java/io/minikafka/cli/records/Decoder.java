package io.minikafka.cli.records;

import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.failure.Failures;
import io.minikafka.cli.schemas.ParsedSchemas;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.SchemaId;
import io.minikafka.common.formats.WireFormat;
import io.minikafka.consumer.ConsumerRecord;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;

/** Decodes keys and values for {@code consume} and {@code queues work}. It asks the registry only when a record names a schema. */
public final class Decoder implements AutoCloseable {
    private static final long RETRY_NANOS = TimeUnit.SECONDS.toNanos(30);
    private static final int MAX_UNKNOWN = 10_000;
    private static final long MAX_CACHED_BYTES = Runtime.getRuntime().maxMemory() / 8;

    private final CommonOptions common;
    private final InputWarnings warnings;
    private final boolean isTerminal;
    private final Map<SchemaId, ParsedSchemas.Found> known = new HashMap<>();
    private final Set<SchemaId> unknown = new HashSet<>(); // since askedNanos
    private final Map<Membership, Boolean> memberships = new HashMap<>(); // a no is from since askedNanos
    private long askedNanos = System.nanoTime();
    private boolean isAway; // no registry has answered since askedNanos
    private long cachedBytes;
    private Session session; // null until a record names a schema
    private ParsedSchemas schemas; // null until the broker has a registry

    /**
     * A key or value.
     *
     * @param bytes as they are stored; null for none
     * @param json null if it is not decoded
     * @param schemaId null if no schema has decoded it
     */
    @SuppressWarnings("ArrayRecordComponent") // never compared
    public record Data(byte[] bytes, String json, Integer schemaId) {
        /** The JSON, or else the bytes as UTF-8. Empty if there are none. */
        String text() {
            return json != null ? json : bytes == null ? "" : new String(bytes, StandardCharsets.UTF_8);
        }

        /** What a line shows. A UUID and the like need no quotes there. */
        public byte[] shown() {
            return json == null
                    ? bytes
                    : (schemaId == null ? json.replace("\"", "") : json).getBytes(StandardCharsets.UTF_8);
        }
    }

    private record Membership(int id, String subject) {}

    Decoder(CommonOptions common, InputWarnings warnings, boolean isTerminal) {
        this.isTerminal = isTerminal;
        this.common = common;
        this.warnings = warnings;
    }

    /** A decoder for a program that runs for a long time. It connects now, because the bootstrap broker may be gone later. */
    public static Decoder connect(CommonOptions common, PrintStream err, String command) {
        Decoder decoder = new Decoder(common, new InputWarnings(err, command), false);
        decoder.session = new Session(common);
        return decoder;
    }

    /**
     * Decodes a value that names a schema, or fails. Any other value stays as it is.
     *
     * @throws FormatException if the value does not fit its schema, or if the schema cannot be used
     * @throws CliException with {@link ExitCode#NOT_FOUND} if the registry has no such schema; with another code if it cannot be asked
     */
    public Data requireValue(ConsumerRecord<byte[], byte[]> record) {
        Optional<WireFormat.Framed> framed = WireFormat.VALUE.read(record.value(), record.headers());
        if (framed.isEmpty()) {
            return new Data(record.value(), null, null);
        }
        ParsedSchemas.Found found = require(framed.get().schema);
        String json = found.schema().decode(framed.get().payload);
        if (!isMeant(json, found.id(), record, WireFormat.VALUE)) {
            throw new FormatException("the schema with id " + found.id() + " does not belong to the topic");
        }
        return new Data(record.value(), json, found.id());
    }

    /** What it cannot decode stays as it is. */
    Data decode(ConsumerRecord<byte[], byte[]> record, WireFormat part, ValueType type) {
        byte[] bytes = part == WireFormat.KEY ? record.key() : record.value();
        if (bytes == null || type == ValueType.RAW) {
            return new Data(bytes, null, null);
        }
        if (type != ValueType.AUTO) {
            Optional<String> json = type.json(bytes);
            if (json.isEmpty()) {
                warn(record, part, "does not have the length of that type", "");
            }
            return new Data(bytes, json.orElse(null), null);
        }
        Optional<WireFormat.Framed> framed = part.read(bytes, record.headers());
        Optional<ParsedSchemas.Found> found = framed.isEmpty() ? Optional.empty() : find(framed.get().schema);
        try {
            if (found.isPresent()) {
                String json = found.get().schema().decode(framed.get().payload);
                int id = found.get().id();
                return isMeant(json, id, record, part) ? new Data(bytes, json, id) : new Data(bytes, null, null);
            }
        } catch (FormatException e) {
            warn(record, part, "does not fit the schema with id " + found.get().id(), " (" + e.getMessage() + ")");
        }
        return new Data(bytes, null, null);
    }

    /**
     * Many numbers of eight bytes look like a primitive value with the id of a schema. A program that reads our output gets such a value
     * decoded only if its schema belongs to the topic, or if a header names it.
     */
    private boolean isMeant(String json, int id, ConsumerRecord<byte[], byte[]> record, WireFormat part) {
        if (isTerminal
                || json.startsWith("{")
                || json.startsWith("[")
                || record.headers().stream()
                        .anyMatch(header -> header.key().equals(part.headerName()) && header.value() != null)) {
            return true;
        }
        forgetOldAnswers();
        return memberships.computeIfAbsent(
                new Membership(id, record.topic() + "-" + part.name().toLowerCase(Locale.ROOT)),
                asked -> schemas.belongsTo(asked.id, asked.subject));
    }

    private void forgetOldAnswers() {
        if (System.nanoTime() - askedNanos > RETRY_NANOS || unknown.size() + memberships.size() >= MAX_UNKNOWN) {
            askedNanos = System.nanoTime();
            unknown.clear();
            memberships.values().removeIf(belongs -> !belongs || memberships.size() >= MAX_UNKNOWN / 2);
            isAway = false;
        }
    }

    private void warn(ConsumerRecord<byte[], byte[]> record, WireFormat part, String cause, String detail) {
        warnings.tell(
                "the " + part.name().toLowerCase(Locale.ROOT) + " at " + record.topicPartition() + ":"
                        + record.offset(),
                cause,
                detail + "; it and others like it are printed as they are");
    }

    private Optional<ParsedSchemas.Found> find(SchemaId id) {
        if (known.containsKey(id)) {
            return Optional.of(known.get(id));
        }
        forgetOldAnswers();
        if (isAway || unknown.contains(id)) {
            return Optional.empty();
        }
        Optional<ParsedSchemas.Found> found = ask(id);
        found.ifPresentOrElse(schema -> remember(id, schema), () -> unknown.add(id));
        return found;
    }

    private Optional<ParsedSchemas.Found> ask(SchemaId id) {
        try {
            return registry().find(id);
        } catch (CliException | BrokerException | FormatException e) {
            CliException failure = Failures.of(e);
            isAway = e instanceof CliException;
            askedNanos = System.nanoTime();
            if (failure.exitCode() != ExitCode.NOT_FOUND) {
                warnings.tell(
                        "the schema with " + id,
                        "cannot be had",
                        " (" + failure.getMessage() + "); its records are printed as they are");
            }
            return Optional.empty();
        }
    }

    private ParsedSchemas.Found require(SchemaId id) {
        try {
            if (!known.containsKey(id)) {
                remember(id, registry().require(id));
            }
            return known.get(id);
        } catch (CliException e) {
            throw e.exitCode() == ExitCode.NOT_FOUND
                    ? new CliException(ExitCode.NOT_FOUND, "the registry has no schema with " + id, "", e)
                    : e;
        }
    }

    private ParsedSchemas registry() {
        if (schemas == null) {
            session = session == null ? new Session(common) : session;
            session.getIfAllowed(session.admin().describeTopic(ParsedSchemas.TOPIC));
            schemas = new ParsedSchemas(session);
        }
        return schemas;
    }

    private void remember(SchemaId id, ParsedSchemas.Found found) {
        if (cachedBytes + found.heapBytes() > MAX_CACHED_BYTES) {
            known.clear();
            cachedBytes = 0;
        }
        cachedBytes += found.heapBytes();
        known.put(id, found);
    }

    @Override
    public void close() {
        if (session != null) {
            session.close();
        }
    }
}
