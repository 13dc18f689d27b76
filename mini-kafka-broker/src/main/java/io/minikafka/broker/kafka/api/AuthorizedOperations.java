package io.minikafka.broker.kafka.api;

import io.minikafka.broker.security.Access;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import java.util.EnumSet;
import java.util.Set;

/** The operations that a client may do, as Kafka's protocol encodes them: one bit for each. */
public final class AuthorizedOperations {
    private static final Set<AclOperation> OF_TOPIC = EnumSet.of(
            AclOperation.READ,
            AclOperation.WRITE,
            AclOperation.CREATE,
            AclOperation.DELETE,
            AclOperation.ALTER,
            AclOperation.DESCRIBE,
            AclOperation.DESCRIBE_CONFIGS,
            AclOperation.ALTER_CONFIGS);

    private static final Set<AclOperation> OF_GROUP = EnumSet.of(
            AclOperation.READ,
            AclOperation.DELETE,
            AclOperation.DESCRIBE,
            AclOperation.DESCRIBE_CONFIGS,
            AclOperation.ALTER_CONFIGS);
    private static final Set<AclOperation> OF_CLUSTER = EnumSet.of(
            AclOperation.CREATE,
            AclOperation.ALTER,
            AclOperation.DESCRIBE,
            AclOperation.CLUSTER_ACTION,
            AclOperation.DESCRIBE_CONFIGS,
            AclOperation.ALTER_CONFIGS,
            AclOperation.IDEMPOTENT_WRITE);

    private AuthorizedOperations() {}

    static int ofTopic(Access access, String name) {
        return bits(access, OF_TOPIC, ResourceType.TOPIC, name);
    }

    public static int ofGroup(Access access, String groupId) {
        return bits(access, OF_GROUP, ResourceType.GROUP, groupId);
    }

    /** None for a client that may not describe the cluster. */
    static int ofCluster(Access access) {
        return access.allowsCluster(AclOperation.DESCRIBE)
                ? bits(access, OF_CLUSTER, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME)
                : 0;
    }

    private static int bits(Access access, Set<AclOperation> operations, ResourceType type, String name) {
        return operations.stream()
                .filter(operation -> access.allows(operation, type, name))
                .mapToInt(operation -> 1 << operation.code)
                .sum();
    }
}
