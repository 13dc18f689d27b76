package io.minikafka.broker.feature.schema;

import io.minikafka.broker.filter.PayloadDecoder;
import io.minikafka.broker.security.Access;
import io.minikafka.common.api.DecodeRecords;
import io.minikafka.common.api.GetSchema;
import io.minikafka.common.formats.ParsedSchema;
import java.lang.ref.WeakReference;
import java.nio.ByteBuffer;

/**
 * A schema that {@link SchemaLookup} has found. Searches and writes may keep many, so it has only the texts. The parsed form belongs to
 * the cache of {@link SchemaParser}, and is made again if that has dropped it.
 *
 * <p>Threads: any, but no event loop may ask for the parsed form.
 */
public final class KnownSchema implements PayloadDecoder {
    private final SchemaParser parser;
    private final GetSchema.Result got;
    private volatile WeakReference<ParsedSchema> parsed = new WeakReference<>(null); // a race only asks the cache twice

    /** Parses the schema, and throws as {@link SchemaParser} does. */
    static KnownSchema of(GetSchema.Result got, SchemaParser parser) {
        KnownSchema known = new KnownSchema(got, parser);
        known.parsed();
        return known;
    }

    private KnownSchema(GetSchema.Result got, SchemaParser parser) {
        this.parser = parser;
        this.got = got;
    }

    public int id() {
        return got.found.id;
    }

    /** The caller must not keep the result beyond its work on a record. */
    public ParsedSchema parsed() {
        ParsedSchema schema = parsed.get();
        if (schema == null) {
            schema = parser.parse(got.found, got.referenced);
            parsed = new WeakReference<>(schema);
        }
        return schema;
    }

    @Override
    public DecodeRecords.Part decode(ByteBuffer payload) {
        ParsedSchema schema = parsed();
        String json = schema.decode(payload);
        return new DecodeRecords.Part(id(), schema.type(), schema.messageName(payload), json);
    }

    long textBytes() {
        return textBytes(got);
    }

    /** The size of the schema's text, its references' texts and its subjects. */
    static long textBytes(GetSchema.Result got) {
        return got.found.schema.text.length()
                + SchemaParser.bytesOf(got.referenced)
                + got.subjects.stream().mapToLong(String::length).sum();
    }

    boolean isVisibleTo(Access access) {
        return got.subjects.stream().anyMatch(subject -> Subjects.mayRead(got.topics, access, subject))
                && got.referenced.stream().allMatch(to -> Subjects.mayRead(got.topics, access, to.subject));
    }
}
