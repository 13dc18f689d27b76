package io.minikafka.formats.avro;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.JsonNode;
import io.minikafka.common.config.TimeText;
import io.minikafka.formats.JsonText;
import java.io.IOException;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.UUID;
import java.util.regex.Pattern;
import org.apache.avro.LogicalType;
import org.apache.avro.LogicalTypes;
import org.apache.avro.Schema;

/**
 * The readable forms of logical types: dates and times as in ISO 8601, a decimal as a number, a UUID as text, a duration as an
 * object. A value that has no such form is shown as its number or as its bytes in base64. Many words are valid base64, so where a word
 * could be meant, bytes have to be given with a mark.
 */
final class LogicalValues {
    /** The only member of an object that stands for bytes. */
    static final String BASE64 = "@base64";

    private static final Pattern WORD = Pattern.compile("\\+?[A-Za-z0-9]++");
    private static final int MAX_DECIMAL_DIGITS = 400;
    private static final List<String> DURATION_PARTS = List.of("months", "days", "milliseconds");

    private LogicalValues() {}

    /** Such as "timestamp-millis"; empty if the schema has no valid logical type. */
    static String name(Schema schema) {
        return schema.getLogicalType() == null ? "" : schema.getLogicalType().getName();
    }

    static void write(Schema schema, long value, JsonGenerator json) throws IOException {
        String type = name(schema);
        if (type.equals("date")) {
            json.writeString(LocalDate.ofEpochDay(value).toString());
        } else if (type.contains("timestamp-")) {
            Instant instant = Instant.EPOCH.plus(value, unit(type));
            json.writeString(
                    type.startsWith("local")
                            ? DateTimeFormatter.ISO_LOCAL_DATE_TIME.format(instant.atOffset(ZoneOffset.UTC))
                            : instant.toString());
        } else if (type.startsWith("time-")
                && value >= 0
                && value < Duration.ofDays(1).dividedBy(unit(type).getDuration())) {
            json.writeString(DateTimeFormatter.ISO_LOCAL_TIME.format(LocalTime.MIDNIGHT.plus(value, unit(type))));
        } else {
            json.writeNumber(value);
        }
    }

    static void write(Schema schema, byte[] value, JsonGenerator json) throws IOException {
        ByteBuffer bytes = ByteBuffer.wrap(value);
        if (hasNumber(schema, value)) {
            int scale = ((LogicalTypes.Decimal) schema.getLogicalType()).getScale();
            json.writeNumber(new BigDecimal(new BigInteger(value), scale).toPlainString());
        } else if (name(schema).equals("uuid")) {
            json.writeString(new UUID(bytes.getLong(), bytes.getLong()).toString());
        } else if (name(schema).equals("duration")) {
            json.writeStartObject();
            for (String part : DURATION_PARTS) {
                json.writeNumberField(
                        part,
                        Integer.toUnsignedLong(
                                bytes.order(ByteOrder.LITTLE_ENDIAN).getInt()));
            }
            json.writeEndObject();
        } else {
            json.writeBinary(value);
        }
    }

    /** Whether it is a bytes or a fixed whose values are texts in base64. */
    static boolean isBase64(Schema schema) {
        return (schema.getType() == Schema.Type.BYTES || schema.getType() == Schema.Type.FIXED)
                && !claimsDecimal(schema)
                && schema.getLogicalType() == null;
    }

    /**
     * Whether the default of a decimal is a number in quotes, or bytes that the decimal cannot have. Avro takes each character for a byte, so
     * "0.00" would be 8083333.60.
     */
    static boolean isMistakenDefault(Schema schema, String text) {
        return isDecimal(schema)
                && (text.isEmpty()
                        || text.matches("-?[0-9]+\\.[0-9]+")
                        || text.length() > MAX_DECIMAL_DIGITS / 2
                        || new BigDecimal(new BigInteger(text.getBytes(StandardCharsets.ISO_8859_1))).precision()
                                > ((LogicalTypes.Decimal) schema.getLogicalType()).getPrecision());
    }

