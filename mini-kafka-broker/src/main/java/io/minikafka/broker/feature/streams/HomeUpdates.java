package io.minikafka.broker.feature.streams;

import io.minikafka.broker.feature.streams.core.TaskHomes;
import io.minikafka.broker.group.members.ConsumerGroupMembers;
import io.minikafka.broker.group.members.Membership;
import io.minikafka.broker.group.model.Cause;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.concurrent.TimeUnit;

/**
 * Decides when an assignment becomes the group's {@link TaskHomes}. Instances stop and start one by one, and the others run their tasks
 * meanwhile. So an assignment to fewer members counts only if it lasts. On the coordinator's owner only.
 */
final class HomeUpdates {
    /** By default, Kafka Streams keeps the state of a task that has moved away for as long. */
    private static final long LASTING_NANOS = TimeUnit.MINUTES.toNanos(10);

    private int epoch = -1; // of the group, when it was last seen stable
    private long stableSinceNanos;
    private boolean isUpdated;

    /** Is called for each heartbeat that finds the group stable. */
    void whileStable(ConsumerGroupMembers reconciler, long nowNanos) {
        Membership group = reconciler.membership();
        if (group.epoch() != epoch) {
            epoch = group.epoch();
            stableSinceNanos = nowNanos;
            isUpdated = false;
        }
        TaskPolicy policy = (TaskPolicy) group.policy();
        boolean hasShrunk = group.members().size() < policy.homes().members();
        if (isUpdated || (hasShrunk && nowNanos - stableSinceNanos < LASTING_NANOS)) {
            return;
        }
        isUpdated = true;
        try {
            reconciler.use(policy.withHomesOf(group.members()), Cause.reconfigured(""));
        } catch (BrokerException e) {
            if (e.code() != ErrorCode.GROUP_MAX_SIZE_REACHED) { // a group without memory for new homes keeps running
                throw e;
            }
        }
    }
}
