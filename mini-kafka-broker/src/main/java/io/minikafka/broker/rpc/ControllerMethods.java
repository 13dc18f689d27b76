package io.minikafka.broker.rpc;

import io.minikafka.broker.connection.ListenerScope;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;

/** The JSON-RPC methods that a controller listener serves without a login. A method that is not named here is refused. */
final class ControllerMethods {
    private ControllerMethods() {}

    /** @throws BrokerException {@link ErrorCode#CLUSTER_AUTHORIZATION_FAILED} */
    static void require(ListenerScope scope, ApiMethod method) {
        if (!scope.includes(neededBy(method))) {
            throw BrokerException.ofElement(
                    ErrorCode.CLUSTER_AUTHORIZATION_FAILED, ListenerScope.refusal(method.wireName()));
        }
    }

    private static ListenerScope neededBy(ApiMethod method) {
        return switch (method) {
            // A node finds its cluster, and tells the voters where it is now.
            case API_VERSIONS, DESCRIBE_CLUSTER, REGISTER_BROKER -> ListenerScope.CONTROLLER;
            // What Kafka's tools do with --bootstrap-controller. Our clients begin with the metadata.
            case METADATA,
                    DESCRIBE_CONFIGS,
                    ALTER_CONFIGS,
                    DESCRIBE_ACLS,
                    CREATE_ACLS,
                    DELETE_ACLS,
                    REASSIGN_PARTITIONS,
                    CHECK_STOP,
                    DESCRIBE_LINKS,
                    CHECK_REMOVAL,
                    REMOVE_BROKER -> ListenerScope.CONTROLLER;
            case BROKER_HEARTBEAT,
                    ALTER_PARTITIONS,
                    CHANGE_METADATA,
                    FOLLOW_METADATA,
                    DESCRIBE_RETENTION,
                    DESCRIBE_DISKS,
                    CHECK_LINK,
                    ELECT_LEADERS -> ListenerScope.NODES;
            default -> ListenerScope.ALL;
        };
    }
}
