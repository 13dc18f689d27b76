package io.minikafka.cli.transactions;

import io.minikafka.cli.connection.PartitionName;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.connection.SessionCommand;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.AbortTransaction;
import io.minikafka.common.api.DescribeProducers;
import io.minikafka.common.api.DescribeTransactions;
import io.minikafka.common.rpc.JsonObject;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code transactions abort}. */
@Command(
        name = "abort",
        description = {
            "Aborts the open transaction of a transactional id. Its producer cannot continue, and must be started again.",
            "With --producer-id, writes the abort marker into one partition. The broker refuses that if "
                    + "the transaction belongs to a known transactional id."
        })
public final class TransactionsAbort extends SessionCommand {
    @Mixin
    private Confirmation consent;

    @Option(
            names = "--producer-id",
            paramLabel = "N",
            description = "Aborts the transaction of this producer in the partition that ID names.")
    private Long producerId;

    @Parameters(
            paramLabel = "ID",
            description = "A transactional id; with --producer-id a partition, such as orders-0.")
    private String target;

    @Override
    protected void run(Session session) {
        if (producerId == null) {
            abortOfId(session);
        } else {
            TopicPartition partition = new PartitionName().convert(target);
            String what = ofProducer(session, partition);
            abort(what, () -> session.get(session.admin().abortTransaction(partition, producerId)));
        }
    }

    private void abortOfId(Session session) {
        DescribeTransactions.Transaction transaction =
                TransactionQuery.describe(session, List.of(target)).get(0);
        if (transaction.startMs < 0) {
            throw nothingOpen(
                    "transactional id " + target + " has no open transaction, its state is " + transaction.state);
        }
        AbortTransaction.Request request = AbortTransaction.Request.of(target, transaction.startMs);
        String what = "the transaction of " + target + ", open for " + TransactionQuery.age(transaction.startMs)
                + " in " + transaction.partitions;
        abort(what, () -> session.retrying(() -> session.call(request)));
    }

    private String ofProducer(Session session, TopicPartition partition) {
        DescribeProducers.Producer producer = TransactionQuery.producers(session, partition).stream()
                .filter(known -> known.producerId == producerId && known.currentTxnStartOffset >= 0)
                .findFirst()
                .orElseThrow(() -> nothingOpen("producer " + producerId + " has no open transaction in " + partition));
        return "the transaction of producer " + producerId + " in " + partition + ", open from offset "
                + producer.currentTxnStartOffset + " on";
    }

    private static CliException nothingOpen(String what) {
        return CliException.failed(what, "mini-kafka transactions list --open-for 0s shows the open ones");
    }

    private void abort(String what, Runnable request) {
        if (!consent.isDryRun()) {
            consent.ask(streams, "Abort " + what + "?");
            request.run();
        }
        printResult(
                JsonObject.EMPTY
                        .with("target", target)
                        .with("aborted", !consent.isDryRun())
                        .with("dryRun", consent.isDryRun()),
                consent.isDryRun() ? "would abort " + what + "; nothing was changed" : "aborted " + what);
    }
}
