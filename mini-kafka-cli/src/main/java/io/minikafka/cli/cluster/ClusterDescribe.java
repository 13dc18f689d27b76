package io.minikafka.cli.cluster;

import io.minikafka.cli.cluster.ClusterView.Replicated;
import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.LostQuorum;
import io.minikafka.cli.connection.ReadinessPage;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.TextTable;
import io.minikafka.common.api.DescribeCluster;
import io.minikafka.common.api.Racks;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/** {@code cluster describe}. */
@Command(name = "describe", description = "Shows the brokers, and which partitions lack a leader or replicas.")
public final class ClusterDescribe extends ClientCommand {
    private static final int MOST_NAMES = 10;

    @Override
    public Integer call() {
        try (Session session = new Session(common)) {
            ClusterView view = ClusterView.of(session);
            if (common.json()) {
                streams.out().json(view.cluster());
            } else {
                print(view);
            }
        } catch (CliException e) {
            throw new ReadinessPage(common).unavailable().orElse(e);
        }
        return ExitCode.OK;
    }

    private void print(ClusterView view) {
        DescribeCluster.Result cluster = view.cluster();
        streams.out()
                .line("cluster " + cluster.clusterId + ", "
                        + (cluster.controller == DescribeCluster.Result.NO_CONTROLLER
                                ? "no controller: topics and leaders cannot change"
                                : "controller: broker " + cluster.controller)
                        + ", voters: "
                        + cluster.voters.stream().map(String::valueOf).collect(Collectors.joining(", ")));
        LostQuorum.of(cluster).ifPresent(lost -> streams.out().line(lost.reason() + "; " + LostQuorum.REMEDY));
        if (cluster.missingVoters > 0) {
            streams.out()
                    .line(Amount.count(cluster.missingVoters, "more broker")
                            + " will vote; until then, the cluster may have to wait for a broker that fails");
        }
        brokers(view).printTo(streams.out());
        name(
                "without a leader",
                view.partitions().stream()
                        .filter(partition -> !partition.hasLeader())
                        .toList(),
                Replicated::shown);
        name(
                "with replicas that are behind",
                view.partitions().stream().filter(Replicated::isBehind).toList(),
                Replicated::shown);
        name(
                "being moved",
                view.partitions().stream().filter(Replicated::isMoving).toList(),
                partition -> partition.id() + " to " + partition.target());
    }

    /** The column of racks is only there if a broker has one. */
    private static TextTable brokers(ClusterView view) {
        boolean hasRacks = !Racks.of(view.cluster()).isEmpty();
        List<String> heads = new ArrayList<>(List.of(">BROKER", "ADDRESS", "STATE", ">LEADS", ">REPLICAS", ">BEHIND"));
        if (hasRacks) {
            heads.add("RACK");
        }
        TextTable table = new TextTable(heads.toArray(String[]::new));
        for (DescribeCluster.Broker broker : view.cluster().brokers) {
            List<Object> cells = new ArrayList<>(List.of(
                    broker.id,
                    broker.host + ":" + broker.port,
                    broker.state
                            + (broker.role.hasPartitions() ? "" : ", controller only")
                            + (broker.leaving ? ", leaves" : ""),
                    view.leaders(broker.id),
                    view.replicas(broker.id),
                    view.outOfSync(broker.id)));
            if (hasRacks) {
                cells.add(broker.rack);
            }
            table.row(cells.toArray());
        }
        return table;
    }

    private void name(String state, List<Replicated> partitions, Function<Replicated, String> text) {
        if (!partitions.isEmpty()) {
            String names = partitions.stream().limit(MOST_NAMES).map(text).collect(Collectors.joining(", "));
            streams.out()
                    .line(Amount.count(partitions.size(), "partition") + " " + state + ": " + names
                            + (partitions.size() > MOST_NAMES ? ", …" : ""));
        }
    }
}
