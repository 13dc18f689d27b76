package io.minikafka.broker.storage;

import java.io.IOException;

/** The disk works, but its remaining space is kept for more important writes; see {@link DiskUse}. */
public final class HeadroomException extends IOException {
    private static final long serialVersionUID = 1;

    HeadroomException(long freeBytes, long keptBytes) {
        super("No space left on device: " + freeBytes + " bytes are free, and " + keptBytes
                + " are kept for the writes that let workers and consumers go on");
    }
}
