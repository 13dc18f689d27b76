package io.minikafka.cli.records;

import io.minikafka.common.record.Header;
import io.minikafka.consumer.ConsumerRecord;
import java.nio.charset.StandardCharsets;
import java.util.function.Predicate;

/** Accepts records whose key, value or headers contain a text. Upper and lower case differ. */
public final class RecordFilter implements Predicate<ConsumerRecord<byte[], byte[]>> {
    private final byte[] text;

    /** @param text empty to accept all records */
    RecordFilter(String text) {
        this.text = text.getBytes(StandardCharsets.UTF_8);
    }

    @Override
    public boolean test(ConsumerRecord<byte[], byte[]> record) {
        if (text.length == 0 || isIn(record.value()) || isIn(record.key())) {
            return true;
        }
        for (Header header : record.headers()) {
            if (isIn(header.key().getBytes(StandardCharsets.UTF_8)) || isIn(header.value())) {
                return true;
            }
        }
        return false;
    }

    private boolean isIn(byte[] bytes) {
        return bytes != null && ByteSearch.indexOf(bytes, text) >= 0;
    }
}
