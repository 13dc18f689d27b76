package io.minikafka.cli.records;

import io.minikafka.cli.failure.CliException;
import io.minikafka.common.text.TextInput;
import io.minikafka.common.text.UserText;
import java.io.IOException;
import java.io.InputStream;
import picocli.CommandLine.Option;

/** The options of {@code produce} that say how its input is read. */
final class InputFormat {
    static final String RAW_HINT = "--raw takes the bytes as they are";

    @Option(
            names = {"-k", "--key-separator"},
            paramLabel = "TEXT",
            description = "Text between key and value in each line; \\t is a tab. Blank lines are skipped then. Without"
                    + " this option, records have no keys.")
    private String separator;

    @Option(
            names = "--raw",
            description = "Keeps the bytes as they are: only a line feed ends a line, and nothing is decoded. Default:"
                    + " CRLF and CR end a line too, a byte-order mark is skipped, and UTF-16 with one becomes UTF-8.")
    private boolean raw;

    /** Turns bytes into records. */
    interface Reader {
        /** Messages call the input {@code name}. */
        RecordSource open(String name, InputStream bytes) throws IOException;
    }

    /** @param json whether the input is JSON, as {@code consume --json} prints it */
    Reader reader(RecordTemplate template, boolean json, InputWarnings warnings) {
        if (json && separator != null) {
            throw CliException.usage(
                    "--json and --key-separator cannot be combined", "the key is \"key\" in the JSON object");
        }
        String between = separator == null ? null : Separator.of(separator);
        return (name, bytes) -> {
            InputStream in = raw ? bytes : new TextInput(name, bytes);
            if (json) {
                return new JsonRecords(in, template, warnings);
            }
            return new LineRecords(in, template, between, (place, line) -> {
                if (!raw && !UserText.isUtf8Text(line)) {
                    warnings.tell(
                            place,
                            "is not text in UTF-8, and is not converted; save text as UTF-8, or use --raw for binary data");
                }
            });
        };
    }
}
