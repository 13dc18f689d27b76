package io.minikafka.cli.records;

import io.minikafka.cli.failure.CliException;
import io.minikafka.producer.ProducerRecord;
import java.io.IOException;
import java.io.InputStream;
import java.util.List;
import java.util.Optional;

/** One record, whose value is all of the input. */
final class OneRecord implements RecordSource {
    private final InputStream in;
    private final RecordTemplate template;
    private boolean isRead;

    /** @param in null for a tombstone */
    OneRecord(InputStream in, RecordTemplate template) {
        this.in = in;
        this.template = template;
    }

    @Override
    public Optional<ProducerRecord<byte[], byte[]>> next() throws IOException {
        if (isRead) {
            return Optional.empty();
        }
        isRead = true;
        byte[] value = in == null ? null : in.readNBytes(MAX_BYTES + 1);
        if (value != null && value.length > MAX_BYTES) {
            throw CliException.usage("the input is longer than " + MAX_BYTES + " bytes", "");
        }
        return Optional.of(template.with(null, null, value, List.of()));
    }

    @Override
    public Place place() {
        return new Place("record", 1);
    }
}
