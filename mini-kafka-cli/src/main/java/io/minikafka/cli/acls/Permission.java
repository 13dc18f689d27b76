package io.minikafka.cli.acls;

import io.minikafka.cli.failure.CliException;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.acl.UserNames;
import io.minikafka.common.text.Phrases;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Who does what with which resource: {@code ann read orders}. */
final class Permission {
    @Parameters(
            index = "0",
            paramLabel = "USER",
            description = "The user, as NAME or User:NAME, or a group of users, as Group:NAME; '*' means all users.")
    private String user;

    @Parameters(
            index = "1",
            paramLabel = "OPERATION",
            description =
                    "read, write, create, delete, alter, describe, describe-configs, alter-configs, cluster-action,"
                            + " idempotent-write or all.")
    private String operation;

    @Parameters(
            index = "2",
            arity = "0..1",
            paramLabel = "TOPIC",
            description = "The topic, unless an option names another resource.")
    private String topic;

    @Option(names = "--group", paramLabel = "GROUP", description = "The resource is this group.")
    private String group;

    @Option(names = "--transactional-id", paramLabel = "ID", description = "The resource is this transactional id.")
    private String transactionalId;

    @Option(names = "--cluster", description = "The resource is the cluster.")
    private boolean cluster;

    @Option(
            names = "--host",
            paramLabel = "IP",
            defaultValue = "*",
            description =
                    "Applies to connections from this address. Default: ${DEFAULT-VALUE}, which means all addresses.")
    private String host;

    /** As it was typed. */
    String userText() {
        return user;
    }

    String principal() {
        return UserNames.readPrincipal(user);
    }

    String host() {
        return host;
    }

    AclOperation operation() {
        String wanted = operation.toUpperCase(Locale.ROOT).replace('-', '_');
        return Arrays.stream(AclOperation.values())
                .filter(each -> each.name().equals(wanted))
                .findFirst()
                .orElseThrow(() -> CliException.usage(
                        "there is no operation " + operation,
                        "allowed: "
                                + Arrays.stream(AclOperation.values())
                                        .map(Phrases::word)
                                        .collect(Collectors.joining(", "))));
    }

    ResourceType type() {
        if (cluster) {
            return ResourceType.CLUSTER;
        }
        if (group != null) {
            return ResourceType.GROUP;
        }
        return transactionalId == null ? ResourceType.TOPIC : ResourceType.TRANSACTIONAL_ID;
    }

    /** A name; with {@code *} at its end it stands for all that begin so. */
    String name() {
        List<String> names =
                Arrays.asList(topic, group, transactionalId, cluster ? ResourceType.CLUSTER_NAME : null).stream()
                        .filter(name -> name != null)
                        .toList();
        if (names.size() != 1) {
            throw CliException.usage(
                    names.isEmpty() ? "the topic is missing" : "the command line names " + names.size() + " resources",
                    "name one topic, or use one of --group, --transactional-id and --cluster");
        }
        return names.get(0);
    }
}
