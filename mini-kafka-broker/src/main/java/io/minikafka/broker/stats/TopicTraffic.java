package io.minikafka.broker.stats;

import java.util.concurrent.atomic.LongAdder;

/** Counts what is written to and read from a topic. All of its partitions share one object. Threads: any. */
public final class TopicTraffic {
    /** The default client id of a mirror, by which its source recognizes it. */
    public static final String MIRROR_CLIENT_ID = "mini-kafka-mirror";

    private final LongAdder bytesIn = new LongAdder();
    private final LongAdder recordsIn = new LongAdder();
    private final LongAdder bytesOut = new LongAdder();
    private final LongAdder recordsOut = new LongAdder();
    private final LongAdder recordsMirrored = new LongAdder();

    /** Records a write. {@code bytes} is the stored size. */
    public void in(long records, long bytes) {
        recordsIn.add(records);
        bytesIn.add(bytes);
    }

    /** Records a read by a client. {@code bytes} is the stored size. */
    public void out(long records, long bytes) {
        recordsOut.add(records);
        bytesOut.add(bytes);
    }

    /** Records that the mirror of another cluster has read. They count for {@link #out} too. */
    public void mirrored(long records) {
        recordsMirrored.add(records);
    }

    public long recordsMirrored() {
        return recordsMirrored.sum();
    }

    public long bytesIn() {
        return bytesIn.sum();
    }

    public long recordsIn() {
        return recordsIn.sum();
    }

    public long bytesOut() {
        return bytesOut.sum();
    }

    public long recordsOut() {
        return recordsOut.sum();
    }
}
