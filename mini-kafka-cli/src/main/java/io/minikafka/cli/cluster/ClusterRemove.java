package io.minikafka.cli.cluster;

import io.minikafka.cli.cluster.ClusterView.Replicated;
import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.CheckRemoval;
import io.minikafka.common.api.DescribeCluster;
import io.minikafka.common.api.ElectLeaders;
import io.minikafka.common.api.RemoveBroker;
import io.minikafka.common.text.Phrases;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code cluster remove}. */
@Command(
        name = "remove",
        description = {
            "Moves all replicas off a broker, and then removes it from the cluster. The broker may be down.",
            "Replicas that no other broker can take are dropped, and return when a broker joins. A removal that would"
                    + " leave no running majority, or too few running replicas, is refused.",
            "Waits until the broker is removed. After Ctrl-C, the removal continues in the cluster."
        })
public final class ClusterRemove extends ClientCommand {
    private static final int MOST_NAMES = 20;
    private static final int LOOK_MS = 500;

    @Mixin
    private Confirmation consent;

    @Option(
            names = "--lose-data",
            description =
                    "Removes a dead broker that has the only complete replica of partitions. Those records are lost.")
    private boolean loseData;

    @Parameters(paramLabel = "BROKER", description = "The id of the broker.")
    private int broker;

    @Override
    public Integer call() throws InterruptedException {
        try (Session session = new Session(common)) {
            ClusterView view = ClusterView.of(session);
            DescribeCluster.Broker leaving = ClusterView.requireBroker(view.cluster(), broker);
            boolean isDead = !ClusterView.isRunning(leaving);
            List<Replicated> lost = isDead ? view.onlyOn(broker) : List.of();
            if (!lost.isEmpty() && !loseData) {
                throw CliException.failed(
                        "broker " + broker + " is dead and has the only complete replica of " + names(lost),
                        "start it again, or give up these records with --lose-data");
            }
            CheckRemoval.Result plan = session.retrying(() -> session.call(new CheckRemoval.Request(broker, loseData)));
            plan.warnings.forEach(warning -> streams.err().println("warning: " + warning));
            if (consent.isDryRun()) {
                streams.out()
                        .line("would " + effect(plan) + (lost.isEmpty() ? "" : ", and lose " + names(lost))
                                + "; nothing was changed");
                return ExitCode.OK;
            }
            consent.ask(streams, "Remove broker " + broker + (lost.isEmpty() ? "?" : " and lose " + names(lost) + "?"));
            session.call(new RemoveBroker.Request(broker).withLoseData(loseData).withRequireOtherCopies(!loseData));
            streams.interrupts()
                    .explain(
                            "stopped waiting",
                            "the removal of broker " + broker + " continues, and the same command "
                                    + (lost.isEmpty()
                                            ? "waits for it"
                                            : "has to elect leaders for the lost partitions"));
            try (Session others = new Session(common.at(view.addressesWithout(broker)))) { // a removed broker ends
                await(others, lost.stream().map(Replicated::id).collect(Collectors.toSet()));
            }
            streams.out().line("broker " + broker + " does not belong to the cluster any more");
        }
        return ExitCode.OK;
    }

    private String effect(CheckRemoval.Result plan) {
        int dropped = plan.droppedReplicas;
        return "move " + Amount.count(plan.movedReplicas, "replica") + " away from broker " + broker
                + (dropped == 0 ? "" : " and drop " + Amount.count(dropped, "replica"));
    }

    private static String names(List<Replicated> partitions) {
        return Phrases.firstOf(partitions.stream().map(Replicated::id).toList(), MOST_NAMES);
    }

    /** @param lost partitions that begin empty on other brokers */
    private void await(Session session, Set<TopicPartition> lost) throws InterruptedException {
        long left = Long.MAX_VALUE;
        ClusterView view = ClusterView.of(session);
        while (view.broker(broker).isPresent()) {
            if (view.replicas(broker) < left) {
                left = view.replicas(broker);
                streams.err().println(Amount.count(left, "replica") + " left on broker " + broker + " ...");
            }
            List<TopicPartition> empty = view.partitions().stream()
                    .filter(partition -> lost.contains(partition.id()) && !partition.hasLeader())
                    .filter(partition -> partition.state().replicas.stream().anyMatch(replica -> replica != broker))
                    .map(Replicated::id)
                    .toList();
            if (!empty.isEmpty()) {
                session.call(new ElectLeaders.Request(empty)); // again with the next look if a replica is not ready yet
            }
            TimeUnit.MILLISECONDS.sleep(LOOK_MS);
            view = ClusterView.of(session);
        }
    }
}
