package io.minikafka.cli.records;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.cli.terminal.Output;
import io.minikafka.common.record.Header;
import io.minikafka.common.rpc.Json;
import io.minikafka.consumer.ConsumerRecord;
import java.io.IOException;
import java.util.Optional;

/** Prints each record as a JSON object that keeps all of its data. */
record JsonLines(Output out) implements RecordSink {
    @Override
    public void add(DecodedRecord decoded) {
        ConsumerRecord<byte[], byte[]> record = decoded.stored();
        Decoder.Data key = decoded.key();
        Decoder.Data value = decoded.value();
        out.json(to -> {
            to.writeStartObject();
            to.writeStringField("topic", record.topic());
            to.writeNumberField("partition", record.partition());
            to.writeNumberField("offset", record.offset());
            to.writeNumberField("timestamp", record.timestamp());
            write(to, "key", key, decoded.keyAsJson());
            write(to, "value", value, decoded.valueAsJson());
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

    private static void write(JsonGenerator to, String name, Decoder.Data data, Optional<String> json)
            throws IOException {
        Json.writeBytes(to, name, data.bytes());
        if (json.isPresent()) {
            to.writeFieldName(name + "AsJson");
            to.writeRawValue(json.get());
        }
        if (data.schemaId() != null) {
            to.writeNumberField(name + "SchemaId", data.schemaId());
        }
    }
}
