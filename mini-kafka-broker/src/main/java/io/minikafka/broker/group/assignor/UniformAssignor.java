package io.minikafka.broker.group.assignor;

import io.minikafka.common.TopicPartition;
import java.util.Map;
import java.util.SortedSet;

/**
 * Balanced and sticky. Members keep their partitions, and free partitions go to the subscriber with the fewest. Then single
 * partitions move from members with more to members with fewer, as long as that makes the numbers more even.
 *
 * <p>If all members subscribe to the same topics, the numbers differ by one at most, and no partition moves without need. If
 * not, a partition may have to move through a third member that subscribes to both topics.
 */
final class UniformAssignor implements Assignor {
    @Override
    public String name() {
        return "uniform";
    }

    @Override
    public Map<String, SortedSet<TopicPartition>> assign(Input input) {
        UniformPlan plan = new UniformPlan(input);
        plan.keepClaimed();
        plan.assignFree();
        plan.balance();
        return plan.result();
    }
}
