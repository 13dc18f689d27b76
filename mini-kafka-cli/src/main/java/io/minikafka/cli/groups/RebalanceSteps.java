package io.minikafka.cli.groups;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DescribeGroups;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The broker reports a rebalance in steps: old owners give partitions up, and new ones take them. */
final class RebalanceSteps {
    private RebalanceSteps() {}

    /** Returns each rebalance once, with the time of its last step and the last move of each partition. */
    static List<DescribeGroups.Rebalance> merged(List<DescribeGroups.Rebalance> steps) {
        List<DescribeGroups.Rebalance> whole = new ArrayList<>();
        Map<TopicPartition, DescribeGroups.Move> moves = new TreeMap<>();
        for (int i = 0; i < steps.size(); i++) {
            DescribeGroups.Rebalance step = steps.get(i);
            step.partitions.forEach(move -> moves.put(move.partition, move));
            if (i + 1 == steps.size()
                    || (steps.get(i + 1).epoch != step.epoch && !continues(steps.get(i + 1), moves))
                    || !steps.get(i + 1).detail.equals(step.detail)) {
                whole.add(new DescribeGroups.Rebalance(
                        step.timeMs, step.epoch, step.cause, step.memberId, step.detail, List.copyOf(moves.values())));
                moves.clear();
            }
        }
        return whole;
    }

    /** A step may have an epoch of its own, but no rebalance moves a partition that has reached its new owner. */
    private static boolean continues(DescribeGroups.Rebalance next, Map<TopicPartition, DescribeGroups.Move> moves) {
        return !next.partitions.isEmpty()
                && next.partitions.stream()
                        .map(move -> moves.get(move.partition))
                        .allMatch(earlier -> earlier == null || earlier.to.isEmpty());
    }
}
