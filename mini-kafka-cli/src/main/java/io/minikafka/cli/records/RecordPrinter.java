package io.minikafka.cli.records;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.cli.terminal.Output;
import io.minikafka.common.formats.WireFormat;
import io.minikafka.common.record.Header;
import io.minikafka.common.rpc.Json;
import io.minikafka.consumer.ConsumerRecord;
import java.io.IOException;

/**
 * Prints records, one on each line. Keys and values that are not decoded are written unchanged to a pipe or file. On a terminal, control
 * characters are escaped. JSON keeps all data in both cases.
 *
 * @param format null for JSON
 */
record RecordPrinter(Output out, LineFormat format, Decoder decoder, ValueType keyType, ValueType valueType) {
    void print(ConsumerRecord<byte[], byte[]> record) {
        LineFormat.Line line = new LineFormat.Line(
                record,
                () -> decoder.decode(record, WireFormat.KEY, keyType),
                () -> decoder.decode(record, WireFormat.VALUE, valueType));
        if (format == null) {
            printJson(record, line.key().get(), line.value().get());
        } else {
            format.print(line, out);
        }
    }

    private void printJson(ConsumerRecord<byte[], byte[]> record, Decoder.Data key, Decoder.Data value) {
        out.json(to -> {
            to.writeStartObject();
            to.writeStringField("topic", record.topic());
            to.writeNumberField("partition", record.partition());
            to.writeNumberField("offset", record.offset());
            to.writeNumberField("timestamp", record.timestamp());
            write(to, "key", key);
            write(to, "value", value);
            to.writeArrayFieldStart("headers");
            for (Header header : record.headers()) {
                to.writeStartObject();
                to.writeStringField("key", header.key());
                Json.writeBytes(to, "value", header.value());
                to.writeEndObject();
            }
            to.writeEndArray();
            to.writeEndObject();
        });
    }

    private static void write(JsonGenerator to, String name, Decoder.Data data) throws IOException {
        Json.writeBytes(to, name, data.bytes());
        if (data.json() != null) {
            to.writeFieldName(name + "AsJson");
            to.writeRawValue(data.json());
        }
        if (data.schemaId() != null) {
            to.writeNumberField(name + "SchemaId", data.schemaId());
        }
    }
}
