package io.minikafka.cli.records;

import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.terminal.Choice;
import io.minikafka.cli.terminal.Output;
import picocli.CommandLine.Option;

/** The options that say what {@code consume} prints of each record. */
final class PrintOptions {
    @Option(names = "--key", description = "Prints keys.")
    private boolean key;

    @Option(names = "--headers", description = "Prints headers as NAME=VALUE, separated by commas.")
    private boolean headers;

    @Option(names = "--timestamps", description = "Prints timestamps in UTC.")
    private boolean timestamps;

    @Option(names = "--positions", description = "Prints topic, partition and offset.")
    private boolean positions;

    @Option(
            names = "--separator",
            paramLabel = "TEXT",
            description = "Separates the parts of a line; \\t is a tab. Default: a tab.")
    private String separator;

    @Option(
            names = "--format",
            paramLabel = "TEMPLATE",
            description = "Prints this line for each record, such as '{offset} {key} {value.total}'. It may have "
                    + LineFormat.NAMES
                    + ". A missing field is printed as null. \\t is a tab, \\n a line feed, \\{ a brace.")
    private String template;

    @Option(
            names = "--value-as",
            paramLabel = "TYPE",
            description =
                    "Reads values as number (a big-endian integer of 1, 2, 4 or 8 bytes), float (4 or 8 bytes), uuid (16 bytes), hex, base64 or raw. Default: auto, which decodes those that have a schema.")
    private String valueType;

    @Option(
            names = "--key-as",
            paramLabel = "TYPE",
            description = "Reads keys as number, float, uuid, hex, base64 or raw; --value-as explains these formats. "
                    + "Default: auto.")
    private String keyType;

    @Option(names = "--raw", description = "Prints the stored bytes, without decoding them by their schema.")
    private boolean raw;

    RecordPrinter printer(Output out, boolean json, Decoder decoder) {
        if (template != null && (json || key || headers || timestamps || positions || separator != null)) {
            throw CliException.usage(
                    "--format already says what a line has",
                    "use it without --json, --key, --headers, --timestamps, --positions and --separator");
        }
        LineFormat format = json ? null : template == null ? columns() : LineFormat.of(template);
        return new RecordPrinter(out, format, decoder, type("--key-as", keyType), type("--value-as", valueType));
    }

    private ValueType type(String option, String typed) {
        return typed != null ? Choice.of(option, typed, ValueType.class, "") : raw ? ValueType.RAW : ValueType.AUTO;
    }

    private LineFormat columns() {
        String between = separator == null ? "\t" : Separator.of(separator);
        LineFormat format = new LineFormat();
        if (timestamps) {
            format.name("time").text(between);
        }
        if (positions) {
            format.name("topic")
                    .text("-")
                    .name("partition")
                    .text(":")
                    .name("offset")
                    .text(between);
        }
        if (key) {
            format.name("key").text(between);
        }
        if (headers) {
            format.name("headers").text(between);
        }
        return format.name("value");
    }
}
