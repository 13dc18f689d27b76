package io.minikafka.cli.records;

import java.util.Arrays;

/** Finds bytes in bytes. */
final class ByteSearch {
    private ByteSearch() {}

    /** Returns -1 if the part does not occur. */
    static int indexOf(byte[] bytes, byte[] part) {
        for (int i = 0; i <= bytes.length - part.length; i++) {
            if ((part.length == 0 || bytes[i] == part[0])
                    && Arrays.equals(bytes, i, i + part.length, part, 0, part.length)) {
                return i;
            }
        }
        return -1;
    }
}
