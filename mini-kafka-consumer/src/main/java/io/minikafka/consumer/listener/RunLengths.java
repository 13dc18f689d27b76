package io.minikafka.consumer.listener;

import java.util.ArrayList;
import java.util.Base64;
import java.util.BitSet;
import java.util.List;

/** Writes positive numbers as text, in Elias's gamma code and base64. */
final class RunLengths {
    private RunLengths() {}

    static int bitsOf(long length) {
        return 2 * log2(length) + 1;
    }

    static String write(List<Long> lengths) {
        BitSet bits = new BitSet();
        int at = 0;
        for (long length : lengths) {
            at += log2(length);
            for (int digit = log2(length); digit >= 0; digit--) {
                bits.set(at++, (length >>> digit & 1) == 1);
            }
        }
        return Base64.getUrlEncoder().withoutPadding().encodeToString(bits.toByteArray());
    }

    /** @throws IllegalArgumentException if {@link #write} cannot have written the text */
    static List<Long> read(String text) {
        BitSet bits = BitSet.valueOf(Base64.getUrlDecoder().decode(text));
        List<Long> lengths = new ArrayList<>();
        int at = 0;
        while (at < bits.length()) {
            int zeros = bits.nextSetBit(at) - at;
            if (zeros >= Long.SIZE - 1) {
                throw new IllegalArgumentException("a length has " + (zeros + 1) + " bits");
            }
            at += zeros;
            long length = 0;
            for (int digit = 0; digit <= zeros; digit++) {
                length = 2 * length + (bits.get(at++) ? 1 : 0);
            }
            lengths.add(length);
        }
        return lengths;
    }

    private static int log2(long length) {
        return Long.SIZE - 1 - Long.numberOfLeadingZeros(length);
    }
}
