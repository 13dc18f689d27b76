package io.minikafka.wire.generator.rpc;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * The table of types. In the templates, {@code $in} is the enclosing JSON object, {@code $name} the quoted name of the field,
 * {@code $bounds} the arguments for its bounds, and {@code $value} its value.
 *
 * @param read the template of an expression; empty if the field needs a hand-written reader
 * @param write the template of the statements; empty if the field needs a hand-written writer
 */
record FieldType(String java, String read, String write) {
    private static final String CLASS_NAME = "[A-Z]\\w*(\\.[A-Z]\\w*)?";
    private static final String WRITE_NAME = "out.writeFieldName($name);\n";

    static FieldType of(SpecNode field) {
        String type = field.text("type");
        if (field.flag("inline")) {
            field.needs("inline", type.matches(CLASS_NAME), "a class as its type");
            return inline(type);
        }
        return switch (type) {
            case "bool" -> writtenBy("boolean", "$in.bool($name, false)", "out.writeBooleanField");
            case "int32" -> writtenBy("int", "$in.int32($name$bounds)", "out.writeNumberField");
            case "int64" -> writtenBy("long", "$in.int64($name$bounds)", "out.writeNumberField");
            case "string" -> writtenBy("String", "$in.string($name)", "out.writeStringField");
            case "secret" -> asString("Secret", "$in.secret($name).orElseThrow()", "$value.value()");
            case "bytes" -> writtenBy("byte[]", "$in.bytes($name)", "Json.writeBytes");
            case "object" -> new FieldType("Json.Writer", "$in.object($name)", WRITE_NAME + "$value.writeTo(out);");
            case "{}int64" -> new FieldType("Map<String, Long>", "", "");
            case "{}[]string" -> new FieldType("Map<String, List<String>>", "", "");
            case "{}SubjectSettings" -> new FieldType("Map<String, SubjectSettings>", "", "");
            case "QueueCounts" -> new FieldType("Map<QueueCount, Long>", "", "");
            case "[]QueueLimit" -> new FieldType("List<QueueLimit>", "", "");
            case "SchemaOptions" -> new FieldType("SchemaOption[]", "SchemaRequest.options($in)", "");
            case "View" -> asString(type, "Lists.readName($in, $name, View.values())", "$value.toString()");
            case "{}string" -> writtenBy("Map<String, String>", "Lists.readTexts($in, $name)", "Lists.writeTexts");
            case "{}float64" -> writtenBy("Map<String, Double>", "Lists.readNumbers($in, $name)", "Lists.writeNumbers");
            case "[]string" -> writtenBy("List<String>", "$in.strings($name)", "Lists.writeStrings");
            case "[]int32" -> writtenBy("List<Integer>", "$in.int32s($name)", "Lists.writeInts");
            case "[]bytes" -> new FieldType("List<byte[]>", "", "");
            case "[][]int32" -> new FieldType("List<List<Integer>>", "", "");
            case "[]TopicPartition" -> list("TopicPartition", "Lists::readPartition", "Lists.writePartitions");
            case "[]Acl" -> list("Acl", "Acls::read", "Acls.write");
            case "[]AclFilter" -> list("AclFilter", "Acls::readFilter", "Acls.writeFilters");
            case "Acl" -> new FieldType(type, "Acls.read($in.object($name))", WRITE_NAME + "Acls.write(out, $value);");
            case "AclOperation", "Compatibility", "MirrorChange.Action", "ResourceType", "SchemaType" ->
                asString(type, "$in.oneOf($name, " + type + ".class)", "$value.name()");
            default -> message(field, type);
        };
    }

    /** A generated or hand-written message class, or a list of them. The compiler checks that the class exists. */
    private static FieldType message(SpecNode field, String type) {
        String element = type.startsWith("[]") ? type.substring(2) : type;
        field.require(element.matches(CLASS_NAME), "unknown type " + type);
        return element.equals(type)
                ? new FieldType(type, type + ".read($in.object($name))", WRITE_NAME + "$value.writeTo(out);")
                : list(element, element + "::read", "Lists.write");
    }

    private static FieldType inline(String type) {
        return switch (type) {
            case "TopicPartition" ->
                new FieldType(type, "Lists.readPartition($in)", "Lists.writePartition(out, $value);");
            case "AclFilter" -> new FieldType(type, "Acls.readFilter($in)", "Acls.writeFields(out, $value);");
            case "JsonObject" -> new FieldType(type, "$in", "$value.writeFields(out);");
            default -> new FieldType(type, type + ".read($in)", "$value.writeFields(out);");
        };
    }

    private static FieldType list(String element, String reader, String writer) {
        return writtenBy("List<" + element + ">", "$in.list($name, " + reader + ")", writer);
    }

    private static FieldType asString(String java, String read, String text) {
        return new FieldType(java, read, "out.writeStringField($name, " + text + ");");
    }

    private static FieldType writtenBy(String java, String read, String method) {
        return new FieldType(java, read, method + (method.startsWith("out.") ? "(" : "(out, ") + "$name, $value);");
    }

    /** The expression for an immutable copy of a collection. Other values are not copied. A map with a hand-written reader keeps its order. */
    String copyOf(String value) {
        if (java.startsWith("Map<") && read.isEmpty()) {
            return "Collections.unmodifiableMap(new LinkedHashMap<>(" + value + "))";
        }
        return java.contains("<") ? (isList() ? "List" : "Map") + ".copyOf(" + value + ")" : value;
    }

    boolean isNumber() {
        return java.equals("int") || java.equals("long");
    }

    boolean isList() {
        return java.startsWith("List<");
    }

    /** The Java literal for the value of a key. For a class, the value is the name of one of its constants. */
    String literal(SpecNode node, String key) {
        JsonNode value = node.json().path(key);
        boolean fits = switch (java) {
            case "boolean" -> value.isBoolean();
            case "int" -> value.isInt();
            case "long" -> value.isInt() || value.isLong();
            case "String" -> value.isTextual();
            default ->
                java.contains("<")
                        ? value.isContainerNode() && value.isEmpty() && value.isArray() == isList()
                        : value.asText().matches("[A-Z_]+");
        };
        node.require(fits, key + " " + value + " does not fit the type " + java);
        return switch (java) {
            case "boolean", "int", "String" -> value.toString();
            case "long" -> value + "L";
            default -> java.contains("<") ? (isList() ? "List" : "Map") + ".of()" : java + "." + value.asText();
        };
    }
}
