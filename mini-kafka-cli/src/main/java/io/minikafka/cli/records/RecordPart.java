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

/** A part of each record, as {@code --format}, {@code --columns} and {@code --count-by} name it. */
record RecordPart(String name, Function<DecodedRecord, Cell> reader) {
    static final String NAMES =
            "topic, partition, offset, time, timestamp, key, value, headers, headers.NAME, and fields of JSON such as value.items[0].price";

    private static final String HEADER = "headers.";
    private static final Pattern FIELD = Pattern.compile("(key|value)((?:\\.[^.\\[\\]]+|\\[[0-9]+])+)");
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
            default -> name.startsWith(HEADER) ? header(name.substring(HEADER.length())) : field(name);
        };
        return Optional.ofNullable(reader).map(found -> new RecordPart(name, found));
    }

    static RecordPart ofOption(String option, String name) {
        return named(name).orElseThrow(() -> CliException.usage(option + " has '" + name + "'", "allowed: " + NAMES));
    }

    Cell of(DecodedRecord record) {
        return reader.apply(record);
    }

    /** The names from the record down to the field, without the indexes of arrays. */
    List<String> path() {
        return name.startsWith(HEADER)
                ? List.of("headers", name.substring(HEADER.length()))
                : List.of(name.replaceAll("\\[\\d+]|\\.\\d+(?=[.\\[]|$)", "").split("\\.", -1));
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

    private static Function<DecodedRecord, Cell> header(String key) {
        return record -> Optional.ofNullable(record.stored().headers().lastHeader(key))
                .map(header -> new Cell(header.value(), false))
                .orElse(Cell.NONE);
    }

    /** Null if the name is no path. */
    private static Function<DecodedRecord, Cell> field(String name) {
        Matcher path = FIELD.matcher(name);
        if (!path.matches()) {
            return null;
        }
        JsonField field = new JsonField(path.group(2));
        boolean isOfKey = path.group(1).equals("key");
        return record ->
                field.in((isOfKey ? record.key() : record.value()).text()).orElse(Cell.NONE);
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
