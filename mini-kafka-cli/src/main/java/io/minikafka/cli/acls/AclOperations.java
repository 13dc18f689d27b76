package io.minikafka.cli.acls;

import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.text.Phrases;
import java.util.Optional;
import java.util.stream.Collectors;

/** Finds ACLs that match no request. */
public final class AclOperations {
    private AclOperations() {}

    /** Says why the ACL matches no request; empty if it can match one. */
    public static Optional<String> mistake(Acl acl) {
        return acl.type.operations().stream().anyMatch(operation -> acl.permission.affects(acl.operation, operation))
                ? Optional.empty()
                : Optional.of("no request needs " + Phrases.word(acl.operation) + " on a " + Phrases.word(acl.type));
    }

    /** Says why the host of the ACL matches no client. */
    public static Optional<String> hostMistake(Acl acl) {
        return acl.host.matches("0\\.0\\.0\\.0|[0:]*:0?")
                ? Optional.of("no client has the address " + acl.host)
                : Optional.empty();
    }

    static String allowed(ResourceType type) {
        return "allowed: " + type.operations().stream().map(Phrases::word).collect(Collectors.joining(", "))
                + " or all";
    }
}
