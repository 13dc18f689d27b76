package io.minikafka.broker.feature.bucket.core;

import io.minikafka.broker.feature.bucket.store.Listing;
import java.util.function.ObjLongConsumer;

/** Lists the tail objects of some rounds, without those of the whole history. */
final class TailListing {
    private TailListing() {}

    /** Passes on the key and the size of each tail object of the rounds from {@code from} to {@code to}. */
    static void between(Bucket bucket, long from, long to, ObjLongConsumer<String> objects) {
        // The numbers in these keys are not padded, so only those with the same count of digits are in order.
        long firstLonger = Long.parseLong("9".repeat(Long.toString(from).length())) + 1;
        if (to / 10 >= from) {
            bucket.listSizes(ObjectKeys.TAILS, ofRounds(from, to, objects));
        } else if (to >= firstLonger) {
            between(bucket, from, firstLonger - 1, objects);
            between(bucket, firstLonger, to, objects);
        } else {
            String end = ObjectKeys.TAILS + to + "."; // the character after the hyphen
            ObjLongConsumer<String> wanted = ofRounds(from, to, objects);
            bucket.listWhile(ObjectKeys.TAILS, ObjectKeys.TAILS + from, page -> {
                page.objects().forEach(object -> wanted.accept(object.key(), object.bytes()));
                return page.objects().stream().map(Listing.Entry::key).allMatch(key -> key.compareTo(end) < 0);
            });
        }
    }

    /** Passes on only the objects that these rounds have written. */
    static ObjLongConsumer<String> ofRounds(long from, long to, ObjLongConsumer<String> objects) {
        return (key, bytes) -> {
            long round = ObjectKeys.roundOfData(key).orElse(-1);
            if (from <= round && round <= to) {
                objects.accept(key, bytes);
            }
        };
    }
}
