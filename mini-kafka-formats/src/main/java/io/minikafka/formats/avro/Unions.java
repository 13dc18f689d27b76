package io.minikafka.formats.avro;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeType;
import java.math.BigDecimal;
import java.util.Collections;
import java.util.Set;
import org.apache.avro.Schema;

/**
 * Decides which branch of a union a JSON value means. Our JSON, unlike that of Avro's specification, has no wrapper that names the branch. So the decoder marks a record that would
 * be taken for an earlier one, and the encoder prefers the branch that keeps a value as it is.
 */
final class Unions {
    /** The member that names the type of a record. No valid field has this name. */
    static final String TYPE = "@type";

    /** The only member of an object that stands for a string. */
    static final String TEXT = "@text";

    /** The texts that stand for a float or a double. */
    static final Set<String> NOT_FINITE = Set.of("NaN", "Infinity", "-Infinity");

    /** Looking at this many branches takes a step. */
    static final int BRANCHES_OF_A_STEP = 32;

    /** How well a branch keeps a value that fits it, the best first. */
    enum Fit {
        /** The decoder would write the same JSON. */
        EXACT,
        /** The value is kept in another form, such as a number as a date, or an object as a map. */
        CONVERTED,
        /** The value gets something that it did not have: defaults, or a fraction. */
        EXTENDED,
        ROUNDED_TO_DOUBLE,
        ROUNDED_TO_FLOAT,
        /** The value means another branch, even if it fits this one. */
        NONE
    }

    private Unions() {}

    /**
     * Says nothing of whether the value fits the branch at all.
     *
     * @param isText what {@link #meansText} says of the value
     */
    static Fit fit(Schema branch, JsonNode value, boolean isText) {
        return switch (branch.getType()) {
            case INT, LONG -> value.isNumber() && branch.getLogicalType() != null ? Fit.CONVERTED : Fit.EXACT;
            case FLOAT ->
                value.isNumber()
                        ? ofFraction(value, Float.toString(value.floatValue()), Fit.ROUNDED_TO_FLOAT)
                        : Fit.EXACT;
            case DOUBLE ->
                value.isNumber()
                        ? ofFraction(value, Double.toString(value.doubleValue()), Fit.ROUNDED_TO_DOUBLE)
                        : Fit.EXACT;
            case BYTES, FIXED -> {
                if (isText && LogicalValues.isBase64(branch)) {
                    yield Fit.NONE;
                }
                yield value.isIntegralNumber() ? Fit.CONVERTED : Fit.EXACT;
            }
            case MAP -> Fit.CONVERTED;
            case RECORD ->
                value.size() - (namesType(branch, value) ? 1 : 0)
                                < branch.getFields().size()
                        ? Fit.EXTENDED
                        : Fit.EXACT;
            default -> Fit.EXACT;
        };
    }

    private static Fit ofFraction(JsonNode value, String stored, Fit ifRounded) {
        if (NOT_FINITE.contains(stored) || new BigDecimal(stored).compareTo(value.decimalValue()) != 0) {
            return ifRounded;
        }
        return value.isIntegralNumber() ? Fit.EXTENDED : Fit.EXACT;
    }

    /** Whether the text is not read as base64, because it evidently means another branch. */
    static boolean meansText(Schema union, String text) {
        for (Schema branch : union.getTypes()) {
            boolean takes = switch (branch.getType()) {
                case STRING -> !text.isEmpty() && !LogicalValues.isPadded(text);
                case ENUM -> branch.hasEnumSymbol(text);
                case FLOAT, DOUBLE -> NOT_FINITE.contains(text);
                default -> false;
            };
            if (takes) {
                return true;
            }
        }
        return false;
    }

    /** The index of the branch that the value names if it is a wrapper of Avro's own JSON, such as {@code {"string":"a"}}. Otherwise null. */
    static Integer wrappedBranch(Schema union, JsonNode value) {
        return value.isObject() && value.size() == 1
                ? union.getIndexNamed(value.fieldNames().next())
                : null;
    }

    /** Whether the branch would store a text as bytes although it may be a word. */
    static boolean takesWordForBytes(Schema branch, JsonNode value) {
        return LogicalValues.isBase64(branch) && value.isTextual() && LogicalValues.mayBeWord(value.textValue());
    }

    /** Whether the value has {@link #TYPE}, and that is no field of the record. */
    static boolean namesType(Schema record, JsonNode value) {
        return value.has(TYPE) && record.getField(TYPE) == null;
    }

    /** Whether an earlier record of the union would take the JSON of this one, which therefore needs {@link #TYPE}. */
    static boolean hasEarlierTwin(Schema union, Schema record) {
        for (Schema other : union.getTypes().subList(0, union.getIndexNamed(record.getFullName()))) {
            if (other.getType() == Schema.Type.RECORD
                    && other.getFields().size() == record.getFields().size()
                    && other.getFields().stream().allMatch(field -> looksAlike(field, record.getField(field.name())))) {
                return record.getField(TYPE) == null;
            }
        }
        return false;
    }

    /** Whether both fields exist and may have the same JSON. It does not look into their parts. */
    private static boolean looksAlike(Schema.Field one, Schema.Field other) {
        if (other == null) {
            return false;
        }
        if (one.schema().getType() == Schema.Type.ENUM && other.schema().getType() == Schema.Type.ENUM) {
            return !Collections.disjoint(
                    one.schema().getEnumSymbols(), other.schema().getEnumSymbols());
        }
        JsonNodeType first = jsonType(one.schema());
        JsonNodeType second = jsonType(other.schema());
        return first == null || second == null || first == second;
    }

    /** Null if the values of the schema have several types. */
    private static JsonNodeType jsonType(Schema schema) {
        return schema.getLogicalType() != null
                ? null
                : switch (schema.getType()) {
                    case NULL -> JsonNodeType.NULL;
                    case BOOLEAN -> JsonNodeType.BOOLEAN;
                    case INT, LONG -> JsonNodeType.NUMBER;
                    case STRING, ENUM, BYTES, FIXED -> JsonNodeType.STRING;
                    case RECORD, MAP -> JsonNodeType.OBJECT;
                    case ARRAY -> JsonNodeType.ARRAY;
                    case FLOAT, DOUBLE, UNION -> null;
                };
    }
}