    /** Returns the number of a date or time. Throws an unchecked exception if the text is none, or is too fine for the type. */
    static long toNumber(Schema schema, String text) {
        String type = name(schema);
        if (type.equals("date")) {
            return LocalDate.parse(text).toEpochDay();
        }
        Duration since = type.startsWith("time-")
                ? Duration.ofNanos(LocalTime.parse(text).toNanoOfDay())
                : Duration.between(
                        Instant.EPOCH,
                        type.startsWith("local")
                                ? LocalDateTime.parse(text).toInstant(ZoneOffset.UTC)
                                : Instant.parse(text));
        Duration unit = unit(type).getDuration();
        require(since.toNanosPart() % unit.toNanos() == 0);
        return since.dividedBy(unit);
    }

    /** Returns a timestamp that has another form, such as that of a database, in the one that {@link #toNumber} reads. Other texts stay. */
    static String inIsoForm(Schema schema, String text) {
        Optional<TimeText> time = name(schema).contains("timestamp-") ? TimeText.parse(text) : Optional.empty();
        return (name(schema).startsWith("local")
                        ? time.filter(one -> one.zone().isEmpty())
                                .map(one -> one.local().toString())
                        : time.flatMap(TimeText::instant).map(Instant::toString))
                .orElse(text);
    }

    /** Says why a text that is a time does not fit a timestamp, after a semicolon. It is empty for other texts and types. */
    static String adviceForTime(Schema schema, String text) {
        if (schema.isUnion()) {
            return schema.getTypes().stream()
                    .map(branch -> adviceForTime(branch, text))
                    .filter(advice -> !advice.isEmpty())
                    .findFirst()
                    .orElse("");
        }
        String type = name(schema);
        TimeText time = type.contains("timestamp-") ? TimeText.parse(text).orElse(null) : null;
        if (time == null) {
            return "";
        }
        if (type.startsWith("local") && !time.zone().isEmpty()) {
            return "; the type has no time zone, so write the local time without " + time.zone();
        }
        if (!type.startsWith("local") && time.instant().isEmpty()) {
            return time.adviceForInstant();
        }
        return time.local().toLocalTime().toNanoOfDay()
                                % unit(type).getDuration().toNanos()
                        == 0
                ? ""
                : "; write at most " + (type.endsWith("millis") ? 3 : 6) + " digits after the seconds";
    }

    /** Returns the content of a bytes or fixed. Throws an unchecked exception if the value is none. */
    static byte[] toBytes(Schema schema, JsonNode value) {
        if (isDecimal(schema) && value.isNumber()) {
            LogicalTypes.Decimal type = (LogicalTypes.Decimal) schema.getLogicalType();
            BigDecimal number = value.decimalValue().setScale(type.getScale(), RoundingMode.UNNECESSARY);
            require(number.precision() <= type.getPrecision());
            byte[] digits = number.unscaledValue().toByteArray();
            byte[] bytes = new byte[schema.getType() == Schema.Type.FIXED ? schema.getFixedSize() : digits.length];
            Arrays.fill(bytes, (byte) (number.signum() < 0 ? -1 : 0));
            System.arraycopy(digits, 0, bytes, bytes.length - digits.length, digits.length);
            return bytes;
        }
        if (value.size() == 1 && value.path(BASE64).isTextual()) {
            byte[] bytes = JsonText.base64(value.get(BASE64).textValue());
            require(isBase64(schema) || (claimsDecimal(schema) && !hasNumber(schema, bytes)));
            return bytes;
        }
        if (name(schema).equals("duration")) {
            ByteBuffer bytes = ByteBuffer.allocate(12).order(ByteOrder.LITTLE_ENDIAN);
            DURATION_PARTS.forEach(part ->
                    bytes.putInt(Integer.parseUnsignedInt(value.path(part).toString())));
            require(value.size() == DURATION_PARTS.size());
            return bytes.array();
        }
        require(value.isTextual());
        if (name(schema).equals("uuid")) {
            UUID uuid = UUID.fromString(value.textValue());
            require(uuid.toString().equalsIgnoreCase(value.textValue()));
            return ByteBuffer.allocate(16)
                    .putLong(uuid.getMostSignificantBits())
                    .putLong(uuid.getLeastSignificantBits())
                    .array();
        }
        String text = value.textValue();
        byte[] bytes = JsonText.base64(text);
        require(isBase64(schema)
                || (!isDecimal(schema) && isPadded(text) && (!mayBeWord(text) || isBigDecimal(schema, bytes))));
        return bytes;
    }

