package io.minikafka.formats.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.AbsoluteIri;
import com.networknt.schema.Error;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaException;
import com.networknt.schema.resource.InputStreamSource;
import com.networknt.schema.resource.SchemaLoader;
import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.HeapUse;
import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.formats.JsonText;
import java.io.ByteArrayInputStream;
import java.nio.charset.StandardCharsets;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * All that the {@code $ref}s of one schema can reach: its references, and the standard meta-schemas in the library's jar. It replaces
 * the library's loader, which opens any resource of the class path.
 */
final class Documents extends SchemaLoader {
    private static final String BASE = "schema://registry/";
    private static final Pattern META_SCHEMA = Pattern.compile(
            "https?://json-schema\\.org(/draft-0[467]/schema|/draft/(2019-09|2020-12)/(schema|meta/[a-z-]+))#?");

    private static final long BYTES_OF_AN_ID_CHAR = 5;
    /** What an {@code $id} costs besides its characters. */
    private static final long ID_CHARS = 60;

    /** The address of a schema without {@code $id}. */
    static final AbsoluteIri ROOT = AbsoluteIri.of(BASE + "_");

    private final Map<String, ParsedSchema> byAddress = new ConcurrentHashMap<>();
    /** What the library has made of each object that has a keyword. */
    final Map<JsonNode, Schema> compiled = Collections.synchronizedMap(new IdentityHashMap<>());

    private final HeapUse heap;

    Documents(HeapUse heap) {
        super(List.of(), List.of());
        this.heap = heap;
    }

    /** Counts a document that the library is going to keep. It keeps the whole address of each {@code $id}. */
    void weigh(JsonNode document) {
        retain(JsonText.heapBytes(document) + BYTES_OF_AN_ID_CHAR * idChars(document, 0));
    }

    private static long idChars(JsonNode node, long enclosing) {
        long own = (long) node.path("$id").asText().length()
                + node.path("id").asText().length();
        long chars = own == 0 ? 0 : enclosing + own + ID_CHARS;
        for (JsonNode part : node) {
            chars += idChars(part, enclosing + own);
        }
        return chars;
    }

    void retain(long bytes) {
        try {
            heap.add(bytes);
        } catch (FormatException e) {
            throw new SchemaException(e); // the library logs other exceptions
        }
    }

    /** A reference's name is an address, relative to the document that names it. */
    void addReferences(AbsoluteIri address, JsonNode document, Map<String, ParsedSchema> references) {
        references.forEach((name, reference) -> {
            byAddress.putIfAbsent(resolve(address, name).toString(), reference);
            for (String key : List.of("$id", "id")) {
                AbsoluteIri base = resolve(address, document.path(key).asText());
                byAddress.putIfAbsent(resolve(base, name).toString(), reference);
            }
        });
    }

    @Override
    public InputStreamSource getSchemaResource(AbsoluteIri address) {
        ParsedSchema reference = byAddress.get(address.toString());
        if (reference != null) {
            String text = reference.text();
            Validation.take(text.length() / 8); // relative names can give one document many addresses
            addReferences(address, JsonText.readSchema(text, JsonText.MAX_SCHEMA_DEPTH), reference.references());
            return () -> new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
        }
        Matcher meta = META_SCHEMA.matcher(address.toString());
        if (meta.matches() && Schema.class.getResource(meta.group(1)) != null) {
            return () -> Schema.class.getResourceAsStream(meta.group(1));
        }
        throw new SchemaException("a $ref names " + address.toString().replace(BASE, "")
                + ", which is no reference of the schema; register that, and add a reference with this name");
    }

    /** Validates a value against the schema, or a part of it. */
    Optional<Error> firstError(JsonNode part, JsonNode value) {
        Schema schema = compiled.get(part);
        return schema == null ? Optional.empty() : Validation.firstError(schema, value);
    }

    private static AbsoluteIri resolve(AbsoluteIri base, String relative) {
        String document = relative.split("#", -1)[0];
        return document.isEmpty() ? base : base.resolve(document);
    }
}
