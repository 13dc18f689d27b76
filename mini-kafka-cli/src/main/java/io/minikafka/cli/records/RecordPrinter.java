package io.minikafka.cli.records;

import io.minikafka.cli.terminal.Amount;
import io.minikafka.consumer.ConsumerRecord;
import java.util.List;
import java.util.Optional;

/** Passes records to a sink. It warns of a field that the user has named and that none of the first records has. */
final class RecordPrinter {
    private static final int SAMPLE_RECORDS = 1000;

    private final RecordSink sink;
    private final Decoder decoder;
    private final ValueType keyType;
    private final ValueType valueType;
    private final InputWarnings warnings;
    private final Optional<ConditionFields> fields;
    private int sampled;

    RecordPrinter(RecordSink sink, Decoder decoder, ValueType keyType, ValueType valueType, InputWarnings warnings) {
        List<List<String>> paths = sink.parts().stream()
                .map(RecordPart::path)
                .filter(path -> path.size() > 1)
                .toList();
        this.sink = sink;
        this.decoder = decoder;
        this.keyType = keyType;
        this.valueType = valueType;
        this.warnings = warnings;
        this.fields = paths.isEmpty() ? Optional.empty() : Optional.of(new ConditionFields(paths));
    }

    boolean printsEachRecord() {
        return sink.printsEachRecord();
    }

    void print(ConsumerRecord<byte[], byte[]> stored) {
        DecodedRecord record = new DecodedRecord(stored, decoder, keyType, valueType);
        sink.add(record);
        if (fields.isPresent() && sampled < SAMPLE_RECORDS) {
            fields.get().see(record);
            if (++sampled == SAMPLE_RECORDS) {
                tellMissing("none of the first " + Amount.count(sampled, "record"));
            }
        }
    }

    void printHeld() {
        sink.printHeld();
    }

    void finish() {
        sink.finish();
        if (sampled > 0 && sampled < SAMPLE_RECORDS) {
            tellMissing("no record");
        }
    }

    private void tellMissing(String which) {
        fields.orElseThrow().missing().forEach(field -> warnings.tell(which, "has " + field, ""));
    }
}
