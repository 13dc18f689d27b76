package io.minikafka.cli.acls;

import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.ResourceType;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** Which operations exist for which resources. The broker stores an ACL with any operation, as Kafka does. */
public final class AclOperations {
    private AclOperations() {}

    /** Those that some request needs for this type of resource. */
    public static Set<AclOperation> of(ResourceType type) {
        Set<AclOperation> operations = EnumSet.of(AclOperation.DESCRIBE);
        if (type != ResourceType.TRANSACTIONAL_ID) {
            operations.addAll(List.of(AclOperation.DESCRIBE_CONFIGS, AclOperation.ALTER_CONFIGS));
        }
        operations.addAll(
                switch (type) {
                    case TOPIC -> EnumSet.range(AclOperation.READ, AclOperation.ALTER);
                    case GROUP -> EnumSet.of(AclOperation.READ, AclOperation.DELETE);
                    case TRANSACTIONAL_ID -> EnumSet.of(AclOperation.WRITE);
                    case CLUSTER ->
                        EnumSet.of(
                                AclOperation.CREATE,
                                AclOperation.ALTER,
                                AclOperation.CLUSTER_ACTION,
                                AclOperation.IDEMPOTENT_WRITE);
                });
        return operations;
    }

    /** Whether the ACL has a say about this operation. */
    public static boolean affects(Acl acl, AclOperation operation) {
        return acl.permission == AclPermission.ALLOW
                ? acl.operation.includes(operation)
                : acl.operation == operation || acl.operation == AclOperation.ALL;
    }

    /** Says why the ACL matches no request; empty if it can match one. */
    public static Optional<String> mistake(Acl acl) {
        return of(acl.type).stream().anyMatch(operation -> affects(acl, operation))
                ? Optional.empty()
                : Optional.of(
                        "no request needs " + Permission.text(acl.operation) + " on a " + Permission.text(acl.type));
    }

    /** Says why the host of the ACL matches no client. */
    public static Optional<String> hostMistake(Acl acl) {
        return acl.host.matches("0\\.0\\.0\\.0|[0:]*:0?")
                ? Optional.of("no client has the address " + acl.host)
                : Optional.empty();
    }

    static String allowed(ResourceType type) {
        return "allowed: " + of(type).stream().map(Permission::text).collect(Collectors.joining(", ")) + " or all";
    }
}
