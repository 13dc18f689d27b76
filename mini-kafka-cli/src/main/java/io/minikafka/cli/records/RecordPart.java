package io.minikafka.cli.records;

import io.minikafka.cli.failure.CliException;
import io.minikafka.common.record.Header;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * A part of each record, as {@code --format}, {@code --columns} and {@code --count-by} name it.
 *
 * @param path the names from the record down to the field, without the indexes of arrays
 */
record RecordPart(String name, List<String> path, Function<DecodedRecord, Cell> reader) {
    static final String NAMES =
            "topic, partition, offset, time, timestamp, key, value, headers, headers.NAME, and fields of JSON such as value.items[0].price or value[\"unit price\"]";

    private static final String HEADER = "headers.";
    private static final Pattern FIELD = Pattern.compile("(?s)(key|value|headers)(.+)");
    private static final Pattern QUOTED_STEP = Pattern.compile("\\w+" + FieldPath.BRACKETS);
    private static final Pattern NUMBER = Pattern.compile("-?(0|[1-9]\\d*)(\\.\\d+([eE][+-]?\\d+)?)?");
    private static final int MAX_NUMBER_BYTES = 40;

    /** Empty if the name is none of the {@link #NAMES}. */
    static Optional<RecordPart> named(String name) {
        Function<DecodedRecord, Cell> reader = switch (name) {
            case "topic" -> record -> Cell.ofText(record.stored().topic());
            case "partition" -> record -> Cell.ofLiteral(record.stored().partition());
            case "offset" -> record -> Cell.ofLiteral(record.stored().offset());
            case "timestamp" -> record -> Cell.ofLiteral(record.stored().timestamp());
            case "time" -> record -> time(record.stored().timestamp());
            case "key" -> record -> whole(record.key());
            case "value" -> record -> whole(record.value());
            case "headers" -> record -> headers(record.stored().headers());
            default -> null;
        };
        if (reader != null) {
            return Optional.of(new RecordPart(name, List.of(name), reader));
        }
        return name.startsWith(HEADER) ? Optional.of(header(name, name.substring(HEADER.length()))) : field(name);
    }

    static RecordPart ofOption(String option, String name) {
        return named(name).orElseThrow(() -> CliException.usage(option + " has '" + name + "'", "allowed: " + NAMES));
    }

    Cell of(DecodedRecord record) {
        return reader.apply(record);
    }

    /** The name, in which {@code value["unit price"]} becomes {@code value.unit price}. */
    String plainName() {
        boolean isOneQuotedStep = path.size() == 2 && QUOTED_STEP.matcher(name).matches();
        return isOneQuotedStep ? String.join(".", path) : name;
    }

    private static Cell time(long timestampMs) {
        return Cell.ofText(
                timestampMs < 0 ? "-" : Instant.ofEpochMilli(timestampMs).toString());
    }

    private static Cell whole(Decoder.Data data) {
        byte[] shown = data.shown();
        boolean mayBeNumber = shown != null && shown.length > 0 && shown.length <= MAX_NUMBER_BYTES && shown[0] <= '9';
        return new Cell(shown, mayBeNumber && NUMBER.matcher(data.text()).matches());
    }

    private static RecordPart header(String name, String key) {
        return new RecordPart(
                name,
                List.of("headers", key),
                record -> Optional.ofNullable(record.stored().headers().lastHeader(key))
                        .map(header -> new Cell(header.value(), false))
                        .orElse(Cell.NONE));
    }

    private static Optional<RecordPart> field(String name) {
        Matcher parts = FIELD.matcher(name);
        return parts.matches()
                ? FieldPath.parse(parts.group(2)).flatMap(steps -> field(name, parts.group(1), steps))
                : Optional.empty();
    }

    private static Optional<RecordPart> field(String name, String root, FieldPath steps) {
        List<String> path =
                Stream.concat(Stream.of(root), steps.names().stream()).toList();
        if (root.equals("headers")) {
            return steps.steps().size() == 1 && path.size() == 2
                    ? Optional.of(header(name, path.get(1)))
                    : Optional.empty();
        }
        JsonField field = new JsonField(steps);
        boolean isOfKey = root.equals("key");
        return Optional.of(new RecordPart(
                name,
                path,
                record -> field.in((isOfKey ? record.key() : record.value()).text())
                        .orElse(Cell.NONE)));
    }

    private static Cell headers(Iterable<Header> headers) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (Header header : headers) {
            all.writeBytes(((all.size() == 0 ? "" : ",") + header.key() + "=").getBytes(StandardCharsets.UTF_8));
            all.writeBytes(header.value() == null ? "null".getBytes(StandardCharsets.UTF_8) : header.value());
        }
        return new Cell(all.toByteArray(), false);
    }
}
