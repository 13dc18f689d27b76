package io.minikafka.serializers;

import io.minikafka.common.serialization.SerializationException;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.apache.avro.LogicalType;
import org.apache.avro.LogicalTypes.Decimal;
import org.apache.avro.Schema;

/** Avro's schema resolution ignores logical types, so it would take milliseconds for microseconds, or 19.99 for 0.1999. */
final class LogicalMeanings {
    private LogicalMeanings() {}

    /** Throws a {@link SerializationException} if the reader has a field with another unit or scale than the writer. */
    static void requireSame(Schema writer, Schema reader) {
        compare(Schema.applyAliases(writer, reader), reader, "the value", new HashSet<>());
    }

    private static void compare(Schema writer, Schema reader, String place, Set<List<String>> records) {
        if (writer.isUnion()) {
            writer.getTypes().forEach(branch -> compare(branch, reader, place, records));
        } else if (reader.isUnion()) {
            Integer same = reader.getIndexNamed(writer.getFullName());
            Integer branch = same == null && writer.getType() == Schema.Type.INT ? reader.getIndexNamed("long") : same;
            if (branch != null) {
                compare(writer, reader.getTypes().get(branch), place, records);
            }
        } else if (writer.getLogicalType() != null && reader.getLogicalType() != null) {
            if (!meaning(writer.getLogicalType()).equals(meaning(reader.getLogicalType()))) {
                throw new SerializationException(place + " is a " + meaning(writer.getLogicalType())
                        + ", and would be misread as a " + meaning(reader.getLogicalType()));
            }
        } else if (writer.getType() == Schema.Type.ARRAY && reader.getType() == Schema.Type.ARRAY) {
            compare(writer.getElementType(), reader.getElementType(), place, records);
        } else if (writer.getType() == Schema.Type.MAP && reader.getType() == Schema.Type.MAP) {
            compare(writer.getValueType(), reader.getValueType(), place, records);
        } else if (writer.getType() == Schema.Type.RECORD
                && reader.getType() == Schema.Type.RECORD
                && records.add(List.of(writer.getFullName(), reader.getFullName()))) {
            for (Schema.Field field : writer.getFields()) {
                Schema.Field read = reader.getField(field.name());
                if (read != null) {
                    compare(
                            field.schema(),
                            read.schema(),
                            "the field " + field.name() + " of " + reader.getFullName(),
                            records);
                }
            }
        }
    }

    private static String meaning(LogicalType type) {
        return type instanceof Decimal ? "decimal with scale " + ((Decimal) type).getScale() : type.getName();
    }
}
