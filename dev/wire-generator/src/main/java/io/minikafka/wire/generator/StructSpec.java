package io.minikafka.wire.generator;

import java.util.Comparator;
import java.util.List;

/**
 * What becomes one class: a message, or a struct inside it.
 *
 * @param path names the struct in errors: {@code FetchRequest.topics}
 * @param versions the versions of the message in which the struct can occur
 * @param isElement whether there are lists of it
 * @param fields those that occur in at least one of these versions
 */
record StructSpec(
        String name,
        String path,
        VersionRange versions,
        MessageSpec message,
        boolean isElement,
        List<FieldSpec> fields) {

    StructSpec {
        fields = fields.stream()
                .filter(field -> !field.versions.and(versions).isEmpty())
                .toList();
    }

    /** The struct that {@code field} defines. */
    StructSpec nested(FieldSpec field) {
        return new StructSpec(
                field.type, pathOf(field), versions.and(field.versions), message, field.isArray, field.fields);
    }

    /** The optional fields, in the order in which they are sent. */
    List<FieldSpec> taggedFields() {
        return fields.stream()
                .filter(FieldSpec::isTagged)
                .sorted(Comparator.comparingInt(field -> field.tag))
                .toList();
    }

    boolean has(String fieldName) {
        return fields.stream().anyMatch(field -> field.name.equals(fieldName));
    }

    String pathOf(FieldSpec field) {
        return path + "." + field.name;
    }

    /** Java code that tests whether {@code version} has this field. */
    String hasField(FieldSpec field) {
        return field.versions.condition(versions);
    }

    String isNullable(FieldSpec field) {
        return field.nullableVersions.condition(versions.and(field.versions));
    }

    String isFlexible() {
        return message.flexibleVersions.condition(versions);
    }

    /** The size of the smallest struct in any version: a list cannot have more elements than would fit into the frame. */
    int leastBytes() {
        int least = Integer.MAX_VALUE;
        for (int version = versions.lowest(); version <= versions.highest(); version++) {
            least = Math.min(least, leastBytes(version));
        }
        return Math.max(1, least); // 0 would let a frame announce any number of elements
    }

    private int leastBytes(int version) {
        boolean flexible = message.flexibleVersions.contains(version);
        int bytes = flexible ? 1 : 0; // the number of tagged fields
        for (FieldSpec field : fields) {
            if (field.versions.contains(version) && !field.isTagged()) {
                bytes += leastBytes(field, version, flexible && field.followsFlexible);
            }
        }
        return bytes;
    }

    private int leastBytes(FieldSpec field, int version, boolean flexible) {
        if (field.hasLength()) {
            return flexible ? 1 : field.type.equals("string") && !field.isArray ? 2 : 4;
        }
        return switch (field.type) {
            case "bool", "int8" -> 1;
            case "int16", "uint16" -> 2;
            case "int32" -> 4;
            case "int64", "float64" -> 8;
            case "uuid" -> 16;
            default ->
                field.nullableVersions.contains(version)
                        ? 1
                        : message.structOf(field, this).leastBytes(version);
        };
    }
}
