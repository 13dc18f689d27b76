package io.minikafka.wire.generator.rpc;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/** The specification of one message class. Its fields are in the order of the constructor. */
record Message(SpecNode spec, String name, List<Field> fields) {
    private static final String KEYS = "name about fields constants classes constructorsWithout defaultInstance"
            + " extends factories checkBefore checkAfter firstError allFailed";

    static Message of(SpecNode spec) {
        spec.allowOnly(KEYS);
        spec.needs("allFailed", spec.has("firstError"), "firstError");
        List<Field> fields = spec.list("fields").stream().map(Field::of).toList();
        spec.require(
                spec.has("extends") == fields.stream().anyMatch(Field::isInherited),
                "extends and inherited fields need each other");
        return new Message(spec, spec.text("name"), fields);
    }

    /** The fields that a JSON list names. */
    List<Field> named(JsonNode names) {
        spec.require(names.isArray() && !names.isEmpty(), names + " must be a list of field names");
        return names.valueStream().map(element -> field(element.asText())).toList();
    }

    private Field field(String fieldName) {
        Optional<Field> found = fields.stream()
                .filter(field -> field.spec().text("name").equals(fieldName))
                .findFirst();
        spec.require(found.isPresent(), "there is no field " + fieldName);
        return found.orElseThrow();
    }

    /** The fields that are sent. */
    List<Field> written() {
        return fields.stream().filter(field -> !field.spec().has("transient")).toList();
    }

    List<Field> inherited() {
        return fields.stream().filter(Field::isInherited).toList();
    }

    /** The arguments of the full constructor, with defaults in place of the omitted fields. */
    String argumentsWithout(List<Field> omitted) {
        for (Field field : omitted) {
            field.spec().require(field.defaultValue().isPresent(), "a constructor omits it, so it needs a default");
        }
        return join(
                fields, field -> omitted.contains(field) ? field.defaultValue().orElseThrow() : field.javaName());
    }

    static String join(List<Field> fields, Function<Field, String> code) {
        return fields.stream().map(code).collect(Collectors.joining(", "));
    }
}
