package io.minikafka.formats.json;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Rewrites a schema of draft 3, which the library lacks, in the keywords of draft 7. Keywords of later drafts stay, because Confluent's
 * clients read such a schema as draft 7 and apply them.
 */
final class Draft3 {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;
    private static final Pattern ADDRESS = Pattern.compile("https?://json-schema\\.org/draft-03/schema#?");
    private static final Set<String> WITH_DATA = Set.of("enum", "const", "default", "examples");
    private static final Set<String> WITH_NAMED_SCHEMAS =
            Set.of("properties", "patternProperties", "dependencies", "definitions", "$defs");
    private static final Map<String, String> FORMATS = Map.of("ip-address", "ipv4", "host-name", "hostname");

    private final JsonNode root;
    private final Set<JsonNode> required = Collections.newSetFromMap(new IdentityHashMap<>());

    private Draft3(JsonNode root) {
        this.root = root;
    }

    static boolean isDraftOf(JsonNode schema) {
        return ADDRESS.matcher(schema.path("$schema").asText()).matches();
    }

    /** Returns the same node, which it has changed if that is a schema of draft 3. */
    static JsonNode rewritten(JsonNode schema) {
        if (isDraftOf(schema)) {
            new Draft3(schema).rewriteAll(schema);
        }
        return schema;
    }

    /** A $ref may name the content of any unknown keyword, so that is rewritten too. */
    private void rewriteAll(JsonNode node) {
        if (!(node instanceof ObjectNode schema)) {
            node.forEach(this::rewriteAll);
            return;
        }
        schema.forEachEntry((keyword, value) -> {
            if (WITH_NAMED_SCHEMAS.contains(keyword)) {
                value.forEach(this::rewriteAll);
            } else if (!WITH_DATA.contains(keyword)) {
                rewriteAll(value);
            }
        });
        rewriteNames(schema);
        rewriteObject(schema);
        rewriteBound(schema, "minimum", "exclusiveMinimum");
        rewriteBound(schema, "maximum", "exclusiveMaximum");
        rewriteTypes(schema);
    }

    private static void rewriteNames(ObjectNode schema) {
        if (isDraftOf(schema)) {
            schema.put("$schema", Validation.DEFAULT_DRAFT);
        }
        if (schema.path("id").isTextual()) {
            schema.putIfAbsent("$id", schema.remove("id"));
        }
        if (schema.has("divisibleBy")) {
            require(schema, NODES.objectNode().set("multipleOf", schema.remove("divisibleBy")));
        }
        String format = schema.path("format").asText();
        if (FORMATS.containsKey(format)) {
            schema.put("format", FORMATS.get(format));
        } else if (format.equals("time")) { // without a zone
            schema.remove("format");
            require(schema, NODES.objectNode().put("pattern", "^([01]\\d|2[0-3]):[0-5]\\d:([0-5]\\d|60)$"));
        }
    }

    private void rewriteObject(ObjectNode schema) {
        if (schema.path("required").isBoolean() && schema.remove("required").booleanValue()) {
            required.add(schema);
        }
        schema.path("properties").forEachEntry((name, property) -> {
            if (isRequired(property) || isRequired(targetOf(property))) {
                listOf(schema, "required").add(name);
            }
        });
        if (schema.get("dependencies") instanceof ObjectNode dependencies) {
            dependencies.properties().stream()
                    .filter(needs -> needs.getValue().isTextual())
                    .forEach(needs -> needs.setValue(NODES.arrayNode().add(needs.getValue())));
        }
    }

    /** The schema may be rewritten already, or not yet. */
    private boolean isRequired(JsonNode schema) {
        return required.contains(schema) || schema.path("required").booleanValue();
    }

    private JsonNode targetOf(JsonNode schema) {
        String address = schema.path("$ref").asText();
        return address.equals("#") || address.startsWith("#/") ? root.at(address.substring(1)) : schema;
    }

    private static void rewriteBound(ObjectNode schema, String bound, String exclusive) {
        if (schema.path(exclusive).isBoolean() && schema.remove(exclusive).booleanValue() && schema.has(bound)) {
            schema.set(exclusive, schema.remove(bound));
        }
    }

    private static void rewriteTypes(ObjectNode schema) {
        List<JsonNode> types = elements(schema.path("type"));
        if (types.stream().anyMatch(type -> type.isObject() || type.asText().equals("any"))) {
            require(schema, anyOf(schema.remove("type")));
        }
        if (schema.has("disallow") && !elements(schema.get("disallow")).isEmpty()) {
            require(schema, NODES.objectNode().set("not", anyOf(schema.remove("disallow"))));
        }
        if (schema.has("extends")) {
            elements(schema.remove("extends")).forEach(base -> require(schema, base));
        }
    }

    private static JsonNode anyOf(JsonNode types) {
        ObjectNode schema = NODES.objectNode();
        for (JsonNode type : elements(types)) {
            if (type.asText().equals("any")) {
                return NODES.objectNode();
            }
            listOf(schema, "anyOf")
                    .add(type.isObject() ? type : NODES.objectNode().set("type", type));
        }
        return schema;
    }

    private static void require(ObjectNode schema, JsonNode conjunct) {
        listOf(schema, "allOf").add(conjunct);
    }

    /** If the keyword has something else than a list, that stays, and the meta-schema refuses it. */
    private static ArrayNode listOf(ObjectNode schema, String keyword) {
        schema.putIfAbsent(keyword, NODES.arrayNode());
        return schema.get(keyword) instanceof ArrayNode list ? list : NODES.arrayNode();
    }

    private static List<JsonNode> elements(JsonNode oneOrList) {
        return oneOrList.isArray() ? oneOrList.valueStream().toList() : List.of(oneOrList);
    }
}
