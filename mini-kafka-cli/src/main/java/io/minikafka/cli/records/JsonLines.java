package io.minikafka.cli.records;

import io.minikafka.cli.csv.JsonBuffer;
import io.minikafka.cli.terminal.Output;
import io.minikafka.common.record.Header;
import io.minikafka.consumer.ConsumerRecord;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.Optional;

/** Prints each record as a JSON object that keeps all of its data. */
final class JsonLines implements RecordSink {
    private static final byte[] TOPIC = utf8("{\"topic\":");
    private static final byte[] PARTITION = label("partition");
    private static final byte[] OFFSET = label("offset");
    private static final byte[] TIMESTAMP = label("timestamp");
    private static final byte[] HEADERS = utf8(",\"headers\":[");
    private static final byte[] NULL = utf8("null");
    private static final Labels KEY = new Labels("key");
    private static final Labels VALUE = new Labels("value");

    private final Output out;
    private final JsonBuffer line = new JsonBuffer();

    /** Those of the key or of the value. */
    private static final class Labels {
        final byte[] stored;
        final byte[] asJson;
        final byte[] schemaId;

        Labels(String name) {
            stored = label(name);
            asJson = label(name + "AsJson");
            schemaId = label(name + "SchemaId");
        }
    }

    JsonLines(Output out) {
        this.out = out;
    }

    @Override
    public void add(DecodedRecord decoded) {
        ConsumerRecord<byte[], byte[]> record = decoded.stored();
        line.clear();
        addBytes(TOPIC, utf8(record.topic()));
        addNumber(PARTITION, record.partition());
        addNumber(OFFSET, record.offset());
        addNumber(TIMESTAMP, record.timestamp());
        addData(KEY, decoded.key(), decoded.keyAsJson());
        addData(VALUE, decoded.value(), decoded.valueAsJson());
        line.add(HEADERS);
        String start = "{\"key\":";
        for (Header header : record.headers()) {
            addBytes(utf8(start), utf8(header.key()));
            addBytes(VALUE.stored, header.value());
            line.add('}');
            start = ",{\"key\":";
        }
        line.add(']');
        line.add('}');
        out.encodedJson(line.toBytes());
    }

    private void addData(Labels labels, Decoder.Data data, Optional<byte[]> json) {
        addBytes(labels.stored, data.bytes());
        if (json.isPresent()) {
            line.add(labels.asJson);
            line.add(json.get());
        }
        if (data.schemaId() != null) {
            addNumber(labels.schemaId, data.schemaId());
        }
    }

    private void addBytes(byte[] label, byte[] bytes) {
        line.add(label);
        if (bytes == null) {
            line.add(NULL);
        } else if (!line.addUtf8String(bytes)) {
            line.add("{\"base64\":\"");
            line.add(Base64.getEncoder().encode(bytes));
            line.add("\"}");
        }
    }

    private void addNumber(byte[] label, long number) {
        line.add(label);
        line.add(Long.toString(number));
    }

    private static byte[] label(String name) {
        return utf8(",\"" + name + "\":");
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
