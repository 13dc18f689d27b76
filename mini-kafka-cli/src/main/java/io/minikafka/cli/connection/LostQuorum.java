package io.minikafka.cli.connection;

import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.common.api.DescribeCluster;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * A cluster that has too few brokers left to elect a controller. Its topics and leaders cannot change until others start.
 *
 * @param asked the id of the broker that says so
 * @param unreachable the brokers that do not answer it
 */
public record LostQuorum(int asked, List<DescribeCluster.Broker> unreachable) {
    /** What to do about it. */
    public static final String REMEDY = "start them again, or see docs/operate/cluster.md if they are lost for good";

    /** Empty if the cluster has a controller, or will soon elect one. */
    public static Optional<LostQuorum> of(DescribeCluster.Result cluster) {
        List<DescribeCluster.Broker> unreachable = cluster.brokers.stream()
                .filter(broker -> broker.state.equals(DescribeCluster.Broker.UNREACHABLE))
                .toList();
        long votersLost = unreachable.stream()
                .filter(broker -> cluster.voters.contains(broker.id))
                .count();
        return cluster.controller == DescribeCluster.Result.NO_CONTROLLER
                        && votersLost > 0
                        && votersLost * 2 >= cluster.voters.size()
                ? Optional.of(new LostQuorum(cluster.self.id, unreachable))
                : Optional.empty();
    }

    /** Such as {@code broker 2 (127.0.0.1:9093) and broker 3 (127.0.0.1:9094) do not answer broker 1, and …}. */
    public String reason() {
        return unreachable.stream()
                        .map(broker -> "broker " + broker.id + " (" + broker.host + ":" + broker.port + ")")
                        .collect(Collectors.joining(" and "))
                + (unreachable.size() == 1 ? " does" : " do")
                + " not answer broker " + asked + ", and the others are too few to elect a controller";
    }

    CliException failure() {
        return new CliException(
                ExitCode.UNREACHABLE,
                reason() + ", so the cluster cannot do this now",
                REMEDY + "; mini-kafka topics describe shows what can be read until then");
    }
}
