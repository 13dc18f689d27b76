package io.minikafka.wire.generator;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.ArrayList;
import java.util.List;

/** One field of a message, as its specification describes it. */
final class FieldSpec {
    final String name;
    /** What one element is, if this is an array: {@code int32}, {@code string}, or the name of a struct. */
    final String type;

    final boolean isArray;
    final VersionRange versions;
    final VersionRange nullableVersions;
    /** If false, a version that does not have this field must not be asked to carry a value for it. */
    final boolean ignorable;
    /** The number of an optional field that follows the others, or -1. */
    final int tag;
    /** False for the few fields that keep the old format in flexible versions. */
    final boolean followsFlexible;

    final String about;
    /** The fields of the struct that is defined here; empty for other types and for common structs. */
    final List<FieldSpec> fields;

    private final String defaultText;

    FieldSpec(JsonNode json) {
        String typeText = json.get("type").asText();
        this.name = Character.toLowerCase(json.get("name").asText().charAt(0))
                + json.get("name").asText().substring(1);
        this.isArray = typeText.startsWith("[]");
        this.type = isArray ? typeText.substring(2) : typeText;
        this.versions = VersionRange.of(json.get("versions").asText());
        this.nullableVersions = VersionRange.of(json.path("nullableVersions").asText("none"));
        this.ignorable = json.path("ignorable").asBoolean();
        this.tag = json.path("tag").asInt(-1);
        this.followsFlexible = !json.path("flexibleVersions").asText().equals("none");
        this.about = json.path("about").asText();
        this.defaultText = json.path("default").asText();
        this.fields = listOf(json.path("fields"));
        if (tag >= 0 && isStruct() && !isArray && !nullableVersions.isEmpty()) {
            throw new IllegalArgumentException(
                    name + " is a tagged and nullable struct; the generator knows no such field");
        }
    }

    static List<FieldSpec> listOf(JsonNode json) {
        List<FieldSpec> fields = new ArrayList<>();
        json.forEach(field -> fields.add(new FieldSpec(field)));
        return List.copyOf(fields);
    }

    boolean isTagged() {
        return tag >= 0;
    }

    boolean isStruct() {
        return Character.isUpperCase(type.charAt(0));
    }

    /** Whether the value has a length of its own, and so a compact form in flexible versions. */
    boolean hasLength() {
        return isArray || type.equals("string") || type.equals("bytes") || type.equals("records");
    }

    /** @param read records are a part of the frame where messages are read, and follow later where they are written */
    String javaType(boolean read) {
        String element = switch (type) {
            case "bool" -> "boolean";
            case "int8" -> "byte";
            case "int16" -> "short";
            case "uint16", "int32" -> "int";
            case "int64" -> "long";
            case "float64" -> "double";
            case "string" -> "String";
            case "uuid" -> "UUID";
            case "bytes" -> "byte[]";
            case "records" -> read ? "ByteBuf" : "Records";
            default -> type;
        };
        if (!isArray) {
            return element;
        }
        return Character.isUpperCase(element.charAt(0)) ? "List<" + element + ">" : element + "[]";
    }

    /** Java code for the value of a field that was not set. */
    String defaultValue() {
        if (defaultText.equals("null") || type.equals("records") || (isStruct() && !isArray && isTagged())) {
            return "null";
        }
        String javaType = javaType(true);
        if (javaType.endsWith("[]")) {
            return "new " + javaType.replace("[]", "[0]");
        }
        if (isArray) {
            return "List.of()";
        }
        return switch (type) {
            case "bool" -> defaultText.isEmpty() ? "false" : defaultText;
            case "int8", "int16", "uint16", "int32", "float64" -> defaultText.isEmpty() ? "0" : defaultText;
            case "int64" -> defaultText.isEmpty() ? "0" : defaultText + "L";
            case "string" -> '"' + defaultText + '"';
            case "uuid" -> "WireReader.ZERO_UUID";
            default -> "new " + type + "()";
        };
    }

    /** Java code that tests whether the field has another value than its default. */
    String isSet() {
        String value = "this." + name;
        String unset = defaultValue();
        if (unset.startsWith("new ")) {
            return value + ".length > 0";
        }
        return switch (unset) {
            case "false" -> value;
            case "true" -> "!" + value;
            case "List.of()", "\"\"" -> "!" + value + ".isEmpty()";
            case "WireReader.ZERO_UUID" -> "!" + value + ".equals(" + unset + ")";
            default -> value + " != " + unset;
        };
    }
}
