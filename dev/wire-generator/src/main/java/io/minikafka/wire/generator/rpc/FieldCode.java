package io.minikafka.wire.generator.rpc;

import java.util.Map;
import java.util.TreeMap;

/** The code that reads a field from {@code in}, stores it in a constructor, and writes it to {@code out}. */
final class FieldCode {
    private final Field field;
    private final SpecNode spec;
    private final FieldType type;
    private final String quotedName;

    FieldCode(Field field) {
        this.field = field;
        this.spec = field.spec();
        this.type = field.type();
        this.quotedName = '"' + field.name() + '"';
    }

    String read() {
        if (spec.flag("transient")) {
            return field.defaultValue().orElseThrow();
        }
        return spec.method("reader").map(reader -> reader + "(in)").orElseGet(this::readByType);
    }

    private String readByType() {
        String parent = field.parent();
        String object = parent.isEmpty() ? "in" : "in.object(\"" + parent + "\")";
        String read =
                type.read().replace("$in", object).replace("$name", quotedName).replace("$bounds", bounds());
        String value = spec.has("readCheck") ? checked("readCheck", read) : read;
        if (spec.has("inline") || !(field.isOptional() || spec.has("default"))) {
            return value;
        }
        String hasParent = parent.isEmpty() ? "" : "in.has(\"" + parent + "\") && ";
        return orDefault(hasParent + object + ".has(" + quotedName + ")", value);
    }

    private String orDefault(String isPresent, String value) {
        String present = field.isOptional() ? field.optionalClass() + ".of(" + value + ")" : value;
        return isPresent + " ? " + present + " : " + field.defaultValue().orElseThrow();
    }

    private String bounds() {
        String boxed = type.java().equals("int") ? "Integer" : "Long";
        String min = spec.has("min") ? type.literal(spec, "min") : boxed + ".MIN_VALUE";
        String max = spec.has("max") ? type.literal(spec, "max") : boxed + ".MAX_VALUE";
        return spec.has("min") || spec.has("max") ? ", " + min + ", " + max : "";
    }

    /** The expression that a constructor assigns to the field. Collections are copied, so that messages are immutable. */
    String stored() {
        String copy = type.copyOf(spec.has("check") ? checked("check", field.value()) : field.value());
        if (copy.equals(field.value())) {
            return field.javaName();
        }
        return field.isOptional() ? orDefault(field.javaName() + ".isPresent()", copy) : copy;
    }

    /** Applies the named check of a list that the key selects. */
    private String checked(String key, String list) {
        String path = "\"params." + field.name() + "\"";
        String partition = type.java().equals("List<TopicPartition>") ? "element" : "element.partition";
        Map<String, String> checks = new TreeMap<>(Map.of(
                "distinct", "List.copyOf(new LinkedHashSet<>(" + list + "))",
                "names", "Lists.distinct(" + path + ", " + list + ")",
                "partitions", "Lists.checkPartitions(" + list + ", element -> " + partition + ")",
                "uniqueNames", "Lists.checkNames(" + path + ", " + list + ", element -> element.name)"));
        spec.needs(key, checks.containsKey(spec.text(key)), "one of " + checks.keySet());
        return checks.get(spec.text(key));
    }

    /** The statements, one in each line. */
    String write() {
        String write = spec.method("writer")
                .map(writer -> writer + "(out, " + field.javaName() + ");")
                .orElseGet(this::writeByType);
        return spec.method("writeIf").map(test -> when(test + "(this)", write)).orElse(write);
    }

    private String writeByType() {
        String write = type.write().replace("$name", quotedName).replace("$value", field.value());
        if (field.isOptional()) {
            String otherwise = " else {\nout.writeNullField(" + quotedName + ");\n}";
            boolean writesNull = spec.text("optional").equals("null");
            return when(field.javaName() + ".isPresent()", write) + (writesNull ? otherwise : "");
        }
        return spec.flag("omitDefault") ? when(differsFromDefault(), write) : write;
    }

    private String differsFromDefault() {
        String absent = field.defaultValue().orElseThrow();
        // If the default is the minimum, smaller values are omitted too, because the receiver would refuse them.
        boolean isMinimum = spec.json().path("default").equals(spec.json().get("min"));
        return switch (type.java()) {
            case "boolean" -> (absent.equals("true") ? "!" : "") + field.value();
            case "int", "long" -> field.value() + (isMinimum ? " > " : " != ") + absent;
            default -> "!" + field.value() + (type.java().contains("<") ? ".isEmpty()" : ".equals(" + absent + ")");
        };
    }

    private static String when(String condition, String statements) {
        return "if (" + condition + ") {\n" + statements + "\n}";
    }
}
