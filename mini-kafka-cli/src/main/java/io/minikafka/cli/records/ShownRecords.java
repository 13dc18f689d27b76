package io.minikafka.cli.records;

import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.terminal.SafeText;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.formats.WireFormat;
import io.minikafka.consumer.ConsumerRecord;

/** Lets other commands show records as {@code consume} does, decoded by their schemas. */
public final class ShownRecords implements AutoCloseable {
    private final Decoder decoder;
    private final JsonLines json;

    /** @param command names the command in warnings */
    public ShownRecords(CommonOptions common, Streams streams, String command) {
        this.decoder = new Decoder(common, new InputWarnings(streams.err(), command), true);
        this.json = new JsonLines(streams.out());
    }

    /** Prints the line of {@code consume --json}. */
    public void printJson(ConsumerRecord<byte[], byte[]> record) {
        json.add(new DecodedRecord(record, decoder, ValueType.AUTO, ValueType.AUTO));
    }

    /** The key or value, escaped for a terminal. */
    public String text(ConsumerRecord<byte[], byte[]> record, WireFormat part) {
        byte[] shown = decoder.decode(record, part, ValueType.AUTO).shown();
        return shown == null ? "null" : SafeText.of(shown);
    }

    @Override
    public void close() {
        decoder.close();
    }
}
