package io.minikafka.broker.health;

import io.minikafka.broker.overload.HeapBudgets;
import java.io.FileDescriptor;
import java.io.FileOutputStream;
import java.io.IOException;
import java.lang.ref.SoftReference;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/**
 * Ends the process when its heap stays full. Such a JVM does little else than collect garbage, often without an {@link OutOfMemoryError}.
 * A single allocation that is too large fails only its request, which {@code -XX:+ExitOnOutOfMemoryError} would not allow.
 *
 * <p>Only the broker's own program starts it. An embedded broker must never end the JVM of its host.
 *
 * <p>Threads: it has a plain thread of its own, which needs no memory to end the process.
 */
public final class HeapGuard {
    private static final Duration INTERVAL = Duration.ofSeconds(2);

    /** The number of looks in a row at which the heap has to be full. */
    private static final int LOOKS = 5;

    /** The heap is full if this part of it cannot be allocated. */
    private static final int NEEDED_PART = 32;

    private static final long MAX_NEEDED_BYTES = 16 << 20;

    /** With this part unused, no allocation is tried. It is large, because G1 also counts the unusable ends of its regions as free. */
    private static final int AMPLE_PART = 4;

    private static final int CHUNK_BYTES = 64 * 1024;

    private final FileOutputStream err = new FileOutputStream(FileDescriptor.err);
    private final Runtime runtime = Runtime.getRuntime();
    private final long heapBytes = HeapBudgets.heapBytes();
    private final long intervalMs;
    private final int exitStatus;
    private final byte[] message = ("mini-kafka cannot go on and ends: it is out of memory. Its heap of "
                    + (heapBytes >> 20)
                    + " MB stays full. Start it with more, such as -Xmx" + (heapBytes >> 19)
                    + "m in MINI_KAFKA_OPTS; the log names any budget that was nearly full."
                    + System.lineSeparator())
            .getBytes(StandardCharsets.US_ASCII);

    public HeapGuard(int exitStatus) {
        this(exitStatus, INTERVAL);
    }

    HeapGuard(int exitStatus, Duration interval) {
        this.exitStatus = exitStatus;
        this.intervalMs = interval.toMillis();
    }

    public void start() {
        Thread thread = new Thread(this::run, "mini-kafka-heap-guard");
        thread.setDaemon(true);
        runtime.removeShutdownHook(thread); // loads the classes that halt needs, while there is memory for them
        write(0); // links the call, for the same reason
        thread.start();
    }

    private void run() {
        int fullLooks = 0;
        while (fullLooks < LOOKS) {
            try {
                Thread.sleep(intervalMs);
                fullLooks = hasRoom() ? 0 : fullLooks + 1;
            } catch (OutOfMemoryError e) {
                fullLooks++;
            } catch (InterruptedException e) {
                return;
            }
        }
        try {
            write(message.length);
        } finally { // without a clean stop, which needs memory; the next start recovers the logs
            runtime.halt(exitStatus);
        }
    }

    private void write(int bytes) {
        try {
            err.write(message, 0, bytes);
        } catch (IOException e) {
            // nobody reads it
        }
    }

    /** What is in use may be garbage, so only an allocation can tell. Its references are soft, so that no other thread fails because of it. */
    private boolean hasRoom() {
        if (heapBytes - (runtime.totalMemory() - runtime.freeMemory()) > heapBytes / AMPLE_PART) {
            return true;
        }
        long neededBytes = Math.min(MAX_NEEDED_BYTES, heapBytes / NEEDED_PART);
        List<SoftReference<byte[]>> chunks = new ArrayList<>();
        for (long bytes = 0; bytes < neededBytes; bytes += CHUNK_BYTES) {
            chunks.add(new SoftReference<>(new byte[CHUNK_BYTES]));
        }
        boolean hasAll = true;
        for (SoftReference<byte[]> chunk : chunks) {
            hasAll &= !chunk.refersTo(null);
        }
        return hasAll;
    }
}
