package io.minikafka.it.ledger;

import java.util.HashSet;
import java.util.Set;

/** Which topics the one user who is no administrator may read. */
final class Acls {
    private final Set<Rule> rules = new HashSet<>();

    record Rule(String pattern, boolean denies) {
        boolean matches(String topic) {
            return pattern.endsWith("*")
                    ? topic.startsWith(pattern.substring(0, pattern.length() - 1))
                    : topic.equals(pattern);
        }
    }

    void add(Rule rule) {
        rules.add(rule);
    }

    void remove(Rule rule) {
        rules.remove(rule);
    }

    boolean allow(String topic) {
        return rules.stream().anyMatch(rule -> rule.matches(topic))
                && rules.stream().noneMatch(rule -> rule.matches(topic) && rule.denies());
    }

    /** Whether a copy from the source to the other topic would show the user a record that is not for them. */
    boolean expose(String source, String other) {
        return allow(other) && !allow(source);
    }
}
