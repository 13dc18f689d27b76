package io.minikafka.cli.records;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.filter.FilteringParserDelegate;
import com.fasterxml.jackson.core.filter.JsonPointerBasedFilter;
import com.fasterxml.jackson.core.filter.TokenFilter;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.terminal.Output;
import io.minikafka.cli.terminal.SafeText;
import io.minikafka.common.record.Header;
import io.minikafka.consumer.ConsumerRecord;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The line that {@code consume} prints for a record: text, and names in braces that stand for parts of the record. */
final class LineFormat {
    static final String NAMES =
            "{topic}, {partition}, {offset}, {time} in UTC, {timestamp} in milliseconds, {key}, {value}, {headers}, {headers.NAME}, and fields of JSON such as {value.items[0].price}";

    private static final Pattern SPECIAL = Pattern.compile("\\{(\\p{Alpha}[^{}\"]*)}|\\\\([tn{\\\\])");
    private static final Pattern FIELD = Pattern.compile("(key|value)((?:\\.[^.\\[\\]]+|\\[[0-9]+])+)");
    private static final byte[] NULL = utf8("null");

    private final List<Part> parts = new ArrayList<>();

    /** A record with its decoded key and value, which are decoded only if they are printed. */
    record Line(ConsumerRecord<byte[], byte[]> record, Supplier<Decoder.Data> key, Supplier<Decoder.Data> value) {}

    /** @param isUntrusted whether a terminal gets it escaped */
    private record Part(Function<Line, byte[]> bytes, boolean isUntrusted) {}

    /** Parses the template of {@code --format}. */
    static LineFormat of(String template) {
        LineFormat format = new LineFormat();
        Matcher special = SPECIAL.matcher(template);
        int end = 0;
        for (; special.find(); end = special.end()) {
            format.text(template.substring(end, special.start()));
            if (special.group(1) != null) {
                format.name(special.group(1));
            } else if (special.end() < template.length()
                    || !special.group(2).equals("n")) { // each line gets its end anyway
                format.text(special.group(2).replace('t', '\t').replace('n', '\n'));
            }
        }
        if (format.parts.stream().noneMatch(Part::isUntrusted)) {
            throw CliException.usage(
                    "--format is '" + template + "', which names no part of a record", "allowed: " + NAMES);
        }
        return format.text(template.substring(end));
    }

    LineFormat text(String text) {
        byte[] bytes = utf8(text);
        parts.add(new Part(line -> bytes, false));
        return this;
    }

    LineFormat name(String name) {
        parts.add(new Part(
                switch (name) {
                    case "topic" -> line -> utf8(line.record().topic());
                    case "partition" -> line -> utf8(line.record().partition());
                    case "offset" -> line -> utf8(line.record().offset());
                    case "timestamp" -> line -> utf8(line.record().timestamp());
                    case "time" ->
                        line -> utf8(
                                line.record().timestamp() < 0
                                        ? "-"
                                        : Instant.ofEpochMilli(line.record().timestamp()));
                    case "key" -> line -> line.key().get().shown();
                    case "value" -> line -> line.value().get().shown();
                    case "headers" -> line -> headers(line.record().headers());
                    default -> inside(name);
                },
                true));
        return this;
    }

    void print(Line line, Output out) {
        for (Part part : parts) {
            byte[] bytes = Objects.requireNonNullElse(part.bytes().apply(line), NULL);
            out.bytes(part.isUntrusted() && out.isTerminal() ? utf8(SafeText.of(bytes)) : bytes);
        }
        out.line("");
    }

    private static Function<Line, byte[]> inside(String name) {
        if (name.startsWith("headers.")) {
            String header = name.substring("headers.".length());
            return line -> Optional.ofNullable(line.record().headers().lastHeader(header))
                    .map(Header::value)
                    .orElse(null);
        }
        Matcher path = FIELD.matcher(name);
        if (!path.matches()) {
            throw CliException.usage("--format has {" + name + "}", "allowed: " + NAMES + "; \\{ is a brace");
        }
        Field field = new Field(
                new JsonFactory(),
                new JsonPointerBasedFilter(path.group(2)
                        .replace("~", "~0")
                        .replace("/", "~1")
                        .replaceAll("[.\\[]", "/")
                        .replace("]", "")));
        return path.group(1).equals("key")
                ? line -> field.of(line.key().get())
                : line -> field.of(line.value().get());
    }

    /** One field of a key or value in JSON. */
    private record Field(JsonFactory factory, TokenFilter path) {
        /** A string has no quotes, and all else is as it was written. Null if there is no such field. */
        byte[] of(Decoder.Data data) {
            if (data.bytes() == null) {
                return null;
            }
            char[] json = (data.json() == null ? new String(data.bytes(), StandardCharsets.UTF_8) : data.json())
                    .toCharArray();
            try (JsonParser all = factory.createParser(json)) {
                JsonToken token = new FilteringParserDelegate(all, path, TokenFilter.Inclusion.ONLY_INCLUDE_ALL, false)
                        .nextToken();
                if (token == null || token.isScalarValue()) {
                    return token == null ? null : utf8(all.getText());
                }
                int start = (int) all.currentTokenLocation().getCharOffset();
                return utf8(new String(
                        json, start, (int) all.skipChildren().currentLocation().getCharOffset() - start));
            } catch (IOException e) {
                return null; // what is not JSON has no fields
            }
        }
    }

    private static byte[] headers(Iterable<Header> headers) {
        ByteArrayOutputStream all = new ByteArrayOutputStream();
        for (Header header : headers) {
            all.writeBytes(utf8((all.size() == 0 ? "" : ",") + header.key() + "="));
            all.writeBytes(Objects.requireNonNullElse(header.value(), NULL));
        }
        return all.toByteArray();
    }

    private static byte[] utf8(Object text) {
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }
}
