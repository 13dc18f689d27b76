package io.minikafka.cli.records;

import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.terminal.Output;
import io.minikafka.cli.terminal.SafeText;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The line that {@code consume} prints for a record: text, and names in braces that stand for parts of the record. A pipe gets the bytes unchanged. */
final class LineFormat implements RecordSink {
    static final String NAMES =
            "{topic}, {partition}, {offset}, {time} in UTC, {timestamp} in milliseconds, {key}, {value}, {headers}, {headers.NAME}, and fields of JSON such as {value.items[0].price}";

    private static final Pattern SPECIAL =
            Pattern.compile("\\{(\\p{Alpha}(?:" + FieldPath.BRACKETS + "|[^{}\"])*+)}|\\\\([tn{\\\\])");
    private static final byte[] NULL = utf8("null");

    private final Output out;
    private final List<Part> parts = new ArrayList<>();
    private final List<RecordPart> named = new ArrayList<>();

    /** @param isUntrusted whether a terminal gets it escaped */
    private record Part(Function<DecodedRecord, byte[]> bytes, boolean isUntrusted) {}

    LineFormat(Output out) {
        this.out = out;
    }

    /** Parses the template of {@code --format}. */
    static LineFormat of(String template, Output out) {
        LineFormat format = new LineFormat(out);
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
        RecordPart part = RecordPart.named(name)
                .orElseThrow(() ->
                        CliException.usage("--format has {" + name + "}", "allowed: " + NAMES + "; \\{ is a brace"));
        named.add(part);
        parts.add(new Part(record -> part.of(record).bytes(), true));
        return this;
    }

    @Override
    public List<RecordPart> parts() {
        return named;
    }

    @Override
    public void add(DecodedRecord record) {
        for (Part part : parts) {
            byte[] bytes = Objects.requireNonNullElse(part.bytes().apply(record), NULL);
            out.bytes(part.isUntrusted() && out.isTerminal() ? utf8(SafeText.of(bytes)) : bytes);
        }
        out.endLine();
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
