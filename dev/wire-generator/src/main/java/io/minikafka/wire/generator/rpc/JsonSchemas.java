package io.minikafka.wire.generator.rpc;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;
import java.util.TreeMap;

/** Translates the classes of specifications into JSON Schema, draft 7. A scope is the file in which a name is looked up first. */
final class JsonSchemas {
    static final String TYPES = "types.json";

    private static final String WIRE_KEYS = "type min max default optional required inline values";

    /** By qualified name, such as {@code Fetch.Partition}. */
    private final Map<String, SpecNode> classes = new HashMap<>();

    private final Map<String, ObjectNode> referenced = new TreeMap<>();

    JsonSchemas(Collection<SpecNode> files, SpecNode types) {
        for (SpecNode file : files) {
            classes.put(file.text("name"), file);
            file.list("classes").forEach(nested -> classes.put(file.text("name") + "." + nested.text("name"), nested));
        }
        types.list("classes").forEach(type -> classes.put(type.text("name"), type));
    }

    /** Refuses the keys that only have a meaning for generated code. */
    static void checkHandWritten(SpecNode file) {
        file.allowOnly("name about handWritten result classes " + OpenRpcDocument.METHOD_KEYS);
        file.list("classes").forEach(JsonSchemas::checkDescribed);
    }

    /** The same for one class. */
    static void checkDescribed(SpecNode type) {
        type.allowOnly("name about handWritten fields values");
        type.list("fields").forEach(field -> field.allowOnly("name about " + WIRE_KEYS));
    }

    /** The schemas to which those that {@link #of} has returned refer, by name. */
    Map<String, ObjectNode> referenced() {
        return referenced;
    }

    /** A new schema for the class that {@code user} names. */
    ObjectNode of(SpecNode user, String scope, String type) {
        String name = qualified(user, scope, type);
        SpecNode spec = classes.get(name);
        if (spec.has("values")) {
            return typed("string").set("enum", spec.json().get("values"));
        }
        ObjectNode schema = described(spec, typed("object"));
        schema.putObject("properties");
        addFields(name, schema, true);
        return schema;
    }

    private String qualified(SpecNode user, String scope, String type) {
        String name = classes.containsKey(scope + "." + type) ? scope + "." + type : type;
        user.require(
                classes.containsKey(name), type + " has no specification; describe a hand-written class in " + TYPES);
        return name;
    }

    private void addFields(String className, ObjectNode object, boolean isPresent) {
        String scope = className.split("\\.", 2)[0];
        for (SpecNode field : classes.get(className).list("fields")) {
            SpecNode wire = wireForm(field);
            if (wire.text("type").equals("JsonObject")) {
                object.put("additionalProperties", true);
            } else if (wire.flag("inline")) {
                addFields(qualified(field, scope, wire.text("type")), object, isPresent && !wire.has("optional"));
            } else if (!wire.has("transient")) {
                add(object, field.text("name"), described(field, ofField(wire, scope)), isPresent && isRequired(wire));
            }
        }
    }

    private static SpecNode wireForm(SpecNode field) {
        if (!field.has("wire")) {
            return field;
        }
        SpecNode wire = new SpecNode(field.place() + ", wire", field.json().get("wire"));
        wire.allowOnly(WIRE_KEYS);
        return wire;
    }

    private static boolean isRequired(SpecNode field) {
        return field.flag("required")
                || !(field.has("default")
                        || field.has("optional")
                        || field.text("type").matches("bool|bytes|\\{}.*"));
    }

    private static void add(ObjectNode object, String name, ObjectNode schema, boolean isRequired) {
        String[] path = name.split("\\.", 2);
        ObjectNode properties = object.withObjectProperty("properties");
        if (isRequired && !properties.has(path[0])) {
            object.withArrayProperty("required").add(path[0]);
        }
        if (path.length == 1) {
            properties.set(name, schema);
        } else {
            add(properties.withObjectProperty(path[0]).put("type", "object"), path[1], schema, isRequired);
        }
    }

    private ObjectNode ofField(SpecNode field, String scope) {
        String orNull = field.text("optional", "").equals("null") ? "|null" : "";
        ObjectNode schema = ofType(field, scope, field.text("type") + orNull);
        if (field.text("type").equals("bool") && !field.has("required") && !field.has("optional")) {
            schema.put("default", false);
        }
        field.json().forEachEntry((key, value) -> {
            switch (key) {
                case "min" -> schema.set("minimum", value);
                case "max" -> schema.set("maximum", value);
                case "maxElements" -> schema.set("maxItems", value);
                case "values" -> schema.set("enum", value);
                case "default" -> schema.set("default", value);
                default -> {}
            }
        });
        return schema;
    }

    private ObjectNode ofType(SpecNode field, String scope, String type) {
        if (type.contains("|")) {
            ArrayNode alternatives = JsonNodeFactory.instance.arrayNode();
            for (String alternative : type.split("\\|", -1)) {
                alternatives.add(ofType(field, scope, alternative));
            }
            return alternatives.objectNode().set("anyOf", alternatives);
        }
        if (type.startsWith("[]")) {
            return typed("array").set("items", ofType(field, scope, type.substring(2)));
        }
        if (type.startsWith("{}")) {
            return typed("object").set("additionalProperties", ofType(field, scope, type.substring(2)));
        }
        return switch (type) {
            case "bool" -> typed("boolean");
            case "int32", "int64" -> typed("integer").put("format", type);
            case "float64" -> typed("number");
            case "string", "object", "null" -> typed(type);
            case "secret" -> typed("string");
            case "bytes" -> ofType(field, scope, "string|Base64|null");
            default -> reference(field, qualified(field, scope, type));
        };
    }

    /** An enumeration is written in place, because draft 7 ignores a default beside a reference. */
    private ObjectNode reference(SpecNode field, String name) {
        ObjectNode schema = of(field, "", name);
        if (schema.has("enum")) {
            return schema;
        }
        referenced.put(name, schema);
        return schema.objectNode().put("$ref", "#/components/schemas/" + name);
    }

    private static ObjectNode described(SpecNode spec, ObjectNode schema) {
        return spec.has("about") ? schema.put("description", spec.about()) : schema;
    }

    private static ObjectNode typed(String type) {
        return JsonNodeFactory.instance.objectNode().put("type", type);
    }
}
