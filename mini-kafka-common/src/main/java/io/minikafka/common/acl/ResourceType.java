package io.minikafka.common.acl;

import java.util.EnumSet;
import java.util.Set;

/** The kinds of things that ACLs protect. The numbers are those of Apache Kafka's protocol. */
public enum ResourceType {
    TOPIC(2),
    GROUP(3),
    /** The whole cluster; its only name is {@value #CLUSTER_NAME}. */
    CLUSTER(4),
    TRANSACTIONAL_ID(5);

    public static final String CLUSTER_NAME = "kafka-cluster";

    public final byte code;

    ResourceType(int code) {
        this.code = (byte) code;
    }

    /** The operations that some request needs on this type. The broker stores an ACL with any operation, as Kafka does. */
    public Set<AclOperation> operations() {
        Set<AclOperation> operations = EnumSet.of(AclOperation.DESCRIBE);
        if (this == TRANSACTIONAL_ID) {
            operations.add(AclOperation.WRITE);
            return operations;
        }
        operations.addAll(EnumSet.of(AclOperation.DESCRIBE_CONFIGS, AclOperation.ALTER_CONFIGS));
        if (this == TOPIC) {
            operations.addAll(EnumSet.range(AclOperation.READ, AclOperation.ALTER));
        } else if (this == GROUP) {
            operations.addAll(EnumSet.of(AclOperation.READ, AclOperation.DELETE));
        } else {
            operations.addAll(EnumSet.of(
                    AclOperation.CREATE,
                    AclOperation.ALTER,
                    AclOperation.CLUSTER_ACTION,
                    AclOperation.IDEMPOTENT_WRITE));
        }
        return operations;
    }
}
