package io.minikafka.broker.feature.bucket.core;

import java.util.Arrays;
import java.util.Optional;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.stream.LongStream;

/** The keys and sizes of objects, as a listing has found them. It keeps a hash of each key, and needs 12 bytes for an object. Immutable. */
public final class Inventory {
    private final Bucket bucket;
    private final long[] hashes; // sorted
    private final int[] sizes;

    private Inventory(Bucket bucket, long[] hashes, int[] sizes) {
        this.bucket = bucket;
        this.hashes = hashes;
        this.sizes = sizes;
    }

    /**
     * Lists the remote segments, and the tail objects of the chain that ends with {@code last}.
     *
     * @param segments gets the key of each remote segment, and may delete it
     */
    static Inventory of(Bucket bucket, PointHead last, Consumer<String> segments) {
        return listed(bucket, objects -> {
            bucket.listSizes(ObjectKeys.SEGMENTS, (key, bytes) -> {
                objects.accept(key, bytes);
                segments.accept(key);
            });
            TailListing.between(bucket, last.full(), last.number(), objects);
        });
    }

    /** A chain that has lost its full restore point needs earlier tail objects too. */
    static Inventory of(Bucket bucket, Chain chain) {
        return listed(bucket, objects -> {
            bucket.listSizes(ObjectKeys.SEGMENTS, objects);
            TailListing.between(
                    bucket, chain.numbers().get(0), chain.catalog().head().number(), objects);
        });
    }

    /** Lists the remote segments of one partition. */
    static Inventory of(Bucket bucket, PartitionId partition) {
        return listed(bucket, objects -> bucket.listSizes(ObjectKeys.SEGMENTS + partition + "/", objects));
    }

    private static Inventory listed(Bucket bucket, Consumer<ObjLongConsumer<String>> listing) {
        LongStream.Builder listed = LongStream.builder();
        listing.accept((key, bytes) -> listed.add(hash(key)).add(bytes));
        long[] pairs = listed.build().toArray();
        long[] hashes = new long[pairs.length / 2];
        Arrays.setAll(hashes, i -> pairs[2 * i]);
        Arrays.sort(hashes);
        int[] sizes = new int[hashes.length];
        for (int i = 0; i < pairs.length; i += 2) {
            sizes[Arrays.binarySearch(hashes, pairs[i])] = (int) Math.min(Integer.MAX_VALUE, pairs[i + 1]);
        }
        return new Inventory(bucket, hashes, sizes);
    }

    /** Describes an object that is missing or has another size. */
    public Optional<String> damageOf(StoredObject object) {
        int index = Arrays.binarySearch(hashes, hash(object.key()));
        if (index < 0) {
            return Optional.of(bucket.name(object.key()) + " is missing");
        }
        return sizes[index] < 0 || sizes[index] == object.bytes()
                ? Optional.empty()
                : Optional.of(bucket.name(object.key()) + " is damaged: it has " + sizes[index] + " bytes instead of "
                        + object.bytes());
    }

    /** FNV-1a. */
    static long hash(String key) {
        long hash = 0xCBF29CE484222325L;
        for (int i = 0; i < key.length(); i++) {
            hash = (hash ^ key.charAt(i)) * 0x100000001B3L;
        }
        return hash;
    }
}
