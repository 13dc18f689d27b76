package io.minikafka.cli.cluster;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.PartitionName;
import io.minikafka.cli.connection.Session;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ReassignPartitions;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code cluster move}. */
@Command(
        name = "move",
        description = {
            "Reassigns partitions to other brokers, while clients continue to use them.",
            "The old replicas are deleted when the new ones have caught up. cluster describe shows the progress."
        })
public final class ClusterMove extends ClientCommand {
    @Option(
            names = "--to",
            required = true,
            split = ",",
            paramLabel = "BROKER",
            description =
                    "All brokers that should have a replica afterwards, such as 1,3. The first one is the preferred leader.")
    private List<Integer> target;

    @Parameters(
            arity = "1..*",
            paramLabel = "PARTITION",
            converter = PartitionName.class,
            description = "Partitions, such as orders-0.")
    private List<TopicPartition> partitions;

    @Override
    public Integer call() {
        try (Session session = new Session(common)) {
            List<ReassignPartitions.Partition> moves = partitions.stream()
                    .map(partition -> new ReassignPartitions.Partition(partition, target))
                    .toList();
            return Outcomes.print(
                    streams, common.json(), "moves to " + target, session.call(new ReassignPartitions.Request(moves)));
        }
    }
}
