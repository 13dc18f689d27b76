package io.minikafka.consumer.listener;

/**
 * Tells the records from a committed offset up to {@link #end} from others at the same offsets, which a log gets after it has lost
 * its end. Leader epochs cannot do that, because a single broker does not always start a new one. Immutable.
 */
final class Fingerprint {
    /** The offset after the last record. */
    final long end;
    /** The sum of the records' hashes. That of any span of offsets is the difference of two running sums. */
    final long sum;
    /** None of the records is newer. Most others are, so they are noticed before the sum is complete. */
    final long newestTimestamp;

    Fingerprint(long end, long sum, long newestTimestamp) {
        this.end = end;
        this.sum = sum;
        this.newestTimestamp = newestTimestamp;
    }

    /** Mixes the parts of a record with the finalizer of SplitMix64. */
    static long hash(long offset, long timestamp, long key, long value, long headers) {
        return mix(mix(mix(mix(mix(offset) + timestamp) + key) + value) + headers);
    }

    /** @throws IllegalArgumentException if {@link #toString} cannot have written the text */
    static Fingerprint parse(String text) {
        String[] parts = text.split(",", -1);
        if (parts.length != 3) {
            throw new IllegalArgumentException("a fingerprint has " + parts.length + " parts instead of 3");
        }
        return new Fingerprint(
                Long.parseLong(parts[0]), Long.parseUnsignedLong(parts[1], 16), Long.parseLong(parts[2]));
    }

    /** As in {@code 150,9e3779b97f4a7c15,1767225600000}. */
    @Override
    public String toString() {
        return end + "," + Long.toHexString(sum) + "," + newestTimestamp;
    }

    private static long mix(long bits) {
        long first = (bits ^ (bits >>> 30)) * 0xbf58476d1ce4e5b9L;
        long second = (first ^ (first >>> 27)) * 0x94d049bb133111ebL;
        return second ^ (second >>> 31);
    }
}
