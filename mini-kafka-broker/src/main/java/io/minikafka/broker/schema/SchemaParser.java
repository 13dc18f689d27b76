package io.minikafka.broker.schema;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.Formats;
import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.schema.Schema;
import io.minikafka.common.schema.SchemaVersion;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Supplier;

/**
 * Parses a schema with all that it refers to, and keeps the results. The first call loads the libraries of the formats.
 *
 * <p>Threads: {@code mini-kafka-formats}.
 */
final class SchemaParser {
    /** Of text, here and again in {@link SchemaLookup}. */
    static final long CACHE_BYTES = 2 << 20;

    private final Supplier<Parser> loader;
    private final LruCache<Source, ParsedSchema> cache = new LruCache<>(CACHE_BYTES);
    private Parser parser; // null until the first use

    /** {@link Formats#parse}. */
    interface Parser {
        ParsedSchema parse(SchemaType type, String text, Map<String, ParsedSchema> references);
    }

    /** No id is the key, because an import may give a deleted one to another schema. */
    private record Source(SchemaType type, String text, Map<String, ParsedSchema> references) {}

    SchemaParser(Supplier<Parser> loader) {
        this.loader = loader;
    }

    /**
     * @param referenced as {@link SchemaReads#referenced} returns them
     * @throws BrokerException INVALID_SCHEMA or SCHEMA_TOO_LARGE
     */
    ParsedSchema parse(Schema schema, List<SchemaVersion> referenced) {
        if (referenced.size() > Formats.MAX_ALL_REFERENCES) {
            throw BrokerException.ofElement(
                    ErrorCode.INVALID_SCHEMA,
                    "the schema has " + referenced.size() + " references with theirs; allowed: "
                            + Formats.MAX_ALL_REFERENCES);
        }
        long referencedBytes = bytesOf(referenced);
        if (referencedBytes > Formats.MAX_ALL_REFERENCES_BYTES) {
            throw BrokerException.ofElement(
                    ErrorCode.SCHEMA_TOO_LARGE,
                    "the references of the schema, with theirs, have " + referencedBytes + " bytes; allowed: "
                            + Formats.MAX_ALL_REFERENCES_BYTES);
        }
        Map<String, ParsedSchema> done = new HashMap<>();
        referenced.forEach(
                version -> done.put(version.version + ":" + version.subject, parseOne(version.schema, done)));
        return parseOne(schema, done);
    }

    static long bytesOf(List<SchemaVersion> versions) {
        return versions.stream()
                .mapToLong(version -> StoredSchema.utf8Bytes(version.schema.text))
                .sum();
    }

    private ParsedSchema parseOne(Schema schema, Map<String, ParsedSchema> done) {
        Map<String, ParsedSchema> references = new LinkedHashMap<>();
        schema.references.forEach(to -> references.put(to.name, done.get(to.version + ":" + to.subject)));
        Source source = new Source(schema.type, schema.text, references);
        ParsedSchema parsed = cache.get(source);
        if (parsed == null) {
            parsed = parse(source);
            cache.put(source, parsed, schema.text.length() + heldChars(references, new HashSet<>()));
        }
        return parsed;
    }

    /** A schema keeps its references in memory, also when the cache has dropped them. */
    private static long heldChars(Map<String, ParsedSchema> references, Set<ParsedSchema> seen) {
        long chars = 0;
        for (ParsedSchema schema : references.values()) {
            chars += seen.add(schema) ? schema.text().length() + heldChars(schema.references(), seen) : 0;
        }
        return chars;
    }

    private ParsedSchema parse(Source source) {
        if (parser == null) {
            parser = loader.get();
        }
        try {
            return parser.parse(source.type, source.text, source.references);
        } catch (FormatException.TooLarge e) {
            throw BrokerException.ofElement(ErrorCode.SCHEMA_TOO_LARGE, e.getMessage());
        } catch (FormatException e) {
            throw BrokerException.ofElement(
                    ErrorCode.INVALID_SCHEMA, "invalid " + source.type + " schema: " + e.getMessage());
        }
    }
}
