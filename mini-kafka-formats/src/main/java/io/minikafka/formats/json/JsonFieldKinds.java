package io.minikafka.formats.json;

import io.minikafka.common.formats.FieldKind;
import java.util.EnumSet;
import java.util.Set;
import java.util.function.Predicate;

/** Finds what a property of a JSON Schema may take. It may name too much, because validation has the last word. */
final class JsonFieldKinds {
    private static final int MAX_DEPTH = 16;

    private JsonFieldKinds() {}

    static Set<FieldKind> of(Subschema root, String name) {
        Set<FieldKind> kinds = EnumSet.noneOf(FieldKind.class);
        for (Kind kind : Kind.values()) {
            Predicate<Subschema> takes = property -> holds(property, part -> allows(part, kind), 0);
            if (holds(root, object -> object.property(name).stream().allMatch(takes), 0)) {
                kinds.add(
                        switch (kind) {
                            case NULL -> FieldKind.NULL;
                            case BOOLEAN -> FieldKind.BOOLEAN;
                            case INTEGER, NUMBER -> FieldKind.NUMBER;
                            case STRING -> FieldKind.TEXT;
                            case ARRAY, OBJECT -> FieldKind.STRUCTURE;
                        });
            }
        }
        if (!kinds.isEmpty()
                && holds(
                        root,
                        object -> object.get("required")
                                .valueStream()
                                .noneMatch(one -> one.asText().equals(name)),
                        0)) {
            kinds.add(FieldKind.ABSENT);
        }
        return kinds;
    }

    private static boolean allows(Subschema part, Kind kind) {
        return !part.refusesAll()
                && kind.isIn(part.get("type"))
                && (!part.keywords.has("const") || Kind.of(part.get("const")) == kind)
                && (!part.keywords.has("enum") || part.get("enum").valueStream().anyMatch(one -> Kind.of(one) == kind));
    }

    /** Whether the test holds for the schema, for all that it includes, and for one of each of its choices. */
    private static boolean holds(Subschema schema, Predicate<Subschema> test, int depth) {
        Validation.take(1);
        Predicate<Subschema> inside = part -> depth == MAX_DEPTH || holds(part, test, depth + 1);
        return test.test(schema)
                && schema.conjuncts().stream().allMatch(inside)
                && schema.choices().stream().allMatch(choice -> choice.stream().anyMatch(inside));
    }
}
