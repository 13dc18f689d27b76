package io.minikafka.broker.log.producer;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.RecordBatch;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The latest producers for which a log had no room. An unknown producer may begin with any sequence. So if room came between two
 * of its requests in flight, the later batch would overtake the refused one.
 *
 * <p>Threads: those of {@link ProducerStates}.
 */
final class RefusedProducers {
    private static final int MAX_PRODUCERS = 32;

    private record First(short epoch, int sequence, long refusedMs) {}

    private final TopicPartition partition;
    private final Map<Long, First> firsts = new LinkedHashMap<>(); // by producer id
    private long incompleteUntilMs =
            Long.MIN_VALUE; // until then, a producer that is not in the table may have been refused

    RefusedProducers(TopicPartition partition) {
        this.partition = partition;
    }

    /** Returns the error for the first batch of a producer, who will send it again. */
    BrokerException refuse(RecordBatch batch, int known, long nowMs) {
        firsts.put(batch.producerId(), new First(batch.producerEpoch(), batch.baseSequence(), nowMs));
        if (firsts.size() > MAX_PRODUCERS) {
            First removed = firsts.remove(firsts.keySet().iterator().next());
            incompleteUntilMs = removed.refusedMs + ProducerStates.RETRY_MS;
        }
        return refusal(
                batch,
                "the " + known + " producers that it remembers may all still retry, and the broker has no room for"
                        + " more; let producers live longer, or give the broker more heap");
    }

    /** Refuses a batch that comes behind a refused one. */
    void requireInOrder(RecordBatch batch, long nowMs) {
        First first = firsts.get(batch.producerId());
        if (first == null && batch.baseSequence() != 0 && nowMs < incompleteUntilMs) {
            throw refusal(
                    batch, "there was no room for many producers, and an earlier batch of it may be among theirs");
        }
        if (first != null
                && first.epoch == batch.producerEpoch()
                && first.sequence != batch.baseSequence()
                && nowMs - first.refusedMs < ProducerStates.RETRY_MS) {
            throw refusal(
                    batch,
                    "there was no room for its batch with sequence " + first.sequence + ", which has to come first");
        }
        firsts.remove(batch.producerId());
    }

    private BrokerException refusal(RecordBatch batch, String reason) {
        return BrokerException.ofElement(
                ErrorCode.LEADER_NOT_AVAILABLE,
                partition + " cannot take producer " + batch.producerId() + " now: " + reason);
    }
}
