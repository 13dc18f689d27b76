package io.minikafka.cli.csv;

import com.fasterxml.jackson.core.io.JsonStringEncoder;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;

/** The JSON of one row or record while it grows. A generator would convert each byte to a character and back. */
public final class JsonBuffer {
    private static final byte[] HEX_DIGITS = "0123456789ABCDEF".getBytes(StandardCharsets.US_ASCII);
    private static final int LONGEST_SEQUENCE_BYTES = 4;

    private byte[] bytes = new byte[1024];
    private int size;

    static byte[] escaped(String text) {
        return JsonStringEncoder.getInstance().quoteAsUTF8(text);
    }

    int size() {
        return size;
    }

    public void clear() {
        size = 0;
    }

    public void add(char ascii) {
        reserve(1);
        bytes[size++] = (byte) ascii;
    }

    public void add(String json) {
        add(json.getBytes(StandardCharsets.UTF_8));
    }

    public void add(byte[] json) {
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

    /**
     * Adds bytes as a string, with the escapes of {@link io.minikafka.common.rpc.Json#writeBytes}. Returns false, and adds nothing, if
     * they are not UTF-8.
     */
    public boolean addUtf8String(byte[] text) {
        int before = size;
        boolean isChecked = false;
        add('"');
        for (int at = addPlain(text, 0); at < text.length; at = addPlain(text, at)) {
            if (text[at] >= 0) {
                addEscape((char) text[at++]);
            } else if (!isChecked
                    && !Arrays.equals(
                            new String(text, StandardCharsets.UTF_8).getBytes(StandardCharsets.UTF_8), text)) {
                size = before;
                return false;
            } else {
                isChecked = true;
                at = addBeyondAscii(text, at);
            }
        }
        add('"');
        return true;
    }

    /** Adds the ASCII that needs no escape, and returns where it ends. */
    private int addPlain(byte[] text, int from) {
        reserve(text.length - from);
        byte[] into = bytes;
        int shift = size - from;
        int at = from;
        for (; at < text.length; at++) {
            byte next = text[at];
            if (next < ' ' || next == '"' || next == '\\') {
                break;
            }
            into[at + shift] = next;
        }
        size = at + shift;
        return at;
    }

    /** Adds one byte, or a character of four bytes as its two surrogates. Returns where the next one begins. */
    private int addBeyondAscii(byte[] text, int at) {
        if ((text[at] & 0xf8) != 0xf0) {
            add(text, at, at + 1);
            return at + 1;
        }
        String pair = new String(text, at, LONGEST_SEQUENCE_BYTES, StandardCharsets.UTF_8);
        addEscape(pair.charAt(0));
        addEscape(pair.charAt(1));
        return at + LONGEST_SEQUENCE_BYTES;
    }

    private void addEscape(char character) {
        add('\\');
        switch (character) {
            case '"', '\\' -> add(character);
            case '\b' -> add('b');
            case '\t' -> add('t');
            case '\n' -> add('n');
            case '\f' -> add('f');
            case '\r' -> add('r');
            default -> {
                add('u');
                for (int shift = 12; shift >= 0; shift -= 4) {
                    add((char) HEX_DIGITS[(character >> shift) & 0xf]);
                }
            }
        }
    }

    public byte[] toBytes() {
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
