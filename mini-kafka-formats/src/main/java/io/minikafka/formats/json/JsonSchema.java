package io.minikafka.formats.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.networknt.schema.Error;
import com.networknt.schema.Schema;
import com.networknt.schema.SchemaLocation;
import com.networknt.schema.SchemaRegistry;
import io.minikafka.common.formats.CompatibilityPolicy;
import io.minikafka.common.formats.EcmaPattern;
import io.minikafka.common.formats.FieldKind;
import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.HeapUse;
import io.minikafka.common.formats.ParseMode;
import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.common.formats.Steps;
import io.minikafka.formats.JsonText;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** A JSON Schema. Any JSON decodes; only encoding and validation ask the schema. */
final class JsonSchema extends ParsedSchema {
    private static final SchemaRegistry META_SCHEMAS = Validation.registry(new Documents(HeapUse.unlimited()));

    private final String text;
    private final HeapUse heap;
    private volatile Compiled
            compiled; // null for a reference, whose users compile its text again; a race only makes an equal one

    /** @param isRewritten whether the tree differs from the text */
    private record Compiled(JsonNode tree, Documents documents, boolean isRewritten) {}

    private JsonSchema(String text, Map<String, ParsedSchema> references, HeapUse heap) {
        super(SchemaType.JSON, references);
        this.text = text;
        this.heap = heap;
    }

    static ParsedSchema parse(String text, Map<String, ParsedSchema> references, ParseMode mode, HeapUse heap) {
        JsonNode tree = JsonText.readSchema(text, JsonText.MAX_SCHEMA_DEPTH);
        JsonSchema schema = new JsonSchema(JsonText.compact(text), references, heap);
        if (mode != ParseMode.REFERENCE) {
            schema.compiled = schema.compile(tree);
        }
        return schema;
    }

    private Compiled compiled() {
        if (compiled == null) {
            compiled = compile(JsonText.readSchema(text, JsonText.MAX_SCHEMA_DEPTH));
        }
        return compiled;
    }

    private Compiled compile(JsonNode read) {
        boolean isRewritten = Draft3.isDraftOf(read);
        JsonNode tree = Draft3.rewritten(read);
        Documents documents = new Documents(heap);
        return Validation.counting(new Steps(), () -> {
            documents.weigh(tree);
            checkKeywords(tree);
            documents.addReferences(Documents.ROOT, tree, references());
            Schema schema = Validation.registry(documents).getSchema(new SchemaLocation(Documents.ROOT), tree);
            schema.initializeValidators(); // follows each $ref
            return new Compiled(tree, documents, isRewritten);
        });
    }

    /** Empty lists, repeated entries, the form of examples and a fragment in an $id do no harm, and other registries take them. */
    private static void checkKeywords(JsonNode tree) {

        String draft = META_SCHEMAS
                .getDialect(tree.path("$schema").asText(Validation.DEFAULT_DRAFT))
                .getId();
        Validation.firstErrorOfSchema(
                        META_SCHEMAS.getSchema(SchemaLocation.of(draft)),
                        tree,
                        error -> List.of("minItems", "uniqueItems").contains(error.getKeyword())
                                || error.getInstanceLocation().toString().endsWith("/examples")
                                || isFragmentInId(error))
                .ifPresent(error -> {
                    throw new FormatException(
                            "the text is no JSON Schema of " + draft + ": " + Validation.describe(error));
                });
    }

    private static boolean isFragmentInId(Error error) {
        return error.getKeyword().equals("pattern")
                && error.getInstanceLocation().toString().endsWith("/$id");
    }

    @Override
    public String text() {
        return text;
    }

    @Override
    public List<String> violations() {
        Set<String> patterns = new TreeSet<>();
        compiled().documents.compiled.forEach((node, schema) -> {
            patterns.add(node.path("pattern").asText());
            node.path("patternProperties").fieldNames().forEachRemaining(patterns::add);
        });
        return patterns.stream()
                .flatMap(pattern -> EcmaPattern.difference(pattern).stream()
                        .map(part -> "the pattern " + pattern + " has " + part + ", which is not supported"))
                .toList();
    }

    @Override
    public String decode(ByteBuffer payload) {
        String json = JsonText.utf8(payload);
        JsonText.read(json, new Steps());
        return JsonText.compact(json);
    }

    @Override
    public Set<FieldKind> fieldKinds(String field, String message) {
        Compiled own = compiled();
        return Validation.counting(new Steps(), () -> JsonFieldKinds.of(new Subschema(own.documents, own.tree), field));
    }

    @Override
    public byte[] encode(String json, String message) {
        validate(json);
        return JsonText.compact(json).getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public void validate(ByteBuffer payload) {
        validate(JsonText.utf8(payload));
    }

    private void validate(String json) {
        JsonNode value = JsonText.read(json, new Steps());
        Compiled schema = compiled();
        Validation.counting(
                        new Steps(),
                        () -> schema.documents.firstError(schema.tree, value).map(Validation::describe))
                .ifPresent(reason -> {
                    throw new FormatException(reason);
                });
    }

    @Override
    protected byte[] normalForm(boolean normalize) {
        JsonNode tree = compiled().isRewritten ? JsonText.readSchema(text, JsonText.MAX_SCHEMA_DEPTH) : compiled().tree;
        return JsonText.sorted(tree).getBytes(StandardCharsets.UTF_8);
    }

    @Override
    protected List<String> compare(ParsedSchema writer, Steps steps, CompatibilityPolicy policy) {
        Compiled own = compiled();
        Compiled other = ((JsonSchema) writer).compiled();
        return Validation.counting(
                steps,
                () -> JsonComparison.whyNotReads(
                        new Subschema(own.documents, own.tree),
                        new Subschema(other.documents, other.tree),
                        policy == CompatibilityPolicy.LENIENT));
    }
}
