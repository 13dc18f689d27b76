package io.minikafka.broker.security;

import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.PatternType;
import java.util.List;

/** Says what ACLs let their users do, with one phrase for each operation that they include. */
public final class GrantText {
    private GrantText() {}

    public static List<String> of(List<Acl> acls) {
        return acls.stream()
                .filter(acl -> acl.permission == AclPermission.ALLOW)
                .flatMap(acl -> acl.type.operations().stream()
                        .filter(acl.operation::includes)
                        .map(operation -> phrase(acl, operation)))
                .distinct()
                .toList();
    }

    private static String phrase(Acl acl, AclOperation operation) {
        boolean hasInternal =
                acl.name.startsWith("__") || acl.name.equals(acl.pattern == PatternType.LITERAL ? Acl.ANY : "_");
        return switch (acl.type) {
            case TOPIC ->
                switch (operation) {
                    case READ ->
                        "read all records"
                                + (hasInternal ? ", also those of internal topics, with all groups and schemas" : "");
                    case WRITE -> "write records, and add schemas";
                    case CREATE -> "create the topic";
                    case DELETE -> "delete the topic, its records and its schemas";
                    case ALTER -> "add partitions";
                    case DESCRIBE_CONFIGS -> "see the topic's configs";
                    case ALTER_CONFIGS ->
                        "change the rules for schemas and the topic's configs, whose retention deletes records";
                    default -> "see the topic with its offsets and schemas";
                };
            case GROUP ->
                switch (operation) {
                    case READ ->
                        "join the group, remove its members and move its offsets, which can skip or purge records";
                    case DELETE -> "delete the group and its offsets";
                    case DESCRIBE_CONFIGS -> "see the group's configs";
                    case ALTER_CONFIGS -> "change the group's configs, and so redirect or drop its dead letters";
                    default -> "see the group with its members and offsets";
                };
            case TRANSACTIONAL_ID ->
                operation == AclOperation.WRITE
                        ? "run transactions, and fence other producers with this id"
                        : "see the transactions";
            case CLUSTER ->
                switch (operation) {
                    case ALTER ->
                        "change users, passwords, tokens and ACLs, add administrators, mirror, restore and move topics, import"
                                + " schemas, abort transactions and remove brokers";
                    case CLUSTER_ACTION -> "send the requests of brokers, unless the cluster has a key";
                    case CREATE -> "create topics with any name";
                    case IDEMPOTENT_WRITE -> "get a producer id";
                    case DESCRIBE_CONFIGS -> "see quotas and the configs of brokers";
                    case ALTER_CONFIGS ->
                        "change quotas, log levels, and the defaults of all topics and schemas, whose retention deletes records";
                    default -> "see brokers, clients, metrics, users, ACLs, and the names of all topics and groups";
                };
        };
    }
}
