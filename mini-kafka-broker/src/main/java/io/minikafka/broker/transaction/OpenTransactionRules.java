package io.minikafka.broker.transaction;

import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.broker.log.segment.OpenTransaction;
import java.util.Optional;

/** What has to happen with a transaction that is open in a partition for a long time. Changes nothing. */
final class OpenTransactionRules {
    enum Verdict {
        /** The coordinator ends it, now or later. */
        KNOWN,
        /** The coordinator does not know that this partition takes part: the whole transaction has to be aborted. */
        NOT_JOINED,
        /** Its marker was lost. */
        COMMITTED,
        /** It was aborted, or nobody knows it. */
        ABORTED
    }

    private OpenTransactionRules() {}

    static Verdict verdict(TransactionMetadata now, OpenTransactionCheck.Found open) {
        ProducerIdAndEpoch producer = producer(open.transaction());
        if (now.state().isPrepared()) {
            return Verdict.KNOWN;
        }
        if (now.state() == TransactionState.ONGOING
                && producer.equals(now.epochs().current())) {
            return now.partitions().contains(open.partition()) || isOlder(open.transaction(), now)
                    ? Verdict.KNOWN
                    : Verdict.NOT_JOINED;
        }
        boolean isLast =
                now.state().isComplete() && producer.equals(now.epochs().last());
        return isLast && now.state().isCommit() ? Verdict.COMMITTED : Verdict.ABORTED;
    }

    /**
     * Whether the producer has begun another transaction in the same epoch since then. This one has ended meanwhile, or the next
     * check finds it again.
     */
    private static boolean isOlder(OpenTransaction open, TransactionMetadata now) {
        return now.version() == TransactionVersion.V1
                && open.sinceMs() < now.times().startMs();
    }

    /**
     * The marker that ends the transaction in its partition; empty if the coordinator does that. It has the next epoch, unless
     * the producer uses the same one for all its transactions.
     */
    static Optional<TransactionMarker> marker(
            Verdict verdict, Optional<TransactionMetadata> now, OpenTransactionCheck.Found open, int coordinatorEpoch) {
        if (verdict == Verdict.KNOWN || verdict == Verdict.NOT_JOINED) {
            return Optional.empty();
        }
        ProducerIdAndEpoch producer = producer(open.transaction());
        boolean epochGoesOn = now.filter(known -> known.version() == TransactionVersion.V1
                        && known.epochs().current().equals(producer))
                .isPresent();
        return Optional.of(new TransactionMarker(
                producer.producerId(),
                epochGoesOn ? producer.producerEpoch() : producer.next().producerEpoch(),
                verdict == Verdict.COMMITTED,
                coordinatorEpoch,
                (epochGoesOn ? TransactionVersion.V1 : TransactionVersion.V2).number()));
    }

    static ProducerIdAndEpoch producer(OpenTransaction open) {
        return new ProducerIdAndEpoch(open.producerId(), open.producerEpoch());
    }
}