    /** Whether the text has the length of base64 as the decoder writes it. */
    static boolean isPadded(String text) {
        return !text.isEmpty() && text.length() % 4 == 0;
    }

    /** Whether a text in base64 may as well be a word or a number. */
    static boolean mayBeWord(String text) {
        return WORD.matcher(text).matches();
    }

    /** A big-decimal has the length of its digits, the digits and the scale. This knows those whose length and scale take one byte each. */
    private static boolean isBigDecimal(Schema schema, byte[] bytes) {
        return name(schema).equals("big-decimal") && bytes[0] == 2 * (bytes.length - 2);
    }

    /** What a user may give for this type. */
    static String expected(Schema schema) {
        String type = name(schema);
        if (isDecimal(schema) && schema.getLogicalType() instanceof LogicalTypes.Decimal decimal) {
            return "a number of at most " + decimal.getPrecision() + " digits, " + decimal.getScale()
                    + " of them after the point";
        }
        if (claimsDecimal(schema)) {
            return "the bytes of a decimal, as {\"" + BASE64 + "\":\"...\"}";
        }
        return switch (type.replaceFirst("-(millis|micros|nanos)", "")) {
            case "date" -> "a date such as \"2026-01-31\"";
            case "time" -> "a " + type + " such as \"12:30:00.250\"";
            case "timestamp" -> "a " + type + " such as \"2026-01-31T12:30:00.250Z\"";
            case "local-timestamp" -> "a " + type + " such as \"2026-01-31T12:30:00.250\"";
            case "duration" -> "an object with " + DURATION_PARTS;
            case "uuid" -> "a UUID";
            default ->
                switch (schema.getType()) {
                    case BYTES -> "bytes in base64";
                    case FIXED -> schema.getFixedSize() + " bytes in base64";
                    case ENUM -> "one of " + schema.getEnumSymbols();
                    case RECORD -> "an object for " + schema.getFullName();
                    case UNION ->
                        String.join(
                                " or ",
                                schema.getTypes().stream()
                                        .map(LogicalValues::expected)
                                        .toList());
                    default -> schema.getName();
                };
        };
    }

    static void require(boolean fits) {
        if (!fits) {
            throw new IllegalArgumentException();
        }
    }

    private static boolean hasNumber(Schema schema, byte[] value) {
        return isDecimal(schema) && value.length > 0 && value.length <= MAX_DECIMAL_DIGITS / 2;
    }

    /** Also if the library ignores the logical type, for example because it has no precision. */
    private static boolean claimsDecimal(Schema schema) {
        String claimed = schema.getProp(LogicalType.LOGICAL_TYPE_PROP);
        return (schema.getType() == Schema.Type.BYTES || schema.getType() == Schema.Type.FIXED)
                && ("decimal".equals(claimed) || "big-decimal".equals(claimed));
    }

    private static boolean isDecimal(Schema schema) {
        return schema.getLogicalType() instanceof LogicalTypes.Decimal decimal
                && decimal.getPrecision() <= MAX_DECIMAL_DIGITS
                && (schema.getType() == Schema.Type.BYTES || schema.getFixedSize() <= MAX_DECIMAL_DIGITS / 2);
    }

    private static ChronoUnit unit(String type) {
        return type.endsWith("millis")
                ? ChronoUnit.MILLIS
                : type.endsWith("micros") ? ChronoUnit.MICROS : ChronoUnit.NANOS;
    }
}
