package io.minikafka.formats.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Locale;
import java.util.Set;

/** The kinds of JSON values, without overlap, and the keywords that concern only them. */
enum Kind {
    NULL(),
    BOOLEAN(),
    INTEGER("minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf"),
    /** With a fraction. */
    NUMBER("minimum", "maximum", "exclusiveMinimum", "exclusiveMaximum", "multipleOf"),
    STRING("minLength", "maxLength", "pattern", "format", "contentEncoding", "contentMediaType"),
    ARRAY(
            "items",
            "prefixItems",
            "minItems",
            "maxItems",
            "uniqueItems",
            "contains",
            "minContains",
            "maxContains",
            "unevaluatedItems"),
    OBJECT(
            "properties",
            "patternProperties",
            "additionalProperties",
            "required",
            "minProperties",
            "maxProperties",
            "propertyNames",
            "dependentRequired",
            "dependentSchemas",
            "unevaluatedProperties");

    @SuppressWarnings("ImmutableEnumChecker") // made by Set.of
    private final Set<String> keywords;

    Kind(String... keywords) {
        this.keywords = Set.of(keywords);
    }

    static Kind of(JsonNode value) {
        if (value.isNumber()) {
            return value.canConvertToExactIntegral() ? INTEGER : NUMBER;
        }
        return valueOf(value.getNodeType().name());
    }

    /** Whether a keyword says nothing of this kind. */
    boolean ignores(String keyword) {
        for (Kind other : values()) {
            if (other.keywords.contains(keyword)) {
                return !keywords.contains(keyword);
            }
        }
        return false;
    }

    /** Whether the argument of a "type", which may be missing, lets this kind pass. */
    boolean isIn(JsonNode type) {
        if (type.isArray()) {
            return type.valueStream().anyMatch(this::isIn);
        }
        return type.isMissingNode() || type.asText().equals(toString()) || (this == INTEGER && NUMBER.isIn(type));
    }

    @Override
    public String toString() {
        return name().toLowerCase(Locale.ROOT);
    }
}
