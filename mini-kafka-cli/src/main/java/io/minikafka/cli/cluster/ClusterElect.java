package io.minikafka.cli.cluster;

import io.minikafka.cli.cluster.ClusterView.Replicated;
import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.PartitionName;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ElectLeaders;
import java.util.List;
import java.util.concurrent.Callable;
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
public final class ClusterElect implements Callable<Integer> {
    private final Streams streams;

    @Mixin
    private CommonOptions common;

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

    public ClusterElect(Streams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() {
        try (Session session = new Session(common)) {
            List<TopicPartition> chosen = partitions.isEmpty() ? withoutLeader(session) : partitions;
            if (consent.isDryRun()) {
                streams.out().line("would elect leaders for " + chosen + "; nothing was changed");
                return ExitCode.OK;
            }
            consent.ask(streams, "Elect leaders for " + chosen + ", though records may be lost?");
            return Outcomes.print(
                    streams, common.json(), "has a leader again", session.call(new ElectLeaders.Request(chosen)));
        }
    }

    private static List<TopicPartition> withoutLeader(Session session) {
        List<TopicPartition> found = ClusterView.of(session).partitions().stream()
                .filter(partition -> !partition.hasLeader())
                .map(Replicated::id)
                .toList();
        if (found.isEmpty()) {
            throw new CliException(ExitCode.FAILED, "all partitions have a leader", "");
        }
        return found;
    }
}
