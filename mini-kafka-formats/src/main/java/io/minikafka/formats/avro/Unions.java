package io.minikafka.formats.avro;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.Set;
import org.apache.avro.Schema;

/**
 * Decides which branch of a union a JSON value means. Our JSON has no wrapper that names the branch. So the decoder marks a value that would
 * be taken for another branch, and the encoder prefers the branch that keeps a value as it is.
 */
final class Unions {
    /** The member that names the type of a record. No valid field has this name. */
    static final String TYPE = "@type";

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

    /** Whether a branch takes this text as it is. Then the text is not read as base64. */
    static boolean meansText(Schema union, String text) {
        for (Schema branch : union.getTypes()) {
            boolean takes = switch (branch.getType()) {
                case STRING -> true;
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

    /** Whether the value has {@link #TYPE}, and that is no field of the record. */
    static boolean namesType(Schema record, JsonNode value) {
        return value.has(TYPE) && record.getField(TYPE) == null;
    }

    /** Whether another record of the union has the same field names, so that the JSON of this one needs {@link #TYPE}. */
    static boolean hasTwin(Schema union, Schema record) {
        for (Schema other : union.getTypes()) {
            if (!other.getFullName().equals(record.getFullName())
                    && other.getType() == Schema.Type.RECORD
                    && other.getFields().size() == record.getFields().size()
                    && other.getFields().stream().allMatch(field -> record.getField(field.name()) != null)) {
                return record.getField(TYPE) == null;
            }
        }
        return false;
    }
}
