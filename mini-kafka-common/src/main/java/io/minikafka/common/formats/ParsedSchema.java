package io.minikafka.common.formats;

import io.minikafka.common.tls.Digests;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/**
 * A valid schema with all that it refers to. A <i>payload</i> is what follows the schema's id in a record: for Protobuf the
 * message indexes and the message. Methods read a payload from its position to its limit, and move neither.
 *
 * <p>Threads: any number may use a schema at once.
 */
public abstract class ParsedSchema {
    /** The most JSON that one record, and one request, is decoded to. */
    public static final int MAX_JSON_BYTES = 16 << 20;

    /** The most reasons that a comparison returns. */
    public static final int MAX_REASONS = 20;

    private final SchemaType type;
    private final Map<String, ParsedSchema> references;

    protected ParsedSchema(SchemaType type, Map<String, ParsedSchema> references) {
        this.type = type;
        this.references = Collections.unmodifiableMap(new LinkedHashMap<>(references));
    }

    public final SchemaType type() {
        return type;
    }

    /** The schemas that this one names itself, by name. */
    public final Map<String, ParsedSchema> references() {
        return references;
    }

    /** The text to store and show: JSON without blanks, a .proto file as it came, a descriptor printed as text. */
    public abstract String text();

    /** The answer to {@code format=serialized}: for Protobuf the descriptor in base64, else the text. */
    public String serialized() {
        return text();
    }

    /** The answer to {@code format=resolved}: for Avro the text with the types of its references inlined, else the text. */
    public String resolved() {
        return text();
    }

    /**
     * The SHA-256 of the normal form in hexadecimal. It is stored, so it never changes. Two schemas are the same if their
     * types, references and fingerprints are.
     *
     * @param normalize the parameter of the REST API: the place of Protobuf's map entries does not count
     */
    public final String fingerprint(boolean normalize) {
        StringBuilder hex = new StringBuilder();
        for (byte next : Digests.of("SHA-256").digest(normalForm(normalize))) {
            hex.append(Character.forDigit((next >> 4) & 15, 16)).append(Character.forDigit(next & 15, 16));
        }
        return hex.toString();
    }

    /**
     * Returns the first reasons why this schema cannot read all that {@code writer} writes, each with a path and a remedy; none
     * if it can. Another type is a reason, and so is a comparison that takes too many steps.
     */
    public final List<String> whyNotReads(ParsedSchema writer) {
        return whyNotReads(writer, new Steps(), CompatibilityPolicy.STRICT);
    }

    /** The same with the steps of the caller, who can ask them afterwards whether they were enough. */
    public final List<String> whyNotReads(ParsedSchema writer, Steps steps, CompatibilityPolicy policy) {
        if (writer.type != type) {
            return List.of("the reader's type is " + type + " and the writer's " + writer.type
                    + "; use another subject for another type");
        }
        try {
            return compare(writer, steps, policy).stream()
                    .distinct()
                    .limit(MAX_REASONS)
                    .map(FormatException::shorten)
                    .collect(Collectors.toList());
        } catch (FormatException e) {
            return List.of("the schemas cannot be compared: " + e.getMessage());
        }
    }

    /**
     * Returns the rules of its format that the schema breaks although it can be used. A new schema must break none; a stored or imported
     * one may. Of a .proto file it returns only the first.
     *
     * @throws FormatException if finding them takes too many steps
     */
    public List<String> violations() {
        return List.of();
    }

    /** The violation because of which none of its records can be decoded, written or validated. */
    public Optional<String> whyUnusable() {
        return Optional.empty();
    }

    /** Those of its {@link #violations} that it may not keep from {@code previous}, the version that it follows. */
    public List<String> newViolations(ParsedSchema previous) {
        Set<String> kept = new HashSet<>(previous.violations());
        return violations().stream().filter(one -> !kept.contains(one)).collect(Collectors.toList());
    }

    /** Whether its references, or theirs, define one type in several ways. Its fingerprint shows only the first, but its violations depend on all. */
    public boolean usesSeveralVersions() {
        return false;
    }

    /**
     * Names a field or enum value of {@code other} that this schema does not have with the same name and type. Compatible schemas may
     * differ so, but a client that uses this one in place of the other would drop or change data.
     */
    public final Optional<String> firstLackingMember(ParsedSchema other) {
        Map<String, Set<String>> own = members();
        return other.members().entrySet().stream()
                .flatMap(named -> named.getValue().stream()
                        .filter(member ->
                                !own.getOrDefault(named.getKey(), Set.of()).contains(member))
                        .limit(1)
                        .map(member -> FormatException.shorten("it lacks the " + member + " of " + named.getKey())))
                .findFirst();
    }

    /**
     * Describes the fields and enum values of each named type, by the full name of that type. A JSON Schema has none, because its
     * readers keep the properties that it does not name.
     */
    protected Map<String, Set<String>> members() {
        return Map.of();
    }

    /**
     * Returns the payload as plain JSON on one line.
     *
     * @throws FormatException unless it decodes to its last byte, within the bounds
     */
    public abstract String decode(ByteBuffer payload);

    /** The full name of the Protobuf message in a payload that decodes, as {@link #encode} takes it. Other types have none. */
    public Optional<String> messageName(ByteBuffer payload) {
        return Optional.empty();
    }

    /** The full names of the Protobuf messages that {@link #encode} can write. Other types have none. */
    public List<String> messageNames() {
        return List.of();
    }

    /**
     * The index of each Protobuf message among its neighbours, without the entries of maps themselves. Two schemas with the same normalized
     * fingerprint can share an id only if these are equal. Other types have none.
     */
    public List<Integer> messagePositions() {
        return List.of();
    }

    /** The same schema as a text in which no index counts the entry of a map. Empty if that is true of this one. */
    public Optional<String> textWithoutCountedMapEntries() {
        return Optional.empty();
    }

    /** Whether a Protobuf message has other indexes with {@link ParseMode#RECORDS} than with {@link ParseMode#OLD_RECORDS}. */
    public boolean hasMessageAfterMap() {
        return false;
    }

    /** The same for one message, which is named as for {@link #encode}. */
    public boolean isAfterMap(String message) {
        return false;
    }

    /**
     * Returns the payload for one JSON value.
     *
     * @param message the name of a Protobuf message, or empty for the first; other types ignore it
     * @throws FormatException if the value does not fit
     */
    public abstract byte[] encode(String json, String message);

    /** What a top-level field of the values of {@link #encode} takes. Empty if the schema has no such field. */
    public Set<FieldKind> fieldKinds(String field, String message) {
        return Set.of();
    }

    /** Throws a {@link FormatException} unless the payload decodes, and satisfies the schema if that is a JSON Schema. */
    public void validate(ByteBuffer payload) {
        decode(payload);
    }

    /** The size of the text in UTF-8, without references. */
    public final int textBytes() {
        return text().getBytes(StandardCharsets.UTF_8).length;
    }

    /** See {@link #fingerprint}. */
    protected abstract byte[] normalForm(boolean normalize);

    /** See {@link #whyNotReads(ParsedSchema)}. The writer has the class of this schema. */
    protected abstract List<String> compare(ParsedSchema writer, Steps steps, CompatibilityPolicy policy);
}
