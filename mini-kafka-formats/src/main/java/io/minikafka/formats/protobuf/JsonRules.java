package io.minikafka.formats.protobuf;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.minikafka.common.formats.FormatException;
import io.minikafka.formats.DataPath;
import io.minikafka.formats.JsonText;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * Refuses JSON that the library's parser would turn into another value: the 31st of February, a number as the base64 of some bytes, or digits
 * that the type cannot keep. What the parser refuses itself is left to it.
 */
final class JsonRules {
    private static final Pattern TIMESTAMP =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d{1,9})?(Z|[+-]\\d\\d:\\d\\d)");
    private static final Pattern DURATION = Pattern.compile("-?\\d+(\\.\\d{1,9})?s");
    private static final String WELL_KNOWN = "google.protobuf.";

    private final Symbols symbols;
    private final Map<Descriptor, Map<String, FieldDescriptor>> fieldsByName = new HashMap<>();

    private JsonRules(Symbols symbols) {
        this.symbols = symbols;
    }

    static void check(Descriptor type, JsonNode value, Symbols symbols) {
        new JsonRules(symbols).message(type, value, DataPath.ROOT);
    }

    private void message(Descriptor type, JsonNode value, DataPath at) {
        switch (type.getFullName().startsWith(WELL_KNOWN) ? type.getFullName().substring(WELL_KNOWN.length()) : "") {
            case "Timestamp" ->
                require(isTimestamp(value.asText()), value, at, "a time such as \"2026-01-31T12:30:00.250Z\"");
            case "Duration" ->
                require(DURATION.matcher(value.asText()).matches(), value, at, "seconds such as \"1.5s\"");
            case "Value", "Struct", "ListValue" -> untyped(value, at);
            case "BytesValue", "FloatValue", "StringValue" -> single(type.findFieldByNumber(1), value, at);
            case "Any" -> any(value, at);
            default -> fields(type, value, at);
        }
    }

    private void any(JsonNode value, DataPath at) {
        String url = value.path("@type").asText();
        Descriptor type = symbols.types().find(url.substring(url.lastIndexOf('/') + 1));
        if (type != null && type.getFullName().startsWith(WELL_KNOWN) && value.hasNonNull("value")) {
            message(type, value.get("value"), at.child("value"));
        } else if (type != null) {
            fields(type, value, at);
        }
    }

    private void fields(Descriptor type, JsonNode value, DataPath at) {
        symbols.requireKnownFields(type);
        Map<String, FieldDescriptor> fields = fieldsByName.computeIfAbsent(type, JsonRules::byName);
        value.forEachEntry((name, member) -> {
            FieldDescriptor field = fields.get(name);
            DataPath inside = at.child(name);
            if (field != null && field.isMapField()) {
                member.forEachEntry(
                        (key, entry) -> single(field.getMessageType().findFieldByNumber(2), entry, inside.child(key)));
            } else if (field != null && field.isRepeated()) {
                for (int i = 0; member.isArray() && i < member.size(); i++) {
                    single(field, member.get(i), inside.child(i));
                }
            } else if (field != null) {
                single(field, member, inside);
            }
        });
    }

    private static Map<String, FieldDescriptor> byName(Descriptor type) {
        Map<String, FieldDescriptor> fields = new HashMap<>();
        for (FieldDescriptor field : type.getFields()) {
            fields.put(field.getName(), field);
            fields.put(field.getJsonName(), field);
        }
        return fields;
    }

    private void single(FieldDescriptor field, JsonNode value, DataPath at) {
        if (field == null || value.isNull()) {
            return;
        }
        switch (field.getJavaType()) {
            case MESSAGE -> message(field.getMessageType(), value, at);
            case BYTE_STRING -> require(isBase64(value), value, at, "bytes in base64");
            case STRING -> requireUnicode(value, at);
            case FLOAT -> require(!overflowsFloat(value), value, at, "a number in the range of a float");
            default -> {}
        }
    }

    /** Each number in it becomes a double. */
    private static void untyped(JsonNode value, DataPath at) {
        if (value.isNumber()) {
            double stored = value.doubleValue();
            require(
                    Double.isFinite(stored)
                            && (!value.isIntegralNumber()
                                    || new BigDecimal(stored).compareTo(value.decimalValue()) == 0),
                    value,
                    at,
                    "a number that a double can keep, or a text");
        }
        requireUnicode(value, at);
        value.forEachEntry((name, member) -> untyped(member, at.child(name)));
        for (int i = 0; value.isArray() && i < value.size(); i++) {
            untyped(value.get(i), at.child(i));
        }
    }

    private static boolean isTimestamp(String text) {
        try {
            return TIMESTAMP.matcher(text).matches()
                    && OffsetDateTime.parse(text).getYear() > 0;
        } catch (DateTimeParseException e) {
            return false;
        }
    }

    /** Protobuf's JSON allows both alphabets. */
    private static boolean isBase64(JsonNode value) {
        try {
            JsonText.base64(value.asText().replace('-', '+').replace('_', '/'));
            return value.isTextual();
        } catch (IllegalArgumentException e) {
            return false;
        }
    }

    private static boolean overflowsFloat(JsonNode value) {
        return Double.isFinite(value.asDouble()) && Float.isInfinite((float) value.asDouble());
    }

    private static void requireUnicode(JsonNode value, DataPath at) {
        require(
                !value.isTextual() || StandardCharsets.UTF_8.newEncoder().canEncode(value.textValue()),
                value,
                at,
                "a text without half of a surrogate pair");
    }

    private static void require(boolean holds, JsonNode value, DataPath at, String expected) {
        if (!holds) {
            throw new FormatException(
                    at.says("the value is %s; expected: %s", value, expected).get());
        }
    }
}
