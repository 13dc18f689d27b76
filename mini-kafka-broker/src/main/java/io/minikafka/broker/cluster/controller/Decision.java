package io.minikafka.broker.cluster.controller;

import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataChange;
import io.minikafka.broker.metadata.MetadataChange.PutBroker;
import io.minikafka.broker.metadata.MetadataEntry;
import io.minikafka.common.error.BrokerException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What the controller has decided.
 *
 * @param changes may be empty. See {@link #entries} for their order
 * @param answers to each request, in order. They are sent once the changes are applied.
 * @param wakeUpMs when to decide again, even if nobody asks
 */
public record Decision(List<MetadataChange> changes, List<Answer> answers, long wakeUpMs) {
    /** The metadata log refuses entries of more than 4 MiB. */
    static final int MAX_PARTITIONS_IN_ENTRY = 2_000;

    /**
     * The answer to one request.
     *
     * @param nextProducerId after this request, which may have reserved those right before it
     */
    public record Answer(Optional<BrokerException> refusal, long nextProducerId) {}

    /**
     * The changes as entries of the metadata log. If the controller ends between two of them, the metadata are sound: a broker is
     * there before it gets replicas, and active before it leads or joins an ISR. It has left the ISRs before it is registered
     * anew, or fenced.
     *
     * @param base the version of the image on which the controller has decided
     */
    public List<MetadataEntry> entries(long base) {
        return entries(base, MAX_PARTITIONS_IN_ENTRY);
    }

    /** The same with other limits, for simulations. */
    public List<MetadataEntry> entries(long base, int maxPartitions) {
        List<List<MetadataChange>> parts = new ArrayList<>();
        int partitions = maxPartitions;
        for (MetadataChange change : changes) {
            int more = change.weight();
            if (partitions + more > maxPartitions) {
                parts.add(new ArrayList<>());
                partitions = 0;
            }
            parts.get(parts.size() - 1).add(change);
            partitions += more;
        }
        long last = base + parts.size();
        List<MetadataEntry> entries = new ArrayList<>();
        for (List<MetadataChange> part : parts) {
            part.replaceAll(change -> registeredIn(last, base, change));
            entries.add(new MetadataEntry(base + entries.size(), part));
        }
        return entries;
    }

    /** The epoch of a broker is the version in which it is registered. */
    private static MetadataChange registeredIn(long version, long base, MetadataChange change) {
        if (change instanceof PutBroker put) {
            BrokerImage broker = put.broker();
            return new PutBroker(broker.epoch() > base ? broker.withEpoch(version) : broker);
        }
        return change;
    }
}
