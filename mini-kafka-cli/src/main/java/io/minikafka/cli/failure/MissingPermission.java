package io.minikafka.cli.failure;

import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.acl.UserNames;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorDetail;
import io.minikafka.common.text.Phrases;
import java.util.Optional;
import java.util.Set;

/** Finds the command that allows what a broker has refused. The details of the refusal say who may not do what. */
final class MissingPermission {
    private static final String CLUSTER = "--cluster";

    private MissingPermission() {}

    /** The message, with the permission that the command needs later in place of the refused one, if it includes that. */
    static String named(String message, BrokerException refusal, AclOperation purpose) {
        String action = Phrases.word(purpose).replace('-', ' ');
        return isIncluded(refusal, purpose)
                ? message.replaceFirst(
                        " to describe( configs of)? ", " to " + action + (action.endsWith("configs") ? " of " : " "))
                : message;
    }

    /** What to do next; empty if no ACL for the user is known to help. */
    static String advice(BrokerException refusal, AclOperation purpose) {
        Optional<AclOperation> refused = ErrorDetail.OPERATION.of(refusal).map(AclOperation::valueOf);
        if (refused.isEmpty() || ErrorDetail.DENYING_GROUP.of(refusal).isPresent()) {
            return "";
        }
        String user = ErrorDetail.PRINCIPAL.of(refusal).orElseThrow().substring(Acl.USER.length());
        if (refused.get() == AclOperation.IDEMPOTENT_WRITE) { // who may write to no topic at all gets no producer id
            return ErrorDetail.TOPIC
                    .of(refusal)
                    .map(topic -> advice(user, "write", topic))
                    .orElse("");
        }
        return advice(user, Phrases.word(isIncluded(refusal, purpose) ? purpose : refused.get()), resource(refusal));
    }

    private static boolean isIncluded(BrokerException refusal, AclOperation purpose) {
        return ErrorDetail.RESOURCE_TYPE
                .of(refusal)
                .filter(Set.of("TOPIC", "GROUP")::contains)
                .flatMap(type -> ErrorDetail.OPERATION.of(refusal))
                .map(AclOperation::valueOf)
                .filter(purpose::includes)
                .isPresent();
    }

    private static String advice(String user, String operation, String resource) {
        if (operation.equals("alter") && resource.equals(CLUSTER)) { // who has this can give himself everything
            return "mini-kafka login --user admin logs in as an administrator";
        }
        return "mini-kafka acls add " + ShellWord.of(UserNames.write(user)) + " " + operation + " " + resource
                + " allows it";
    }

    private static String resource(BrokerException refusal) {
        String name = ErrorDetail.RESOURCE.of(refusal).orElseThrow();
        return switch (ResourceType.valueOf(
                ErrorDetail.RESOURCE_TYPE.of(refusal).orElseThrow())) {
            case GROUP -> "--group " + ShellWord.of(name);
            case TRANSACTIONAL_ID -> "--transactional-id " + ShellWord.of(name);
            case CLUSTER -> CLUSTER;
            case TOPIC -> ShellWord.of(name); // it may be that of a subject
        };
    }
}
