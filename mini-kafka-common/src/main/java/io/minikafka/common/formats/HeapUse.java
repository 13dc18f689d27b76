package io.minikafka.common.formats;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Counts the heap that a parsed schema retains together with its references, and ends the parsing at a limit. The size of the text says
 * little, since the libraries make up to 160 bytes of one character. The formats estimate each part before their library builds it.
 *
 * <p>Threads: any.
 */
public final class HeapUse {
    private final long maxBytes;
    private final AtomicLong bytes = new AtomicLong();

    public HeapUse(long maxBytes) {
        this.maxBytes = maxBytes;
    }

    public static HeapUse unlimited() {
        return new HeapUse(Long.MAX_VALUE);
    }

    /** Throws a {@link FormatException.TooLarge} above the limit. */
    public void add(long moreBytes) {
        if (bytes.addAndGet(moreBytes) > maxBytes) {
            throw new FormatException.TooLarge(
                    "the parsed schema needs more than " + maxBytes
                            + " bytes of the heap, together with its references; make it smaller, or give this process a larger heap (-Xmx)");
        }
    }

    public long bytes() {
        return bytes.get();
    }
}
