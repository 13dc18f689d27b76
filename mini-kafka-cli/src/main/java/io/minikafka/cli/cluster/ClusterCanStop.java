package io.minikafka.cli.cluster;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.common.api.CheckStop;
import io.minikafka.common.api.DescribeCluster;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code cluster can-stop}. */
@Command(
        name = "can-stop",
        description = {
            "Checks whether a broker can be stopped now: the cluster must keep its controller, and the broker's"
                    + " partitions must still accept acks=all.",
            "Exits with status 0 if it can. Otherwise it prints the reasons, and exits with status 1."
        })
public final class ClusterCanStop extends ClientCommand {
    @Option(
            names = "--ignore-unavoidable",
            description = "Ignores the outages that the stop would also cause in a healthy cluster, such as that of a"
                    + " partition with one replica.")
    private boolean ignoreUnavoidable;

    @Parameters(paramLabel = "BROKER", description = "The id of the broker.")
    private int broker;

    @Override
    public Integer call() {
        try (Session session = new Session(common)) {
            DescribeCluster.Result cluster = ClusterView.require(session);
            ClusterView.requireBroker(cluster, broker);
            CheckStop.Result result =
                    session.retrying(() -> session.call(new CheckStop.Request(broker, ignoreUnavoidable)));
            boolean canStop = result.problems.isEmpty();
            if (common.json()) {
                streams.out().json(result);
            } else {
                streams.out().line("broker " + broker + (canStop ? " can be stopped now" : " cannot be stopped now:"));
                result.problems.forEach(problem -> streams.out().line("  " + problem));
            }
            return canStop ? ExitCode.OK : ExitCode.FAILED;
        }
    }
}
