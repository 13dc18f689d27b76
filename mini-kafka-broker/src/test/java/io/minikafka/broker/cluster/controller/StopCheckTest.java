package io.minikafka.broker.cluster.controller;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.api.CheckStop;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class StopCheckTest {
    private static List<String> problems(
            OperatedCluster cluster, int id, boolean ignoreUnavoidable, Integer... lagging) {
        return StopCheck.problems(
                cluster.image,
                Set.of(1, 2, 3),
                Set.of(lagging),
                cluster.controller.damage(),
                new CheckStop.Request(id, ignoreUnavoidable));
    }

    @Test
    void aVoterIsNeededWhileAnotherIsDown() {
        OperatedCluster cluster = new OperatedCluster(5, 2, 4, 5);
        assertThat(problems(cluster, 1, false)).isEmpty();

        cluster.kill(3);

        assertThat(problems(cluster, 1, true)).singleElement().asString().contains("only [2] of the voters [1, 2, 3]");
        assertThat(problems(cluster, 3, false)).isEmpty();
        assertThat(problems(cluster, 4, false)).isEmpty();
    }

    @Test
    void aVoterIsNeededWhileAnotherRunsButDoesNotFollowTheLog() {
        OperatedCluster cluster = new OperatedCluster(5, 2, 4, 5);

        assertThat(problems(cluster, 1, true, 3)).singleElement().asString().contains("the voters [3] do not follow");
        assertThat(problems(cluster, 3, false, 3)).isEmpty();
        assertThat(problems(cluster, 4, false, 3)).isEmpty();
    }

    @Test
    void aReplicaIsNeededUntilTheOthersHaveCaughtUp() {
        OperatedCluster cluster = new OperatedCluster(5, 3, 1, 4, 5);
        cluster.kill(5);
        cluster.start(5);
        assertThat(problems(cluster, 1, true)).singleElement().asString().startsWith("orders-0, orders-1 would refuse");
        assertThat(problems(cluster, 2, false)).isEmpty();

        cluster.catchUp();

        assertThat(problems(cluster, 1, false)).isEmpty();
    }

    @Test
    void theLastIntactReplicaIsNeeded() {
        OperatedCluster cluster = new OperatedCluster(3, 3, 1, 2, 3);
        cluster.damage(2);
        assertThat(problems(cluster, 1, false)).isEmpty();

        cluster.damage(3);

        assertThat(problems(cluster, 1, true)).singleElement().asString().startsWith("orders-0 would refuse reads");
        assertThat(problems(cluster, 2, false)).isEmpty();
    }

    @Test
    void theOutageOfAnOnlyReplicaCanBeIgnored() {
        OperatedCluster cluster = new OperatedCluster(3, 1, 1);

        assertThat(problems(cluster, 1, false)).singleElement().asString().startsWith("unavoidable: orders-0");
        assertThat(problems(cluster, 1, true)).isEmpty();
    }
}
