package io.minikafka.cli.records;

import io.minikafka.cli.records.RecordPrinter.Part;
import io.minikafka.cli.terminal.Output;
import java.util.EnumSet;
import java.util.Set;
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
            defaultValue = "\t",
            description = "Separates the parts of a line; \\t is a tab. Default: a tab.")
    private String separator;

    RecordPrinter printer(Output out, boolean json) {
        Set<Part> parts = EnumSet.noneOf(Part.class);
        if (timestamps) {
            parts.add(Part.TIMESTAMP);
        }
        if (positions) {
            parts.add(Part.POSITION);
        }
        if (key) {
            parts.add(Part.KEY);
        }
        if (headers) {
            parts.add(Part.HEADERS);
        }
        return new RecordPrinter(out, parts, Separator.of(separator), json);
    }
}
