package io.minikafka.cli.cluster;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.common.api.PlanMoves;
import io.minikafka.common.api.Racks;
import io.minikafka.common.api.ReassignPartitions;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code cluster balance}. */
@Command(
        name = "balance",
        description = "Reassigns partitions until replicas and leaders are spread evenly over the brokers, for "
                + "example after a broker has joined. Keeps the replicas of each partition spread over the " + "racks.")
public final class ClusterBalance extends ClientCommand {
    @Mixin
    private Confirmation consent;

    @Override
    public Integer call() {
        try (Session session = new Session(common)) {
            boolean hasRacks = !Racks.of(ClusterView.require(session)).isEmpty();
            List<ReassignPartitions.Partition> moves =
                    session.call(new PlanMoves.Request(Optional.empty(), -1, List.of(), -1)).partitions;
            if (moves.isEmpty()) {
                streams.out()
                        .line("the brokers have equally many partitions already"
                                + (hasRacks ? ", as far as their racks allow" : ""));
                return ExitCode.OK;
            }
            if (consent.isDryRun()) {
                moves.forEach(move -> streams.out().line(move.partition + " would move to " + move.replicas));
                return ExitCode.OK;
            }
            consent.ask(streams, "Move " + moves.size() + " partitions?");
            // A partition may have gained a replica since the plan was made, and must not lose it again.
            ReassignPartitions.Request request =
                    new ReassignPartitions.Request(moves).withAllowReplicationFactorChange(false);
            return Outcomes.print(streams, common.json(), "moves", session.call(request));
        }
    }
}
