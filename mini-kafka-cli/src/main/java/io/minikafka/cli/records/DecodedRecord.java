package io.minikafka.cli.records;

import io.minikafka.common.formats.WireFormat;
import io.minikafka.consumer.ConsumerRecord;
import java.nio.charset.StandardCharsets;
import java.util.Optional;

/** A record whose key and value are decoded when they are first needed. */
final class DecodedRecord {
    private final ConsumerRecord<byte[], byte[]> record;
    private final Decoder decoder;
    private final ValueType keyType;
    private final ValueType valueType;
    private Decoder.Data key;
    private Decoder.Data value;

    DecodedRecord(ConsumerRecord<byte[], byte[]> record, Decoder decoder, ValueType keyType, ValueType valueType) {
        this.record = record;
        this.decoder = decoder;
        this.keyType = keyType;
        this.valueType = valueType;
    }

    ConsumerRecord<byte[], byte[]> stored() {
        return record;
    }

    Decoder.Data key() {
        if (key == null) {
            key = decoder.decode(record, WireFormat.KEY, keyType);
        }
        return key;
    }

    Decoder.Data value() {
        if (value == null) {
            value = decoder.decode(record, WireFormat.VALUE, valueType);
        }
        return value;
    }

    /** The decoded key, or the stored one if that is JSON. */
    Optional<byte[]> keyAsJson() {
        return asJson(key(), keyType);
    }

    Optional<byte[]> valueAsJson() {
        return asJson(value(), valueType);
    }

    private static Optional<byte[]> asJson(Decoder.Data data, ValueType type) {
        return data.json() == null && type == ValueType.AUTO
                ? PlainJson.compact(data.bytes())
                : Optional.ofNullable(data.json()).map(json -> json.getBytes(StandardCharsets.UTF_8));
    }
}
