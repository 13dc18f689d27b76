package io.minikafka.broker.handler;

import io.minikafka.broker.security.Access;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.DescribeBroker.SecurityProblem;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/** The problem that names topics which can lose records. Their names end its text, and contain no spaces. */
public final class LossWarning {
    private static final String CHECK = "durability";
    private static final String LOSES = " can lose acknowledged records of ";

    private LossWarning() {}

    public static SecurityProblem of(String event, Collection<String> topics, String todo) {
        return new SecurityProblem(CHECK, event + LOSES + String.join(", ", topics), todo, true);
    }

    /** Only counts the topics that the client may not describe. Any other problem stays as it is. */
    static SecurityProblem shownTo(Access access, SecurityProblem problem) {
        if (!problem.check.equals(CHECK)) {
            return problem;
        }
        int at = problem.found.lastIndexOf(LOSES);
        List<String> all = List.of(problem.found.substring(at + LOSES.length()).split(", ", -1));
        List<String> shown = new ArrayList<>(all);
        shown.removeIf(topic -> !access.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, topic));
        int hidden = all.size() - shown.size();
        if (hidden > 0) {
            shown.add(hidden + (hidden == 1 ? " topic" : " topics") + " that you may not describe");
        }
        return of(problem.found.substring(0, at), shown, problem.todo);
    }
}
