package io.minikafka.broker.group.model;

/**
 * How a member owns a partition.
 *
 * @param topicId the id of the partition's topic; the topic may have been deleted and created again since
 * @param sinceEpoch the epoch of the answer that assigned it; all answers since then included it
 * @param assigned false if an answer has asked the member to revoke it
 * @param revokedNanos the time of that answer; without meaning while {@code assigned} is true
 */
public record Ownership(String topicId, int sinceEpoch, boolean assigned, long revokedNanos) {
    public static Ownership assigned(String topicId, int epoch) {
        return new Ownership(topicId, epoch, true, 0);
    }

    Ownership toBeRevoked(long nowNanos) {
        return assigned ? new Ownership(topicId, sinceEpoch, false, nowNanos) : this;
    }

    Ownership assignedAgain() {
        return assigned ? this : assigned(topicId, sinceEpoch);
    }
}
