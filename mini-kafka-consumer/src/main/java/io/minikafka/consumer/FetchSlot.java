package io.minikafka.consumer;

import io.minikafka.common.TopicPartition;
import java.util.OptionalInt;

/** What the {@link Fetcher} does for one partition. On the event loop. */
final class FetchSlot {
    final TopicPartition partition;
    FetchTarget target; // null if nothing is to be fetched
    long turn; // rises with each new target of any partition
    int outstanding;
    int failures;
    boolean dropped; // there was no memory for the last answer
    boolean idle; // the last answer was empty
    OptionalInt replica = OptionalInt.empty(); // a follower in the rack of this consumer, to read from
    long replicaNanos; // when the leader named it

    FetchSlot(TopicPartition partition) {
        this.partition = partition;
    }
}
