package io.minikafka.cli.records;

import io.minikafka.cli.csv.CsvTable;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.common.text.TextException;
import io.minikafka.common.text.TextInput;
import io.minikafka.producer.ProducerRecord;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** One pass over the rows of a table. It reads nothing before the first record, so a wrong header is reported like a wrong row. */
final class CsvRecords implements RecordSource {
    private final CsvTable table;
    private final TextInput text;
    private final CsvTable.Typing typing;
    private final RecordTemplate template;
    private final InputWarnings warnings;
    private boolean isOpen;

    CsvRecords(
            CsvTable table, TextInput text, CsvTable.Typing typing, RecordTemplate template, InputWarnings warnings) {
        this.warnings = warnings;
        this.table = table;
        this.text = text;
        this.typing = typing;
        this.template = template;
    }

    @Override
    public Optional<ProducerRecord<byte[], byte[]>> next() throws IOException {
        try {
            boolean isFirst = !isOpen;
            if (isFirst) {
                isOpen = true;
                table.open(text, typing);
            }
            Optional<byte[]> json = table.next();
            if (isFirst && json.isPresent()) {
                Envelope.requireMeantAsValue(json.get(), place(), warnings);
            }
            return json.isEmpty() ? Optional.empty() : Optional.of(template.with(null, null, json.get(), List.of()));
        } catch (TextException e) { // the usual advice, --raw, does not apply to a table
            throw new CliException(
                    ExitCode.USAGE, e.getMessage(), "--encoding names another encoding, such as windows-1252", e);
        }
    }

    @Override
    public Place place() {
        return new Place("line", table.line());
    }
}
