package io.minikafka.cli.transactions;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.connection.SessionCommand;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.SafeText;
import io.minikafka.cli.terminal.TextTable;
import io.minikafka.common.api.DescribeTransactions;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code transactions describe}. */
@Command(name = "describe", description = "Shows the latest transactions of transactional ids, and their partitions.")
public final class TransactionsDescribe extends SessionCommand {
    @Parameters(arity = "1..*", paramLabel = "ID", description = "Transactional ids.")
    private List<String> transactionalIds;

    @Override
    protected void run(Session session) {
        TransactionQuery.describe(session, transactionalIds).forEach(common.json() ? streams.out()::json : this::print);
    }

    private void print(DescribeTransactions.Transaction transaction) {
        String open = transaction.startMs < 0 ? "" : ", open for " + TransactionQuery.age(transaction.startMs);
        streams.out()
                .line(SafeText.of(transaction.producer.transactionalId) + ": " + transaction.state + open + ", timeout "
                        + Amount.time(transaction.transactionTimeoutMs) + ", producer "
                        + transaction.producer.producerId + " epoch " + transaction.producer.producerEpoch);
        if (!transaction.partitions.isEmpty()) {
            TextTable table = new TextTable("TOPIC", ">PARTITION");
            transaction.partitions.forEach(partition -> table.row(partition.topic(), partition.partition()));
            table.printTo(streams.out());
        }
    }
}
