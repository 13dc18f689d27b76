package io.minikafka.broker.storage;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.zip.CRC32C;

/** Kafka's text format for small tables: a line with version 0, a line with the number of rows, and the rows. */
public final class CheckpointText {
    private static final String VERSION = "0";

    private CheckpointText() {}

    public static byte[] of(List<String> lines) {
        StringBuilder text = new StringBuilder(VERSION + "\n" + lines.size() + "\n");
        for (String line : lines) {
            text.append(line).append('\n');
        }
        return text.toString().getBytes(StandardCharsets.UTF_8);
    }

    /** Reads the rows. Throws an {@link IOException} that says what is wrong if the text is invalid. */
    public static List<String> lines(byte[] content) throws IOException {
        List<String> all = new String(content, StandardCharsets.UTF_8).lines().toList();
        if (all.size() < 2 || !all.get(0).equals(VERSION)) {
            throw new IOException(
                    "version " + VERSION + " expected, not \"" + (all.isEmpty() ? "" : all.get(0)) + "\"");
        }
        if (!all.get(1).equals(Integer.toString(all.size() - 2))) {
            throw new IOException("\"" + all.get(1) + "\" lines announced, " + (all.size() - 2) + " are there");
        }
        if (content[content.length - 1] != '\n') { // a number without its last digits is still a number
            throw new IOException("the last line is not complete");
        }
        return all.subList(2, all.size());
    }

    /** Splits a row into {@code count} fields. {@code expected} describes them in the message of a failure. */
    public static String[] fields(String row, int count, String expected) throws IOException {
        String[] fields = row.split(" ", -1);
        if (fields.length != count) {
            throw new IOException(expected + " expected, not \"" + row + "\"");
        }
        return fields;
    }

    /** The CRC-32C of a text. */
    public static long checksum(byte[] content) {
        CRC32C crc = new CRC32C();
        crc.update(content);
        return crc.getValue();
    }
}
