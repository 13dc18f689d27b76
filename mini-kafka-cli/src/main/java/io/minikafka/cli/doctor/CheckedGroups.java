package io.minikafka.cli.doctor;

import io.minikafka.cli.connection.Session;
import io.minikafka.common.api.ListGroups;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;

/**
 * The groups of one type that {@code doctor} describes: those with members first.
 *
 * @param leftOut the number of the others
 */
record CheckedGroups(String type, List<String> ids, int leftOut) {
    static final int MOST = 1_000;

    static CheckedGroups of(Session session, String type) {
        return of(session.call(new ListGroups.Request()).groups, type);
    }

    static CheckedGroups of(List<ListGroups.Group> all, String type) {
        List<String> ids = all.stream()
                .filter(group -> group.type.equals(type))
                .sorted(Comparator.comparing(group -> group.state.equals("empty")))
                .map(group -> group.groupId)
                .toList();
        return new CheckedGroups(type, ids.stream().limit(MOST).toList(), Math.max(0, ids.size() - MOST));
    }

    Optional<Finding> omission(String check) {
        return leftOut == 0
                ? Optional.empty()
                : Optional.of(Finding.ok(
                        check,
                        "only " + MOST + " of " + (MOST + leftOut) + " " + type
                                + " groups were checked, those with members first"));
    }
}
