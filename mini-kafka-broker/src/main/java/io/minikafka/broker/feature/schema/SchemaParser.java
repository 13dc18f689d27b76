package io.minikafka.broker.feature.schema;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.Formats;
import io.minikafka.common.formats.HeapUse;
import io.minikafka.common.formats.ParseMode;
import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.schema.Schema;
import io.minikafka.common.schema.SchemaVersion;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/**
 * Parses a schema with all that it refers to, and keeps the results up to a share of the heap. Nobody else keeps a parsed schema longer
 * than it is used. The first call loads the libraries of the formats.
 *
 * <p>Threads: {@code mini-kafka-formats}, {@code mini-kafka-checks}, and rarely one that needs a {@link KnownSchema} which has left the cache. The monitor of {@code
 * parsing} lets one of them parse at a time, since that takes several times the heap of the result.
 */
final class SchemaParser {
    private final Supplier<Parser> loader;
    private final long maxBytes;
    private final LruCache<Source, ParsedSchema> cache;
    private final Object parsing = new Object();
    private Parser parser; // null until the first use

    /** {@link Formats#parse}. */
    interface Parser {
        ParsedSchema parse(
                SchemaType type, String text, Map<String, ParsedSchema> references, ParseMode mode, HeapUse heap);
    }

    /** The key of the cache. A schema id cannot be the key, because an import may give a deleted id to another schema. */
    private record Source(Schema schema, List<Referenced> referenced, ParseMode mode) {}

    /** The subject and the version decide which reference means the schema, and the client of a dry run chooses them. */
    private record Referenced(String subject, int version, Schema schema) {}

    /** @param maxBytes of the heap, for one parsed schema with its references */
    SchemaParser(Supplier<Parser> loader, long maxBytes, long cacheBytes) {
        this.loader = loader;
        this.maxBytes = maxBytes;
        this.cache = new LruCache<>(cacheBytes);
    }

    /** Parses a stored schema. */
    ParsedSchema parse(SchemaVersion version, List<SchemaVersion> referenced) {
        return parse(version.schema, referenced, ParseMode.ofRecords(version.schema.type, version.declaredIndexes));
    }

    /**
     * @param referenced as {@link SchemaReads#referenced} returns them
     * @throws BrokerException INVALID_SCHEMA or SCHEMA_TOO_LARGE
     */
    ParsedSchema parse(Schema schema, List<SchemaVersion> referenced, ParseMode mode) {
        Source source = new Source(
                schema,
                referenced.stream()
                        .map(to -> new Referenced(to.subject, to.version, to.schema))
                        .toList(),
                mode);
        ParsedSchema cached = cache.get(source);
        if (cached != null) {
            return cached;
        }
        synchronized (parsing) {
            ParsedSchema parsed = cache.get(source);
            if (parsed == null) {
                requireBounds(referenced);
                HeapUse heap = new HeapUse(maxBytes);
                Map<String, ParsedSchema> done = new HashMap<>();
                referenced.forEach(version -> done.put(
                        version.version + ":" + version.subject,
                        parseOne(version.schema, done, ParseMode.REFERENCE, heap)));
                parsed = parseOne(schema, done, mode, heap);
                cache.put(source, parsed, heap.bytes());
            }
            return parsed;
        }
    }

    private static void requireBounds(List<SchemaVersion> referenced) {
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
    }

    static long bytesOf(List<SchemaVersion> versions) {
        return versions.stream()
                .mapToLong(version -> StoredSchema.utf8Bytes(version.schema.text))
                .sum();
    }

    private ParsedSchema parseOne(Schema schema, Map<String, ParsedSchema> done, ParseMode mode, HeapUse heap) {
        Map<String, ParsedSchema> references = new LinkedHashMap<>();
        schema.references.forEach(to -> references.put(to.name, done.get(to.version + ":" + to.subject)));
        if (parser == null) {
            parser = loader.get();
        }
        try {
            return parser.parse(schema.type, schema.text, references, mode, heap);
        } catch (FormatException.TooLarge e) {
            throw BrokerException.ofElement(ErrorCode.SCHEMA_TOO_LARGE, e.getMessage());
        } catch (FormatException e) {
            throw BrokerException.ofElement(
                    ErrorCode.INVALID_SCHEMA, "invalid " + schema.type + " schema: " + e.getMessage());
        }
    }
}
