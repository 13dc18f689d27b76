package io.minikafka.cli.records;

import io.minikafka.cli.csv.TimeReader;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Choice;
import java.time.DateTimeException;
import java.time.ZoneId;
import java.util.Optional;
import java.util.function.UnaryOperator;
import picocli.CommandLine.Option;

/** The options with which {@code produce} takes the key and the timestamp of a record from its value. */
final class FieldOptions {
    @Option(
            names = "--key-field",
            paramLabel = "FIELD",
            description = "Takes the key from this column, or from this field of a JSON value, such as customer.id.")
    private String key;

    @Option(
            names = "--timestamp-field",
            paramLabel = "FIELD",
            description =
                    "Takes the timestamp from this column or field: a time such as 2026-01-31T12:00:00Z, or seconds or milliseconds since 1970.")
    private String timestamp;

    @Option(
            names = "--time-zone",
            paramLabel = "ZONE",
            description =
                    "The zone of times that name none, such as UTC or Europe/Paris. For timestamps, and for --csv with --schema.")
    private String zone;

    @Option(
            names = "--date-order",
            paramLabel = "ORDER",
            description =
                    "Whether a date such as 01/02/2026 is dmy or mdy. For timestamps, and for --csv with --schema.")
    private String dateOrder;

    boolean givesKey() {
        return key != null;
    }

    TimeReader times() {
        try {
            return new TimeReader(
                    Optional.ofNullable(zone).map(ZoneId::of),
                    Optional.ofNullable(dateOrder)
                            .map(typed -> Choice.of("--date-order", typed, TimeReader.DateOrder.class, "")));
        } catch (DateTimeException e) {
            throw new CliException(
                    ExitCode.USAGE,
                    "--time-zone is '" + zone + "'",
                    "allowed: UTC, a region such as Europe/Paris, or an offset such as +01:00",
                    e);
        }
    }

    /** @param keyForm turns the text of a field into that of the key */
    InputFormat.Reader applyTo(InputFormat.Reader reader, FieldRecords.Lookup lookup, UnaryOperator<String> keyForm) {
        TimeReader times = times();
        return key == null && timestamp == null
                ? reader
                : (name, bytes) -> new FieldRecords(reader.open(name, bytes), lookup, key, keyForm, timestamp, times);
    }
}
