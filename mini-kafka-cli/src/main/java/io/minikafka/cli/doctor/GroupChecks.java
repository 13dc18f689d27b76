package io.minikafka.cli.doctor;

import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.groups.RecordCommands;
import io.minikafka.cli.groups.VerdictText;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.common.api.DescribeGroups;
import io.minikafka.common.api.ListGroups;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Reports the verdicts of groups. They are only warnings, because the broker works. */
final class GroupChecks {
    private static final String CHECK = "groups";
    private static final int AT_ONCE = 200;
    private static final int MOST_SHOWN = 20;

    private GroupChecks() {}

    static List<Finding> findings(Session session, CommonOptions common) {
        List<String> ids = session.call(new ListGroups.Request()).groups.stream()
                .filter(group -> !group.type.equals("share"))
                .sorted(Comparator.comparing(group -> group.state.equals("empty"))) // only the first problems are shown
                .map(group -> group.groupId)
                .toList();
        List<Finding> findings = new ArrayList<>();
        Map<String, Integer> others = new TreeMap<>();
        boolean hasMore = false;
        for (List<String> some : Session.inParts(ids, AT_ONCE)) {
            for (DescribeGroups.Group group : session.call(new DescribeGroups.Request(some)).groups) {
                Optional<Finding> problem = problem(group, common);
                if (problem.isPresent() && findings.size() < MOST_SHOWN) {
                    findings.add(problem.get());
                } else {
                    hasMore |= problem.isPresent();
                    name(group).ifPresent(name -> others.merge(name, 1, Integer::sum));
                }
            }
        }
        if (!others.isEmpty()) {
            String found = summary(others, findings.isEmpty() ? "group" : "other group");
            findings.add(hasMore ? Finding.warn(CHECK, found, "run mini-kafka groups list") : Finding.ok(CHECK, found));
        }
        return findings;
    }

    static Optional<Finding> problem(DescribeGroups.Group group, CommonOptions common) {
        if (group.error.isPresent()) {
            return Optional.of(Finding.warn(
                    CHECK,
                    group.groupId + " cannot be described: " + group.error.get().message,
                    "run doctor again; if this remains, look at the broker that coordinates the group"));
        }
        return group.verdict.flatMap(verdict -> verdict.advice.map(advice -> Finding.warn(
                CHECK,
                group.groupId + " is " + VerdictText.of(verdict),
                advice + new RecordCommands(group.groupId, verdict, common).brief())));
    }

    private static Optional<String> name(DescribeGroups.Group group) {
        return group.error.isPresent()
                ? Optional.of("unknown")
                : group.verdict.map(verdict -> VerdictText.name(verdict.code));
    }

    private static String summary(Map<String, Integer> counts, String noun) {
        return Amount.count(counts.values().stream().mapToInt(Integer::intValue).sum(), noun) + ": "
                + counts.entrySet().stream()
                        .map(count -> count.getValue() + " " + count.getKey())
                        .collect(Collectors.joining(", "));
    }
}
