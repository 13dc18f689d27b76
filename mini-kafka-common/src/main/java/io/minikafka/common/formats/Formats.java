package io.minikafka.common.formats;

import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** Parses schemas of all types, within the bounds of one schema. Any number of threads may use it at once. */
public final class Formats {
    public static final int MAX_SCHEMA_BYTES = 1 << 20;
    public static final int MAX_REFERENCES = 100;
    public static final int MAX_REFERENCE_DEPTH = 32;
    public static final int MAX_ALL_REFERENCES = 500;
    public static final int MAX_ALL_REFERENCES_BYTES = 4 << 20;

    /** What any parsed schema retains. */
    private static final long SCHEMA_BYTES = 4096;
    /** The text as it came and as it is stored, and its names and values in the library's objects. */
    private static final long BYTES_OF_A_CHAR = 4;

    private final Map<SchemaType, Format> formats = new EnumMap<>(SchemaType.class);

    private Formats(Iterable<Format> found) {
        found.forEach(format -> formats.put(format.type(), format));
    }

    /**
     * Opens mini-kafka-formats.jar. Each call may load its classes anew, so a program keeps the result.
     *
     * @throws io.minikafka.common.error.BrokerException if the jar is missing
     */
    public static Formats load() {
        return new Formats(SiblingJar.services(Format.class, "mini-kafka-formats.jar", "a schema"));
    }

    /** Parses a schema for records, without a limit on its heap. */
    public ParsedSchema parse(SchemaType type, String text, Map<String, ParsedSchema> references) {
        return parse(type, text, references, ParseMode.RECORDS, HeapUse.unlimited());
    }

    /**
     * Parses a schema whose references are parsed already.
     *
     * @param references the schemas that this one names itself, in their order. The key is the reference's name: a type's full
     *     name, an import's path or a {@code $ref}'s address
     * @param heap the one with which the references were parsed
     * @throws FormatException if the schema is invalid or beyond a bound; {@link FormatException.TooLarge} for its bytes
     */
    public ParsedSchema parse(
            SchemaType type, String text, Map<String, ParsedSchema> references, ParseMode mode, HeapUse heap) {
        checkSize(text.getBytes(StandardCharsets.UTF_8).length);
        checkReferences(type, references);
        heap.add(SCHEMA_BYTES + BYTES_OF_A_CHAR * text.length());
        ParsedSchema schema = formats.get(type).parse(text, references, mode, heap);
        checkSize(schema.textBytes()); // a printed descriptor is longer, and what is stored must parse again
        return schema;
    }

    private static void checkSize(int bytes) {
        if (bytes > MAX_SCHEMA_BYTES) {
            throw new FormatException.TooLarge("the schema has " + bytes + " bytes; allowed: " + MAX_SCHEMA_BYTES);
        }
    }

    private static void checkReferences(SchemaType type, Map<String, ParsedSchema> references) {
        checkAtMost(references.size(), MAX_REFERENCES, "references");
        references.forEach((name, schema) -> {
            if (schema.type() != type) {
                throw new FormatException(
                        "the reference " + name + " has the type " + schema.type() + "; allowed: " + type);
            }
        });
        Set<String> texts = new HashSet<>(); // by text, since a cache may have parsed one schema twice
        int bytes = 0;
        Collection<ParsedSchema> level = references.values();
        for (int depth = 1; !level.isEmpty(); depth++) {
            checkAtMost(depth, MAX_REFERENCE_DEPTH, "levels of references");
            Set<ParsedSchema> below = new HashSet<>();
            for (ParsedSchema schema : level) {
                below.addAll(schema.references().values());
                bytes += texts.add(schema.text()) ? schema.textBytes() : 0;
            }
            checkAtMost(Math.max(texts.size(), below.size()), MAX_ALL_REFERENCES, "references with theirs");
            if (bytes > MAX_ALL_REFERENCES_BYTES) {
                throw new FormatException.TooLarge("the references of the schema, with theirs, have " + bytes
                        + " bytes; allowed: " + MAX_ALL_REFERENCES_BYTES);
            }
            level = below;
        }
    }

    private static void checkAtMost(int count, int max, String what) {
        if (count > max) {
            throw new FormatException("the schema has " + count + " " + what + "; allowed: " + max);
        }
    }
}
