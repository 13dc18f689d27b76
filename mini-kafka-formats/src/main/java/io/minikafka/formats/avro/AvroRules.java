package io.minikafka.formats.avro;

import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.common.formats.Steps;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.avro.Schema;
import org.apache.avro.Schema.Field;
import org.apache.avro.util.internal.Accessor;

/**
 * The rules of Avro's specification for names and defaults. The library can only check them while it parses, which would also refuse
 * stored schemas and their users. It checks neither the symbol of an enum nor the size of a fixed in a default.
 */
final class AvroRules {
    private static final Pattern NAME = Pattern.compile("[A-Za-z_][A-Za-z0-9_]*");

    private AvroRules() {}

    /** Returns the violations in one named type, without those in the named types that it uses. */
    static List<String> violations(Schema type, Steps steps) {
        List<String> violations = new ArrayList<>();
        Stream<String> members = Stream.empty();
        if (type.getType() == Schema.Type.ENUM) {
            members = type.getEnumSymbols().stream();
        } else if (type.getType() == Schema.Type.RECORD) {
            members = type.getFields().stream().map(Field::name);
            type.getFields().stream()
                    .filter(field -> field.hasDefaultValue() && !hasValidDefault(field, 1, steps))
                    .forEach(field -> violations.add("the default of the field " + field.name() + " in "
                            + type.getFullName() + " is " + Accessor.defaultValue(field)
                            + "; allowed: a value of the type "
                            + typeName(field.schema())));
        }
        Stream.concat(Stream.of(type.getFullName().split("\\.", -1)), members)
                .filter(name -> !NAME.matcher(name).matches())
                .forEach(name -> violations.add("the name \"" + name + "\" in " + type.getFullName()
                        + " is invalid; allowed: A to Z, a to z, _ and, after the first character, digits"));
        return violations;
    }

    /** Whether a reader gets a value from the default of this field. */
    static boolean hasUsableDefault(Field field, Steps steps) {
        if (!hasValidDefault(field, 1, steps)) {
            return false;
        }
        JsonNode value = Accessor.defaultValue(field);
        Schema type = field.schema().isUnion()
                ? field.schema().getTypes().stream()
                        .filter(branch -> fits(branch, value, 1, steps))
                        .findFirst()
                        .orElseThrow()
                : field.schema();
        return !value.isTextual() || !LogicalValues.isMistakenDefault(type, value.textValue());
    }

    private static boolean hasValidDefault(Field field, int depth, Steps steps) {
        return field.hasDefaultValue() && fits(field.schema(), Accessor.defaultValue(field), depth, steps);
    }

    private static boolean fits(Schema type, JsonNode value, int depth, Steps steps) {
        steps.take();
        return depth <= Steps.MAX_DATA_DEPTH
                && switch (type.getType()) {
                    case NULL -> value.isNull();
                    case BOOLEAN -> value.isBoolean();
                    case INT -> value.isIntegralNumber() && value.canConvertToInt();
                    case LONG -> value.isIntegralNumber() && value.canConvertToLong();
                    case FLOAT, DOUBLE -> value.isNumber();
                    case STRING -> value.isTextual();
                    case BYTES -> isBytes(value);
                    case FIXED -> isBytes(value) && value.textValue().length() == type.getFixedSize();
                    case ENUM -> value.isTextual() && type.hasEnumSymbol(value.textValue());
                    case UNION -> type.getTypes().stream().anyMatch(branch -> fits(branch, value, depth, steps));
                    case ARRAY -> value.isArray() && allFit(type.getElementType(), value, depth, steps);
                    case MAP -> value.isObject() && allFit(type.getValueType(), value, depth, steps);
                    case RECORD -> value.isObject() && fieldsFit(type, value, depth, steps);
                };
    }

    private static boolean allFit(Schema type, JsonNode values, int depth, Steps steps) {
        for (JsonNode value : values) {
            if (!fits(type, value, depth + 1, steps)) {
                return false;
            }
        }
        return true;
    }

    private static boolean fieldsFit(Schema record, JsonNode value, int depth, Steps steps) {
        for (Field field : record.getFields()) {
            if (!(value.has(field.name())
                    ? fits(field.schema(), value.get(field.name()), depth + 1, steps)
                    : hasValidDefault(field, depth + 1, steps))) {
                return false;
            }
        }
        return true;
    }

    /** In a default, each character of a text stands for one byte. */
    private static boolean isBytes(JsonNode value) {
        return value.isTextual() && StandardCharsets.ISO_8859_1.newEncoder().canEncode(value.textValue());
    }

    private static String typeName(Schema type) {
        return type.isUnion()
                ? String.join(
                        " or ",
                        type.getTypes().stream().map(Schema::getFullName).toList())
                : type.getFullName();
    }
}
