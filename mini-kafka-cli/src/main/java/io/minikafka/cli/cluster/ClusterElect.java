package io.minikafka.cli.cluster;

import io.minikafka.cli.cluster.ClusterView.Replicated;
import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.PartitionName;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ElectLeaders;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code cluster elect}. */
@Command(
        name = "elect",
        description = {
            "Runs an unclean leader election for partitions that have lost all their complete replicas.",
            "The most complete remaining replica becomes the leader, so acknowledged records may be lost."
        })
public final class ClusterElect extends ClientCommand {
    @Mixin
    private Confirmation consent;

    @Option(names = "--unclean", required = true, description = "Required: says that you accept the loss of records.")
    @SuppressWarnings("UnusedVariable") // picocli demands it
    private boolean unclean;

    @Parameters(
            arity = "0..*",
            paramLabel = "PARTITION",
            converter = PartitionName.class,
            description = "Partitions, such as orders-0. Default: all partitions without a leader.")
    private List<TopicPartition> partitions = List.of();

    @Override
    public Integer call() {
        try (Session session = new Session(common)) {
            List<TopicPartition> chosen = partitions.isEmpty() ? withoutLeader(session) : partitions;
            if (consent.isDryRun()) {
                return dryRun(ClusterView.of(session), chosen);
            }
            consent.ask(streams, "Elect leaders for " + chosen + ", though records may be lost?");
            return Outcomes.print(
                    streams, common.json(), "has a leader again", session.call(new ElectLeaders.Request(chosen)));
        }
    }

    private int dryRun(ClusterView view, List<TopicPartition> chosen) {
        Map<TopicPartition, Replicated> known =
                view.partitions().stream().collect(Collectors.toMap(Replicated::id, partition -> partition));
        List<TopicPartition> electable = new ArrayList<>();
        for (TopicPartition id : chosen) {
            Optional<String> obstacle =
                    known.containsKey(id) ? obstacle(view, known.get(id)) : Optional.of("it does not exist");
            obstacle.ifPresentOrElse(
                    reason -> streams.out().line(id + " would stay as it is: " + reason), () -> electable.add(id));
        }
        streams.out().line("would elect leaders for " + electable + "; nothing was changed");
        return electable.size() == chosen.size() ? ExitCode.OK : ExitCode.FAILED;
    }

    private static Optional<String> obstacle(ClusterView view, Replicated partition) {
        if (partition.hasLeader()) {
            return Optional.of("it has leader " + partition.state().leader);
        }
        boolean anyRuns = partition.state().replicas.stream()
                .flatMap(replica -> view.broker(replica).stream())
                .anyMatch(ClusterView::isRunning);
        return anyRuns ? Optional.empty() : Optional.of("none of its replicas runs");
    }

    private static List<TopicPartition> withoutLeader(Session session) {
        List<TopicPartition> found = ClusterView.of(session).partitions().stream()
                .filter(partition -> !partition.hasLeader())
                .map(Replicated::id)
                .toList();
        if (found.isEmpty()) {
            throw CliException.failed("all partitions have a leader", "");
        }
        return found;
    }
}
