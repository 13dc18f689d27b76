package io.minikafka.broker.group.model;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Locale;

/** By which of Kafka's group protocols the members of a group speak. */
public enum GroupType {
    /** A member assigns the partitions: JoinGroup, SyncGroup. */
    CLASSIC,
    /** The broker assigns the partitions (KIP-848). */
    CONSUMER,
    /** All members have all partitions, and their leaders hand out the records (KIP-932). */
    SHARE,
    /** The broker assigns the tasks of a Kafka Streams application (KIP-1071). */
    STREAMS;

    /** As in JSON and in Kafka's protocol. */
    public String wireName() {
        return name().toLowerCase(Locale.ROOT);
    }

    /** The error for a request that needs an existing group of this type. */
    public BrokerException notFound(String groupId) {
        return BrokerException.ofElement(
                ErrorCode.GROUP_ID_NOT_FOUND, "there is no " + wireName() + " group \"" + groupId + "\"");
    }

    /** The error for a consumer's request to a group of this type, which has no consumers. */
    public BrokerException noConsumerGroup(String groupId, ErrorCode code) {
        return new BrokerException(
                code, "group " + groupId + " is a " + wireName() + " group; consumers need a group of another name");
    }
}
