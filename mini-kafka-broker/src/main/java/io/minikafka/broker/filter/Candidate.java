package io.minikafka.broker.filter;

import io.minikafka.common.record.Header;
import io.minikafka.common.record.RecordCursor;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;

/** A record while it is tested. It decodes and parses a part when that is first needed, and counts the work. */
final class Candidate {
    static final int MAX_STEPS = 1_000_000;

    private static final int BYTES_PER_STEP = 16;
    private static final int HEADER_STEPS = 100;

    final boolean matchCase;
    final Part key;
    final Part value;
    private final RecordCursor cursor;
    private final int partition;
    private final List<Object> variables = new ArrayList<>();
    private Map<String, Object> headers; // null until needed
    private long steps;
    private boolean isUndecoded;
    private boolean hasIncomparable;

    /** The record is beyond a bound. That is no failure, so there is no stack trace. */
    static final class TooMuchWork extends RuntimeException {
        private static final long serialVersionUID = 1L;

        TooMuchWork() {
            super(null, null, false, false);
        }
    }

    /** The key or the value. */
    final class Part {
        private Supplier<byte[]> source; // null once it is read
        private byte[] bytes;
        private Object json;

        private Part(Supplier<byte[]> source) {
            this.source = source;
        }

        /** JSON if there is a schema, otherwise as stored; null if the record has none. */
        byte[] bytes() {
            if (source != null) {
                bytes = source.get();
                source = null;
            }
            return bytes;
        }

        /** All of it as text, but a JSON string without its quotes. */
        Object text() {
            if (bytes() == null) {
                return null;
            }
            work(bytes.length / BYTES_PER_STEP);
            Object unquoted = first() == '"' ? new Projection().read(bytes, Candidate.this) : null;
            return unquoted != null ? unquoted : new String(bytes, StandardCharsets.UTF_8);
        }

        /** The wanted fields of a JSON object or array; anything else as {@link #text}. */
        Object json(Projection wanted) {
            if (json == null && bytes() != null) {
                work(bytes.length / BYTES_PER_STEP);
                json = first() == '{' || first() == '[' ? wanted.read(bytes, Candidate.this) : null;
                json = json == null ? text() : json;
            }
            return json;
        }

        private int first() {
            for (byte next : bytes) {
                if (next != ' ' && next != '\n' && next != '\r' && next != '\t') {
                    return next;
                }
            }
            return -1;
        }
    }

    /** @throws TooMuchWork here and in all other methods */
    Candidate(int partition, RecordCursor cursor, RecordDecoder decoder, boolean matchCase) {
        this.partition = partition;
        this.cursor = cursor;
        this.matchCase = matchCase;
        this.key = new Part(() -> decoder.readableKey(cursor, () -> isUndecoded = true));
        this.value = new Part(() -> decoder.readableValue(cursor, () -> isUndecoded = true));
        work(cursor.sizeInBytes() / BYTES_PER_STEP + (long) cursor.headerCount() * HEADER_STEPS);
    }

    /** Whether a part that was needed has a schema but no JSON form, so that only its stored bytes were tested. */
    boolean isUndecoded() {
        return isUndecoded;
    }

    void noteIncomparable() {
        hasIncomparable = true;
    }

    /** Whether a value could not be converted to the type that it was compared with. */
    boolean hasIncomparable() {
        return hasIncomparable;
    }

    void work(long more) {
        steps += more;
        if (steps > MAX_STEPS) {
            throw new TooMuchWork();
        }
    }

    /** Counts the work of going through the text, and returns it. */
    String read(String text) {
        work(text.length() / BYTES_PER_STEP);
        return text;
    }

    boolean contains(TextSearch text) {
        if (text.isIn(value.bytes()) || text.isIn(key.bytes())) {
            return true;
        }
        for (Header header : cursor.headers()) {
            if (text.isIn(header.key()) || text.isIn(header.value())) {
                return true;
            }
        }
        return false;
    }

    /** Of several with one name, the last counts. */
    Object headers() {
        if (headers == null) {
            headers = new HashMap<>();
            for (Header header : cursor.headers()) {
                byte[] text = header.value();
                headers.put(header.key(), text == null ? Values.NULL : new String(text, StandardCharsets.UTF_8));
            }
        }
        return headers;
    }

    Object timestamp() {
        return Instant.ofEpochMilli(cursor.timestamp());
    }

    Object offset() {
        return cursor.offset();
    }

    Object partition() {
        return (long) partition;
    }

    /** Sets the variable of an {@code exists} that is inside of {@code index} others. */
    void bind(int index, Object element) {
        while (variables.size() <= index) {
            variables.add(null);
        }
        variables.set(index, element);
    }

    Object variable(int index) {
        return variables.get(index);
    }
}
