package io.minikafka.broker.http;

import io.minikafka.broker.security.Access;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import java.util.Arrays;
import java.util.List;

/** Tells users what they may do themselves. An answer is no refusal, and does not show whether a resource exists. */
final class PermissionQuestions {
    private static final int MAX_QUESTIONS = 100;

    private PermissionQuestions() {}

    /**
     * Answers questions such as {@code WRITE:TOPIC:orders}, or {@code WRITE:TOPIC} for any topic.
     *
     * @throws HttpRefusal if there are too many, or one has another form
     */
    static List<Boolean> answer(List<String> questions, Access access) {
        if (questions.size() > MAX_QUESTIONS) {
            throw HttpRefusal.badRequest("may comes " + questions.size() + " times; allowed: " + MAX_QUESTIONS);
        }
        return questions.stream().map(question -> answer(question, access)).toList();
    }

    private static boolean answer(String question, Access access) {
        String[] parts = question.split(":", 3);
        AclOperation operation = constant(AclOperation.values(), parts[0], question);
        ResourceType type = constant(ResourceType.values(), parts.length > 1 ? parts[1] : "", question);
        if (type == ResourceType.CLUSTER) {
            return access.allowsCluster(operation);
        }
        return parts.length == 3 ? access.allows(operation, type, parts[2]) : access.allowsAny(operation, type);
    }

    private static <E extends Enum<E>> E constant(E[] all, String name, String question) {
        return Arrays.stream(all)
                .filter(each -> each.name().equals(name))
                .findFirst()
                .orElseThrow(() -> HttpRefusal.badRequest("may is \"" + HttpRefusal.shortened(question)
                        + "\"; allowed: OPERATION:TYPE or OPERATION:TYPE:NAME, with one of " + Arrays.toString(all)));
    }
}
