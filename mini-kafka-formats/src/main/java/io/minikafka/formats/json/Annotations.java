package io.minikafka.formats.json;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** Compares the texts of schemas without the keywords that only document them. A property or a constant may have the same name, and stays. */
final class Annotations {
    private static final Set<String> DOCUMENTATION = Set.of("title", "description", "$comment");
    private static final Set<String> WITH_NAMED_SCHEMAS =
            Set.of("properties", "patternProperties", "dependentSchemas", "definitions", "$defs");
    private static final Set<String> WITH_SCHEMAS = Set.of(
            "allOf",
            "anyOf",
            "oneOf",
            "not",
            "if",
            "then",
            "else",
            "items",
            "prefixItems",
            "additionalItems",
            "contains",
            "additionalProperties",
            "propertyNames",
            "unevaluatedItems",
            "unevaluatedProperties");

    private Annotations() {}

    /** Each node is a schema, or a list of schemas. */
    static boolean equalWithout(JsonNode one, JsonNode other) {
        if (one.isArray() && other.isArray()) {
            return one.size() == other.size()
                    && IntStream.range(0, one.size()).allMatch(i -> equalWithout(one.get(i), other.get(i)));
        }
        return allMembers(one, other, (keyword, values) -> {
            if (DOCUMENTATION.contains(keyword) && isText(values.one) && isText(values.other)) {
                return true;
            }
            if (WITH_NAMED_SCHEMAS.contains(keyword)) {
                return allMembers(values.one, values.other, (name, named) -> equalWithout(named.one, named.other));
            }
            return WITH_SCHEMAS.contains(keyword)
                    ? equalWithout(values.one, values.other)
                    : values.one.equals(values.other);
        });
    }

    private record Pair(JsonNode one, JsonNode other) {}

    /** Other nodes than objects have to be equal. */
    private static boolean allMembers(JsonNode one, JsonNode other, BiPredicate<String, Pair> agree) {
        if (!one.isObject() || !other.isObject()) {
            return one.equals(other);
        }
        return Stream.concat(one.propertyStream(), other.propertyStream().filter(member -> !one.has(member.getKey())))
                .allMatch(member ->
                        agree.test(member.getKey(), new Pair(one.path(member.getKey()), other.path(member.getKey()))));
    }

    private static boolean isText(JsonNode value) {
        return value.isTextual() || value.isMissingNode();
    }
}
