package io.minikafka.wire.generator.rpc;

import java.util.List;
import java.util.Optional;

/** The specification of one field. Its keys are known and do not contradict each other. */
record Field(SpecNode spec, FieldType type) {
    private static final String KEYS = "name type about javaName min max maxElements default omitDefault optional"
            + " inline transient inherited check readCheck reader writer writeIf with wire";

    static Field of(SpecNode spec) {
        spec.allowOnly(KEYS);
        spec.needs("name", spec.text("name").matches("\\w+(\\.\\w+)?"), "the form field or object.field");
        spec.exclude("optional", "default", "omitDefault", "maxElements");
        spec.exclude("reader", "min", "max", "readCheck");
        spec.exclude("omitDefault", "writer", "inline");
        spec.exclude("transient", "min", "max", "readCheck", "reader", "writer", "writeIf", "omitDefault", "inline");
        spec.exclude("inherited", "writer", "writeIf", "omitDefault", "transient", "check");
        spec.needs("inline", !spec.has("optional") || spec.has("reader"), "a reader if it is optional");
        spec.needs("optional", spec.text("optional", "").matches("null|omit"), "the value \"null\" or \"omit\"");
        Field field = new Field(spec, FieldType.of(spec));
        field.checkAgainstType();
        field.checkBounds();
        return field;
    }

    private void checkAgainstType() {
        for (String key : List.of("check", "readCheck", "maxElements")) {
            spec.needs(key, type.isList(), "a list type");
        }
        spec.needs("maxElements", spec.json().path("maxElements").intValue() > 0, "a positive number");
        spec.needs("optional", !type.java().equals("boolean"), "another type than bool");
        spec.needs("omitDefault", defaultValue().isPresent(), "a default");
        spec.needs("transient", defaultValue().isPresent(), "a default");
        boolean isWritten = spec.has("writer") || isInherited();
        spec.needs("type", !type.read().isEmpty() || (spec.has("reader") && isWritten), "reader and writer");
    }

    private void checkBounds() {
        spec.needs("min", type.isNumber(), "an integer type");
        spec.needs("max", type.isNumber(), "an integer type");
        long min = spec.json().path("min").asLong(Long.MIN_VALUE);
        long max = spec.json().path("max").asLong(Long.MAX_VALUE);
        long absent = spec.json().path("default").asLong();
        spec.require(min <= max, "min is greater than max");
        spec.needs("default", min <= absent && absent <= max, "a value from min to max");
    }

    /** The name in JSON, without that of the {@link #parent}. */
    String name() {
        return spec.text("name").replaceFirst(".*\\.", "");
    }

    /** The nested JSON object that contains the field: "client" for {@code client.name}. Empty for most fields. */
    String parent() {
        return spec.text("name").replaceFirst("\\.?\\w+$", "");
    }

    String javaName() {
        return spec.text("javaName", name());
    }

    boolean isOptional() {
        return spec.has("optional");
    }

    /** Whether the hand-written superclass declares and writes the field. */
    boolean isInherited() {
        return spec.flag("inherited");
    }

    String optionalClass() {
        return "Optional" + (type.isNumber() ? JavaFile.capitalized(type.java()) : "");
    }

    /** The expression for the value. If the field is optional, it must be present. */
    String value() {
        String getter = type.isNumber() ? ".getAs" + JavaFile.capitalized(type.java()) + "()" : ".get()";
        return javaName() + (isOptional() ? getter : "");
    }

    String declaration() {
        String optional = optionalClass() + (type.isNumber() ? "" : "<" + type.java() + ">");
        return (isOptional() ? optional : type.java()) + " " + javaName();
    }

    /** The declaration in the heading of a method, where options are varargs. */
    String parameter() {
        return declaration().replace("Option[]", "Option...");
    }

    /** The expression for the value of an absent field; empty if the field is required. */
    Optional<String> defaultValue() {
        if (spec.has("default")) {
            return Optional.of(type.literal(spec, "default"));
        }
        if (isOptional()) {
            return Optional.of(optionalClass() + ".empty()");
        }
        return type.java().equals("boolean") ? Optional.of("false") : Optional.empty();
    }
}
