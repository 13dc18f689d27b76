package io.minikafka.broker.security;

import io.minikafka.common.acl.UserNames;
import io.minikafka.common.api.CheckAccessChange;
import io.minikafka.common.api.CheckAccessChange.Affected;
import io.minikafka.common.text.Phrases;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Sums up by user what {@link AccessLosses} has found on one or more brokers, and puts it into words. */
public final class AffectedUsers {
    private static final int MAX_USERS_IN_WORDS = 20;
    private static final int MAX_GROUPS_IN_WORDS = 10;

    private AffectedUsers() {}

    /** The answer for these parts. {@code missing} has sentences about the brokers that have not answered. */
    public static CheckAccessChange.Result result(
            List<CheckAccessChange.Risk> risks, List<Affected> parts, List<String> missing) {
        Map<String, List<Affected>> byUser = parts.stream()
                .collect(Collectors.groupingBy(part -> part.principal, TreeMap::new, Collectors.toList()));
        List<Affected> users = byUser.values().stream().map(AffectedUsers::sum).toList();
        List<String> effects = new ArrayList<>();
        users.stream().limit(MAX_USERS_IN_WORDS).forEach(user -> effects.add(sentence(user)));
        if (users.size() > MAX_USERS_IN_WORDS) {
            effects.add("in all, " + users.size() + " connected users lose access");
        }
        effects.addAll(missing);
        return new CheckAccessChange.Result(risks, Optional.of(users), effects);
    }

    private static Affected sum(List<Affected> ofUser) {
        return new Affected(
                ofUser.get(0).principal,
                ofUser.get(0).loses,
                ofUser.stream().mapToInt(part -> part.connections).sum(),
                ofUser.stream()
                        .flatMap(part -> part.groups.stream())
                        .distinct()
                        .sorted()
                        .toList());
    }

    private static String sentence(Affected user) {
        String text = "user " + UserNames.writePrincipal(user.principal) + " loses " + user.loses + ", and has "
                + Phrases.count(user.connections, "open connection");
        if (user.groups.isEmpty()) {
            return text;
        }
        return text + " with members of " + (user.groups.size() == 1 ? "group " : "the groups ")
                + Phrases.firstOf(user.groups, MAX_GROUPS_IN_WORDS);
    }
}
