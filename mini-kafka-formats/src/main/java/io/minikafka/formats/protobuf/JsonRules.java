package io.minikafka.formats.protobuf;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.databind.node.TextNode;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import io.minikafka.common.config.TimeText;
import io.minikafka.common.formats.FormatException;
import io.minikafka.formats.DataPath;
import io.minikafka.formats.JsonText;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.format.DateTimeParseException;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Refuses JSON that the library's parser would turn into another value: the 31st of February, a number as the base64 of some bytes, or digits
 * that the type cannot keep. What the parser refuses itself is left to it. A timestamp in the form of a database or of {@code date} is
 * replaced with the one that the parser reads.
 */
final class JsonRules {
    private static final Pattern TIMESTAMP =
            Pattern.compile("\\d{4}-\\d\\d-\\d\\dT\\d\\d:\\d\\d:\\d\\d(\\.\\d{1,9})?(Z|[+-]\\d\\d:\\d\\d)");
    private static final Pattern DURATION = Pattern.compile("-?\\d+(\\.\\d{1,9})?s");
    private static final String WELL_KNOWN = "google.protobuf.";

    private final Symbols symbols;
    private final Map<Descriptor, Map<String, FieldDescriptor>> fieldsByName = new HashMap<>();
    private boolean isChanged;

    private JsonRules(Symbols symbols) {
        this.symbols = symbols;
    }

    /** Returns the JSON for the parser if that differs from the given one. May change {@code value}. */
    static Optional<String> check(Descriptor type, JsonNode value, Symbols symbols) {
        JsonRules rules = new JsonRules(symbols);
        JsonNode checked = rules.message(type, value, DataPath.ROOT);
        return rules.isChanged ? Optional.of(checked.toString()) : Optional.empty();
    }

    /** Returns the value, or what replaces it. */
    private JsonNode message(Descriptor type, JsonNode value, DataPath at) {
        switch (type.getFullName().startsWith(WELL_KNOWN) ? type.getFullName().substring(WELL_KNOWN.length()) : "") {
            case "Timestamp" -> {
                return timestamp(value, at);
            }
            case "Duration" ->
                require(DURATION.matcher(value.asText()).matches(), value, at, "seconds such as \"1.5s\"");
            case "Value", "Struct", "ListValue" -> untyped(value, at);
            case "BytesValue", "FloatValue", "StringValue" -> single(type.findFieldByNumber(1), value, at);
            case "Any" -> any(value, at);
            default -> fields(type, value, at);
        }
        return value;
    }

    private JsonNode timestamp(JsonNode value, DataPath at) {
        if (isTimestamp(value.asText())) {
            return value;
        }
        Optional<TimeText> time = TimeText.parse(value.asText());
        String standard = time.flatMap(TimeText::instant).map(Instant::toString).orElse("");
        require(
                isTimestamp(standard),
                value,
                at,
                "a time such as \"2026-01-31T12:30:00.250Z\""
                        + time.map(TimeText::adviceForInstant).orElse(""));
        isChanged = true;
        return TextNode.valueOf(standard);
    }

    private void any(JsonNode value, DataPath at) {
        String url = value.path("@type").asText();
        Descriptor type = symbols.types().find(url.substring(url.lastIndexOf('/') + 1));
        if (type != null && type.getFullName().startsWith(WELL_KNOWN) && value.hasNonNull("value")) {
            ((ObjectNode) value).set("value", message(type, value.get("value"), at.child("value")));
        } else if (type != null) {
            fields(type, value, at);
        }
    }

    private void fields(Descriptor type, JsonNode value, DataPath at) {
        symbols.requireKnownFields(type);
        Map<String, FieldDescriptor> fields = fieldsByName.computeIfAbsent(type, JsonRules::byName);
        for (Map.Entry<String, JsonNode> named : value.properties()) {
            FieldDescriptor field = fields.get(named.getKey());
            JsonNode member = named.getValue();
            DataPath inside = at.child(named.getKey());
            if (field != null && field.isMapField()) {
                FieldDescriptor values = field.getMessageType().findFieldByNumber(2);
                for (Map.Entry<String, JsonNode> entry : member.properties()) {
                    entry.setValue(single(values, entry.getValue(), inside.child(entry.getKey())));
                }
            } else if (field != null && field.isRepeated()) {
                for (int i = 0; member.isArray() && i < member.size(); i++) {
                    ((ArrayNode) member).set(i, single(field, member.get(i), inside.child(i)));
                }
            } else if (field != null) {
                named.setValue(single(field, member, inside));
            }
        }
    }

    private static Map<String, FieldDescriptor> byName(Descriptor type) {
        Map<String, FieldDescriptor> fields = new HashMap<>();
        for (FieldDescriptor field : type.getFields()) {
            fields.put(field.getName(), field);
            fields.put(field.getJsonName(), field);
        }
        return fields;
    }

    /** Returns the value, or what replaces it. */
    private JsonNode single(FieldDescriptor field, JsonNode value, DataPath at) {
        if (field == null || value.isNull()) {
            return value;
        }
        switch (field.getJavaType()) {
            case MESSAGE -> {
                return message(field.getMessageType(), value, at);
            }
            case BYTE_STRING -> require(isBase64(value), value, at, "bytes in base64");
            case STRING -> requireUnicode(value, at);
            case FLOAT -> require(!overflowsFloat(value), value, at, "a number in the range of a float");
            default -> {}
        }
        return value;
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
