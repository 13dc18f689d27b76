package io.minikafka.cli.records;

import io.minikafka.cli.csv.CsvSettings;
import io.minikafka.cli.csv.DecimalMark;
import io.minikafka.cli.csv.Quoted;
import io.minikafka.cli.csv.Quoting;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.terminal.Choice;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Stack;
import java.util.stream.Stream;
import picocli.CommandLine.IParameterConsumer;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Option;
import picocli.CommandLine.ParameterException;

/** The options with which {@code produce} reads a table. */
final class CsvOptions {
    @Option(
            names = "--csv",
            description =
                    "Reads CSV or TSV with a header, and writes each row as a JSON object, or with --schema as a record of the schema.")
    private boolean isGiven;

    @Option(
            names = "--delimiter",
            paramLabel = "CHARACTER",
            description = "Separates the cells; \\t is a tab. Default: detected among comma, semicolon, tab and |.")
    private String delimiter;

    @Option(
            names = "--header-line",
            paramLabel = "N",
            description = "The line with the names of the columns. Default: the first after any title.")
    private Long headerLine;

    @Option(
            names = "--columns",
            paramLabel = "NAME",
            split = ",",
            description = "Names the columns of a table without a header. With --header-line, replaces the header.")
    private List<String> columns = List.of();

    @Option(
            names = "--text",
            paramLabel = "COLUMN",
            parameterConsumer = AnyWord.class,
            description =
                    "Keeps this column as text, even if it has only numbers; '*' means all columns. May be repeated.")
    private List<String> textColumns = List.of();

    @Option(
            names = "--null",
            paramLabel = "TEXT",
            parameterConsumer = AnyWord.class,
            description = "A cell with this text, such as NA, has no value, like a blank one. May be repeated.")
    private List<String> placeholders = List.of();

    @Option(
            names = "--quoting",
            paramLabel = "STYLE",
            description =
                    "How a quoted cell has a quote: double (\"\") or backslash (\\\"). With none, quotes are ordinary characters. Default: double.")
    private String quoting;

    @Option(names = "--short-rows", description = "Reads the cells that a row leaves out at its end as blank.")
    private boolean hasShortRows;

    @Option(
            names = "--quoted",
            paramLabel = "TYPE",
            description =
                    "The type of a cell in quotes: text or any. With export, all cells get back the types that they had before"
                            + " consume --csv. Default: export if the table quotes its header and all of its text, but has bare numbers or booleans.")
    private String quoted;

    @Option(
            names = "--decimal",
            paramLabel = "MARK",
            description =
                    "The decimal mark of the table: '.' or ','. Needed if a column has only numbers such as 1,234.")
    private String decimal;

    /** Adds the next word to a list, even if it is {@code --}, which would end the options. */
    static final class AnyWord implements IParameterConsumer {
        @Override
        @SuppressWarnings("JdkObsolete") // the library's type
        public void consumeParameters(Stack<String> words, ArgSpec option, CommandSpec command) {
            if (words.isEmpty() || command.optionsMap().containsKey(words.peek())) {
                throw new ParameterException(
                        command.commandLine(), ((OptionSpec) option).longestName() + " needs a " + option.paramLabel());
            }
            List<String> earlier = option.getValue();
            option.setValue(
                    Stream.concat(earlier.stream(), Stream.of(words.pop())).toList());
        }
    }

    /** Empty unless the input is a table. */
    Optional<CsvSettings> settings() {
        if (!isGiven) {
            if (Stream.of(delimiter, headerLine, quoting, quoted, decimal).anyMatch(Objects::nonNull)
                    || hasShortRows
                    || !columns.isEmpty()
                    || !textColumns.isEmpty()
                    || !placeholders.isEmpty()) {
                throw CliException.usage(
                        "--delimiter, --header-line, --columns, --text, --null, --quoting, --short-rows, --quoted and --decimal need --csv",
                        "");
            }
            return Optional.empty();
        }
        if (headerLine != null && headerLine < 1) {
            throw CliException.usage(
                    "--header-line is " + headerLine,
                    "allowed: 1 and above; --columns names the columns of a table without a header");
        }
        return Optional.of(new CsvSettings(
                Optional.ofNullable(delimiter).map(typed -> Separator.ofCells("--delimiter", typed)),
                Optional.ofNullable(headerLine),
                columns.stream().map(String::strip).toList(),
                textColumns,
                placeholders.stream().map(String::strip).toList(),
                Optional.ofNullable(quoting).map(typed -> Choice.of("--quoting", typed, Quoting.class, "")),
                hasShortRows,
                Optional.ofNullable(quoted).map(typed -> Choice.of("--quoted", typed, Quoted.class, "")),
                Optional.ofNullable(decimal).map(DecimalMark::of)));
    }
}
