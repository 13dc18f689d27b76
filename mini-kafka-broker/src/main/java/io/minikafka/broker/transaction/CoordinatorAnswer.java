package io.minikafka.broker.transaction;

import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.broker.transaction.OpenTransactionRules.Verdict;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/**
 * What the coordinator of one broker says about a transaction that is open in a partition for a long time.
 *
 * @param partitions of {@code __transaction_state} that it serves
 * @param known whether one of them knows the producer
 * @param marker see {@link TransactionEntry#markerFor}; empty if the producer is not known
 * @param leaderEpoch of the partition that knows the producer, or the latest one
 */
public record CoordinatorAnswer(
        Set<Integer> partitions, boolean known, Optional<TransactionMarker> marker, int leaderEpoch) {
    /**
     * What has to end an open transaction; empty if it is still under way.
     *
     * @param all answers for all partitions of {@code __transaction_state}
     */
    public static Optional<TransactionMarker> marker(List<CoordinatorAnswer> all, OpenTransactionCheck.Found open) {
        return all.stream()
                .filter(CoordinatorAnswer::known)
                .findFirst()
                .map(CoordinatorAnswer::marker)
                .orElseGet(() -> OpenTransactionRules.marker(
                        Verdict.ABORTED,
                        Optional.empty(),
                        open,
                        all.stream()
                                .mapToInt(CoordinatorAnswer::leaderEpoch)
                                .max()
                                .orElse(0)));
    }
}
