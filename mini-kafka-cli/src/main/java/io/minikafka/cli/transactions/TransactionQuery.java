package io.minikafka.cli.transactions;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.Failures;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DescribeProducers;
import io.minikafka.common.api.DescribeTransactions;
import io.minikafka.common.api.ListTransactions;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;

/** What the commands about transactions share. */
final class TransactionQuery {
    private TransactionQuery() {}

    /** Fails if one of them does not exist, and suggests the most similar id. */
    static List<DescribeTransactions.Transaction> describe(Session session, List<String> transactionalIds) {
        List<DescribeTransactions.Transaction> found =
                session.call(new DescribeTransactions.Request(transactionalIds)).transactions;
        for (DescribeTransactions.Transaction transaction : found) {
            if (transaction.error.isPresent()) {
                BrokerException error = transaction.error.get().exception();
                throw error.code() == ErrorCode.TRANSACTIONAL_ID_NOT_FOUND
                        ? unknown(session, transaction.producer.transactionalId)
                        : Failures.of(error);
            }
        }
        return found;
    }

    private static CliException unknown(Session session, String transactionalId) {
        List<String> ids = session.call(new ListTransactions.Request(-1)).transactions.stream()
                .map(one -> one.transactionalId)
                .toList();
        return CliException.noSuch(
                "transactional id", transactionalId, ids, "mini-kafka transactions list shows all of them");
    }

    /** The producers that a partition remembers. */
    static List<DescribeProducers.Producer> producers(Session session, TopicPartition partition) {
        DescribeProducers.Partition found = session.call(new DescribeProducers.Request(List.of(partition)))
                .partitions
                .get(0);
        session.requireNone(found.error);
        return found.producers;
    }

    /** How long a transaction has been open, by the clock of this machine. */
    static String age(long startMs) {
        return startMs < 0 ? "-" : Amount.time(Math.max(0, System.currentTimeMillis() - startMs));
    }
}
