package io.minikafka.broker.http.stream;

import io.minikafka.common.api.JsonRecord;
import io.minikafka.common.record.Header;
import io.minikafka.common.record.RecordCursor;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * Finds a text in records. It compares bytes, so upper and lower case differ, and binary data can be searched, too. It looks at each
 * byte once, whatever the text (the algorithm of Knuth, Morris and Pratt).
 */
final class TextFilter {
    private final byte[] text;

    /** For each beginning of the text: how long the longest shorter one is with which it ends. */
    private final int[] shorter;

    /** @param text not empty */
    TextFilter(String text) {
        this.text = text.getBytes(StandardCharsets.UTF_8);
        this.shorter = new int[this.text.length];
        int same = 0;
        for (int i = 1; i < shorter.length; i++) {
            same = next(same, this.text[i]);
            shorter[i] = same;
        }
    }

    /** Whether the key, the value, or the name or value of a header contains the text. Leaves out too many headers. */
    boolean matches(RecordCursor record) {
        if (record.valueMatches(this::isIn) || record.keyMatches(this::isIn)) {
            return true;
        }
        if (record.headerCount() > JsonRecord.MAX_RETURNED_HEADERS) {
            return false;
        }
        for (Header header : record.headers()) {
            if (isIn(ByteBuffer.wrap(header.key().getBytes(StandardCharsets.UTF_8)))
                    || (header.value() != null && isIn(ByteBuffer.wrap(header.value())))) {
                return true;
            }
        }
        return false;
    }

    private boolean isIn(ByteBuffer bytes) {
        int same = 0;
        for (int at = bytes.position(); at < bytes.limit() && same < text.length; at++) {
            same = next(same, bytes.get(at));
        }
        return same == text.length;
    }

    /** How much of the text's beginning is there with the next byte, if {@code same} bytes of it were there before. */
    private int next(int same, byte next) {
        int now = same;
        while (now > 0 && text[now] != next) {
            now = shorter[now - 1];
        }
        return text[now] == next ? now + 1 : 0;
    }
}
