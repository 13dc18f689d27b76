package io.minikafka.consumer.ownership;

/** A limit for records. It is reached at their number or at their uncompressed size, which only the last of them may exceed. Immutable. */
public final class Amount {
    public static final Amount NONE = new Amount(0, 0);
    public static final Amount UNLIMITED = new Amount(Integer.MAX_VALUE, Long.MAX_VALUE);

    public final int records;
    public final long bytes;

    public Amount(int records, long bytes) {
        this.records = records;
        this.bytes = bytes;
    }
}
