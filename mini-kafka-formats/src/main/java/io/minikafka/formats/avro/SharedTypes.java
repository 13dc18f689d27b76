package io.minikafka.formats.avro;

import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.Steps;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.apache.avro.Schema;
import org.apache.avro.Schema.Field;

/**
 * The rules for a schema whose references use several versions of one type. Confluent's clients take the first reference of each name,
 * and use its definition everywhere, so we do too. The classes of an application may still have another version.
 */
final class SharedTypes {
    private SharedTypes() {}

    /** The references that apply, each after those that it needs. */
    static List<ParsedSchema> firstOfEachName(Map<String, ParsedSchema> references) {
        List<ParsedSchema> found = new ArrayList<>();
        addFirsts(references, new HashSet<>(), found);
        return found;
    }

    private static void addFirsts(Map<String, ParsedSchema> references, Set<String> names, List<ParsedSchema> found) {
        references.forEach((name, reference) -> {
            if (names.add(name)) {
                addFirsts(reference.references(), names, found);
                found.add(reference);
            }
        });
    }

    /** Returns why an application with another version of a type than the one that applies would fail to read, get wrong values, or lose data. */
    static List<String> violations(AvroSchema schema, Steps steps) {
        Map<String, Schema> applied = new HashMap<>();
        schema.namedTypes().forEach(type -> applied.put(type.getFullName(), type));
        Set<Object> seen = Collections.newSetFromMap(new IdentityHashMap<>());
        List<ParsedSchema> open = new ArrayList<>(schema.references().values());
        List<String> violations = new ArrayList<>();
        for (int i = 0; i < open.size(); i++) {
            if (seen.add(open.get(i))) {
                open.addAll(open.get(i).references().values());
                for (Schema other : ((AvroSchema) open.get(i)).namedTypes()) {
                    Schema first = applied.getOrDefault(other.getFullName(), other);
                    if (seen.add(other) && !outline(first).equals(outline(other))) {
                        harm(first, other, steps)
                                .ifPresent(harm -> violations.add("the references use several versions of "
                                        + other.getFullName() + ", and the first one applies to all; " + harm
                                        + ". Let the references use one version"));
                    }
                }
            }
        }
        return violations.stream().distinct().toList();
    }

    private static Optional<String> harm(Schema first, Schema other, Steps steps) {
        return AvroComparison.whyNotReads(other, first, steps).stream()
                .findFirst()
                .map(why -> "a consumer with another one could not read it (" + why + ")")
                .or(() -> first.getType() == Schema.Type.RECORD ? misplaced(first, other) : Optional.empty())
                .or(() -> lost(first, other).map(member -> "a producer with another one would lose its " + member));
    }

    /** Serializers drop a field that the schema lacks, and Avro's resolution replaces an unknown symbol with the default of its enum. */
    private static Optional<String> lost(Schema first, Schema other) {
        return switch (first.getType()) {
            case RECORD ->
                other.getFields().stream()
                        .skip(first.getFields().size()) // those before are at their places
                        .map(field -> "field " + field.name())
                        .findFirst();
            case ENUM ->
                other.getEnumSymbols().stream()
                        .filter(symbol -> first.getEnumDefault() != null && !first.hasEnumSymbol(symbol))
                        .map(symbol -> "symbol " + symbol)
                        .findFirst();
            default -> Optional.empty();
        };
    }

    /** Confluent's serializer for Java takes each field by its position, and converts a number or a text without a check. */
    private static Optional<String> misplaced(Schema first, Schema other) {
        for (int i = 0; i < Math.min(first.getFields().size(), other.getFields().size()); i++) {
            Field written = first.getFields().get(i);
            Field given = other.getFields().get(i);
            if (!(given.name().equals(written.name()) || given.aliases().contains(written.name()))
                    || !name(given.schema(), false).equals(name(written.schema(), false))) {
                return Optional.of("a producer with another one would write its field " + outline(given)
                        + " as the field " + outline(written) + ", so consumers would read wrong values");
            }
        }
        return Optional.empty();
    }

    /** A named type without the definitions of the types that it uses. */
    private static List<?> outline(Schema type) {
        return switch (type.getType()) {
            case RECORD -> type.getFields().stream().map(SharedTypes::outline).toList();
            case ENUM -> type.getEnumSymbols();
            default -> List.of(type.getFixedSize(), type.getObjectProps());
        };
    }

    private static String outline(Field field) {
        return field.name() + " (" + name(field.schema(), true) + ")";
    }

    private static String name(Schema type, boolean withNull) {
        return switch (type.getType()) {
            case UNION ->
                type.getTypes().stream()
                        .filter(branch -> withNull || branch.getType() != Schema.Type.NULL)
                        .map(branch -> name(branch, withNull))
                        .sorted()
                        .collect(Collectors.joining(" or "));
            case ARRAY -> "array<" + name(type.getElementType(), withNull) + ">";
            case MAP -> "map<" + name(type.getValueType(), withNull) + ">";
            case RECORD, ENUM, FIXED -> type.getFullName();
            default ->
                type.getLogicalType() == null
                        ? type.getName()
                        : type.getName() + " " + new TreeMap<>(type.getObjectProps());
        };
    }
}
