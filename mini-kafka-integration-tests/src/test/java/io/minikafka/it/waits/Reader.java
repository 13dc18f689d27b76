package io.minikafka.it.waits;

import java.io.Closeable;
import java.io.IOException;

/** One kind of request that waits for records of partition 0 of {@link #TOPIC}, on a connection of its own. */
interface Reader extends Closeable {
    String TOPIC = "orders";

    /** Longer than any test, so that no response can come from a timeout. */
    int MAX_WAIT_MS = 3_600_000;

    /** Waits for one response, and returns the offset after its records. */
    long read(long offset, int minBytes) throws IOException;

    /** Whether it gets whole batches, markers too, and waits for {@code minBytes}. Otherwise it waits for one record. */
    default boolean readsBatches() {
        return false;
    }
}
