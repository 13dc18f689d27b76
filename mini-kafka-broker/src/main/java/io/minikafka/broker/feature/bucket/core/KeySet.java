package io.minikafka.broker.feature.bucket.core;

import java.util.Arrays;
import java.util.List;
import java.util.stream.LongStream;

/** The keys of objects that must stay, as hashes. A million take 8 MB, and a collision only keeps an object. Immutable. */
final class KeySet {
    private final long[] hashes; // sorted

    /** Collects the keys of one set. */
    static final class Builder {
        private final LongStream.Builder hashes = LongStream.builder();

        void add(String key) {
            hashes.add(Inventory.hash(key));
        }

        KeySet build() {
            return new KeySet(hashes.build());
        }
    }

    private KeySet(LongStream hashes) {
        this.hashes = hashes.toArray();
        Arrays.sort(this.hashes);
    }

    static KeySet union(List<KeySet> sets) {
        return new KeySet(sets.stream().flatMapToLong(set -> Arrays.stream(set.hashes)));
    }

    boolean contains(String key) {
        return Arrays.binarySearch(hashes, Inventory.hash(key)) >= 0;
    }

    KeySet without(KeySet other) {
        return new KeySet(Arrays.stream(hashes).filter(hash -> Arrays.binarySearch(other.hashes, hash) < 0));
    }
}
