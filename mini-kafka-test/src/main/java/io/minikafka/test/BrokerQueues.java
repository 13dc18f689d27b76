package io.minikafka.test;

import io.minikafka.broker.feature.queue.group.ShareGroups;
import io.minikafka.broker.group.GroupLag;
import io.minikafka.broker.group.LeaderLag;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.start.BrokerState;
import io.minikafka.common.api.DescribeQueues;
import java.time.InstantSource;
import java.util.List;
import java.util.OptionalLong;

/** What the kit does with the share groups of a running broker. Each call waits for its result. Threads: any. */
record BrokerQueues(BrokerState state, InstantSource clock) {
    /** With the counts of this moment, and without the age of records. A group that does not exist has no partitions. */
    DescribeQueues.Group describe(String group) {
        state.queues().ifUsed().ifPresent(queues -> Answers.await(queues.report(group)));
        GroupLag lag = new GroupLag(
                state.groups(),
                (partition, offset) -> OptionalLong.empty(),
                clock::millis,
                Runnable::run,
                LeaderLag.NONE);
        return Answers.await(new ShareGroups(state.groups()).describe(Access.BROKER, List.of(group), lag))
                .groups
                .get(0);
    }

    void expireLocks(String group) {
        state.queues().ifUsed().ifPresent(queues -> Answers.await(queues.expireLocks(group)));
    }
}
