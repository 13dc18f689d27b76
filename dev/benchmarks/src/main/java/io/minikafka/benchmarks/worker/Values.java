package io.minikafka.benchmarks.worker;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Random;
import java.util.StringJoiner;

/** Prepares record values and returns them in turn. Both systems get the same values. */
final class Values {
    private static final int MOST = 1024; // a power of two, like the number of large values
    private static final int MEMORY_BYTES = 32 << 20; // for all values; the heap has 1 GiB
    private static final int JSON_LENGTH = 260;

    private final byte[][] values;

    private Values(int count) {
        values = new byte[count][];
    }

    /**
     * Creates the values. A number means random bytes of this length; {@code json} means lines of 260 bytes, like those
     * in application logs, and {@code json-200} such lines of 200 bytes; {@code id-100} is 100 bytes that begin with the schema id 1.
     * {@code events-1000} is an array of such lines without their padding, of about 1,000 bytes, which compresses as real JSON does.
     */
    static Values of(String kind) {
        Random random = new Random(42);
        boolean json = kind.startsWith("json");
        int length = kind.equals("json") ? JSON_LENGTH : Integer.parseInt(kind.substring(kind.indexOf('-') + 1));
        Values values = new Values(Math.min(MOST, Integer.highestOneBit(Math.max(1, MEMORY_BYTES / length))));
        for (int i = 0; i < values.values.length; i++) {
            values.values[i] = json
                    ? jsonLine(random, length)
                    : kind.startsWith("events-") ? events(random, length) : bytes(random, length);
            if (kind.startsWith("id-")) {
                ByteBuffer.wrap(values.values[i]).put((byte) 0).putInt(1);
            }
        }
        return values;
    }

    byte[] get(long number) {
        return values[(int) number & (values.length - 1)];
    }

    private static byte[] bytes(Random random, int length) {
        byte[] bytes = new byte[length];
        random.nextBytes(bytes);
        return bytes;
    }

    private static byte[] events(Random random, int length) {
        StringJoiner events = new StringJoiner(",", "[", "]");
        while (events.length() < length) {
            events.add(new String(jsonLine(random, 0), StandardCharsets.UTF_8));
        }
        return events.toString().getBytes(StandardCharsets.UTF_8);
    }

    private static byte[] jsonLine(Random random, int length) {
        String[] verbs = {"created", "paid", "packed", "shipped", "returned"};
        String[] places = {"Hamburg", "Lisboa", "Kraków", "Wien", "Århus", "Nantes"};
        StringBuilder line = new StringBuilder(String.format(
                "{\"time\":\"2026-03-%02dT%02d:%02d:%02d.%03dZ\",\"order\":%d,\"customer\":\"c-%05d\",\"event\":\"%s\","
                        + "\"warehouse\":\"%s\",\"amount\":%d.%02d,\"currency\":\"EUR\",\"note\":\"",
                1 + random.nextInt(28),
                random.nextInt(24),
                random.nextInt(60),
                random.nextInt(60),
                random.nextInt(1000),
                1_000_000 + random.nextInt(9_000_000),
                random.nextInt(20_000),
                verbs[random.nextInt(verbs.length)],
                places[random.nextInt(places.length)],
                random.nextInt(500),
                random.nextInt(100)));
        while (line.toString().getBytes(StandardCharsets.UTF_8).length < length - 2) {
            line.append((char) ('a' + random.nextInt(26)));
        }
        return line.append("\"}").toString().getBytes(StandardCharsets.UTF_8);
    }
}
