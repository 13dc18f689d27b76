package io.minikafka.broker.feature.mirror;

import io.minikafka.broker.feature.mirror.SchemaProblem.Kind;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * What a {@link SchemaImport} could not copy. The description of a mirror has room for the first problems and the names of many more
 * versions. The log gets all, with their reasons.
 */
final class SchemaProblems {
    private static final Logger LOG = LoggerFactory.getLogger(SchemaProblems.class);
    private static final int MAX_MESSAGES = 20;
    private static final int MAX_LISTS_OF_NAMES = 20;

    private final String mirror;
    private final Set<String> seen = new HashSet<>();
    private final Set<String> loggedBefore;
    private final List<SchemaProblem> messages = new ArrayList<>();
    private final List<String> furtherVersions = new ArrayList<>();
    private int versionCount;

    SchemaProblems(String mirror) {
        this(mirror, Set.of());
    }

    private SchemaProblems(String mirror, Set<String> loggedBefore) {
        this.mirror = mirror;
        this.loggedBefore = loggedBefore;
    }

    /** An empty list for the next comparison, which does not log these problems again. That comparison must begin after this one ends. */
    SchemaProblems next() {
        return new SchemaProblems(mirror, seen);
    }

    /** @param reason may be empty */
    void add(Kind kind, String fact, String reason) {
        String message = reason.isEmpty() ? fact : fact + ": " + reason;
        if (!seen.add(fact)) {
            return;
        }
        if (!loggedBefore.contains(fact)) {
            LOG.warn("Mirror {}: {}", mirror, ShortLists.oneLine(message));
        }
        if (messages.size() < MAX_MESSAGES) {
            messages.add(new SchemaProblem(kind, message));
        }
    }

    void addVersion(String subject, int number, String reason) {
        versionCount++;
        if (messages.size() == MAX_MESSAGES) {
            furtherVersions.add(ShortLists.shown(subject) + ":" + number);
        }
        add(Kind.OBSTACLE, "schema " + subject + ":" + number + " is not copied", reason);
    }

    /** The total comes first, so that no limit on the number of warnings hides it. */
    List<SchemaProblem> all() {
        List<SchemaProblem> all = new ArrayList<>();
        if (seen.size() > messages.size()) {
            all.add(
                    new SchemaProblem(
                            Kind.OBSTACLE,
                            "there are " + seen.size() + " problems with schemas, among them " + versionCount
                                    + " versions that are not copied; the log of the broker that steers the mirror has each with its reason"));
        }
        all.addAll(messages);
        ShortLists.inParts(furtherVersions).stream()
                .limit(MAX_LISTS_OF_NAMES)
                .forEach(names ->
                        all.add(new SchemaProblem(Kind.OBSTACLE, "these schemas are not copied either: " + names)));
        return all;
    }
}
