package io.minikafka.broker.group;

import io.minikafka.common.Redrive;
import io.minikafka.common.RedrivePosition;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;

/** Protects the lists of settled dead letters in the commits of a group whose id ends with {@link Redrive#SUFFIX}. Pure. */
final class RedriveCommits {
    private RedriveCommits() {}

    /**
     * Refuses the transaction of a redrive that does not know the list, because it would copy the listed dead letters.
     *
     * @throws BrokerException POLICY_VIOLATION
     */
    static void requireListIsKnown(OffsetCommit.Request request, GroupOffsets stored) {
        for (OffsetCommit.Partition element : request.partitions) {
            if (!element.metadata.startsWith(RedrivePosition.PREFIX)
                    && stored.of(element.partition)
                            .filter(commit -> RedrivePosition.listsOffsets(commit.metadata()))
                            .isPresent()) {
                throw new BrokerException(
                        ErrorCode.POLICY_VIOLATION,
                        "group " + request.groupId + " lists single dead letters of " + element.partition
                                + " that were retried or discarded, and this client would copy them too; use the"
                                + " command line of the broker's release");
            }
        }
    }

    /** Whether the request has a list that is short enough to be stored. Lists are ASCII. */
    static boolean hasList(OffsetCommit.Request request, int maxBytes) {
        return request.partitions.stream()
                .anyMatch(element ->
                        RedrivePosition.listsOffsets(element.metadata) && element.metadata.length() <= maxBytes);
    }

    /** Removes the offsets of lost records from the list, or the new dead letters at these offsets would count as settled. */
    static CommittedOffset withoutLost(CommittedOffset commit, long end) {
        if (!RedrivePosition.listsOffsets(commit.metadata())) {
            return commit;
        }
        return RedrivePosition.parse(commit.offset(), commit.metadata())
                .map(position -> commit.withMetadata(position.before(end).metadata()))
                .orElse(commit);
    }
}
