package io.minikafka.cli.csv;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** The JSON of one row while it grows. A generator would check and convert each byte again, which the row has done already. */
final class JsonBuffer {
    private byte[] bytes = new byte[1024];
    private int size;

    static byte[] escaped(String text) {
        return JsonStringEncoder.getInstance().quoteAsUTF8(text);
    }

    int size() {
        return size;
    }

    void clear() {
        size = 0;
    }

    void add(char ascii) {
        reserve(1);
        bytes[size++] = (byte) ascii;
    }

    void add(String json) {
        add(json.getBytes(StandardCharsets.UTF_8));
    }

    void add(byte[] json) {
        add(json, 0, json.length);
    }

    void add(byte[] json, int from, int to) {
        reserve(to - from);
        System.arraycopy(json, from, bytes, size, to - from);
        size += to - from;
    }

    void addString(String text) {
        add('"');
        add(escaped(text));
        add('"');
    }

    byte[] toBytes() {
        return Arrays.copyOf(bytes, size);
    }

    private void reserve(int more) {
        if (size + more > bytes.length) {
            grow(more);
        }
    }

    private void grow(int more) {
        bytes = Arrays.copyOf(bytes, size + more + Math.max(size / 2, 1024));
    }
}
