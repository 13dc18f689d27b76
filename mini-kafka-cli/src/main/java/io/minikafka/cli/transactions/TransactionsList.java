package io.minikafka.cli.transactions;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.TextTable;
import io.minikafka.common.api.ListTransactions;
import io.minikafka.common.config.DurationText;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code transactions list}. */
@Command(name = "list", description = "Lists transactional ids with the states of their latest transactions.")
public final class TransactionsList extends ClientCommand {
    @Option(
            names = "--open-for",
            paramLabel = "TIME",
            description = "Only transactions that have been open for longer than this, for example 10s.")
    private String openFor;

    @Option(names = "--names", description = "Prints only the transactional ids.")
    private boolean namesOnly;

    @Override
    public Integer call() {
        long openForMs = openForMs();
        try (Session session = new Session(common)) {
            List<ListTransactions.Transaction> transactions =
                    session.call(new ListTransactions.Request(openForMs)).transactions;
            if (namesOnly) {
                transactions.forEach(one -> streams.say(one.transactionalId));
            } else if (common.json()) {
                transactions.forEach(streams.out()::json);
            } else if (transactions.isEmpty()) {
                streams.out()
                        .line(
                                openFor == null
                                        ? session.none(
                                                "transactions", "the first producer with a transactional.id begins one")
                                        : "no transaction has been open for longer than " + openFor);
            } else {
                printTable(transactions);
            }
        }
        return ExitCode.OK;
    }

    private long openForMs() {
        return openFor == null
                ? -1
                : DurationText.parse(openFor)
                        .orElseThrow(() -> CliException.usage(
                                "--open-for is '" + openFor + "'", "allowed: times such as " + DurationText.EXAMPLES))
                        .toMillis();
    }

    private void printTable(List<ListTransactions.Transaction> transactions) {
        TextTable table = new TextTable("TRANSACTIONAL ID", "STATE", ">OPEN FOR", ">PRODUCER ID");
        transactions.forEach(
                one -> table.row(one.transactionalId, one.state, TransactionQuery.age(one.startMs), one.producerId));
        table.printTo(streams.out());
    }
}
