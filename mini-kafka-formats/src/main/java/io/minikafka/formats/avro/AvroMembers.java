package io.minikafka.formats.avro;

import java.util.Collection;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.apache.avro.Schema;

/** Lists the fields and enum values of Avro's named types. */
final class AvroMembers {
    private AvroMembers() {}

    static Map<String, Set<String>> of(Collection<Schema> namedTypes) {
        Map<String, Set<String>> all = new HashMap<>();
        for (Schema type : namedTypes) {
            Set<String> members = new HashSet<>();
            if (type.getType() == Schema.Type.RECORD) {
                type.getFields()
                        .forEach(field -> members.add("field " + field.name() + " of type " + nameOf(field.schema())));
            } else if (type.getType() == Schema.Type.ENUM) {
                type.getEnumSymbols().forEach(symbol -> members.add("symbol " + symbol));
            }
            all.put(type.getFullName(), members);
        }
        return all;
    }

    /** Without namespaces, so it is no longer than its text in the schema. */
    private static String nameOf(Schema type) {
        return switch (type.getType()) {
            case ARRAY -> "array<" + nameOf(type.getElementType()) + ">";
            case MAP -> "map<" + nameOf(type.getValueType()) + ">";
            case UNION -> type.getTypes().stream().map(AvroMembers::nameOf).collect(Collectors.joining(", ", "[", "]"));
            default ->
                type.getName()
                        + (type.getLogicalType() == null
                                ? ""
                                : " as " + type.getLogicalType().getName());
        };
    }
}
