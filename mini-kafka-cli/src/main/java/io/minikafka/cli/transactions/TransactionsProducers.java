package io.minikafka.cli.transactions;

import io.minikafka.cli.connection.PartitionName;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.connection.SessionCommand;
import io.minikafka.cli.terminal.TextTable;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DescribeProducers;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code transactions producers}. */
@Command(name = "producers", description = "Shows the producers that a partition knows, and their open transactions.")
public final class TransactionsProducers extends SessionCommand {
    @Parameters(
            paramLabel = "TOPIC-PARTITION",
            converter = PartitionName.class,
            description = "A partition, such as orders-0.")
    private TopicPartition partition;

    @Override
    protected void run(Session session) {
        List<DescribeProducers.Producer> producers = TransactionQuery.producers(session, partition);
        if (common.json()) {
            producers.forEach(streams.out()::json);
        } else if (producers.isEmpty()) {
            streams.out().line("no idempotent or transactional producer has written to " + partition + " lately");
        } else {
            printTable(producers);
        }
    }

    private void printTable(List<DescribeProducers.Producer> producers) {
        TextTable table = new TextTable(">PRODUCER ID", ">EPOCH", ">LAST SEQUENCE", "LAST RECORD", ">OPEN FROM OFFSET");
        producers.forEach(producer -> table.row(
                producer.producerId,
                producer.producerEpoch,
                producer.lastSequence < 0 ? "-" : producer.lastSequence,
                producer.lastTimestamp < 0 ? "-" : Instant.ofEpochMilli(producer.lastTimestamp),
                producer.currentTxnStartOffset < 0 ? "-" : producer.currentTxnStartOffset));
        table.printTo(streams.out());
    }
}
