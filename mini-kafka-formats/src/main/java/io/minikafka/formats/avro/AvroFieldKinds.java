package io.minikafka.formats.avro;

import io.minikafka.common.formats.FieldKind;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import org.apache.avro.Schema;

/** Finds what a field of an Avro record takes. */
final class AvroFieldKinds {
    private AvroFieldKinds() {}

    static Set<FieldKind> of(Schema schema, String name) {
        Set<FieldKind> kinds = EnumSet.noneOf(FieldKind.class);
        for (Schema record : branches(schema)) {
            Schema.Field field = record.getType() == Schema.Type.RECORD ? record.getField(name) : null;
            if (field != null) {
                branches(field.schema()).forEach(branch -> kinds.add(kind(branch)));
                if (kinds.contains(FieldKind.NUMBER)
                        && branches(field.schema()).stream().noneMatch(AvroFieldKinds::takesFractions)) {
                    kinds.add(FieldKind.WHOLE);
                }
                if (field.hasDefaultValue()) {
                    kinds.add(FieldKind.ABSENT);
                }
            }
        }
        return kinds;
    }

    private static boolean takesFractions(Schema type) {
        return kind(type) == FieldKind.NUMBER
                && type.getType() != Schema.Type.INT
                && type.getType() != Schema.Type.LONG;
    }

    private static List<Schema> branches(Schema schema) {
        return schema.isUnion() ? schema.getTypes() : List.of(schema);
    }

    private static FieldKind kind(Schema type) {
        return switch (LogicalValues.name(type).replaceFirst("-(millis|micros|nanos)$", "")) {
            case "timestamp" -> FieldKind.INSTANT;
            case "date", "local-timestamp" -> FieldKind.DATE;
            case "time" -> FieldKind.TEXT;
            case "decimal" -> FieldKind.NUMBER;
            case "duration" -> FieldKind.STRUCTURE;
            default ->
                switch (type.getType()) {
                    case NULL -> FieldKind.NULL;
                    case BOOLEAN -> FieldKind.BOOLEAN;
                    case INT, LONG, FLOAT, DOUBLE -> FieldKind.NUMBER;
                    case RECORD, ARRAY, MAP -> FieldKind.STRUCTURE;
                    default -> FieldKind.TEXT;
                };
        };
    }
}
