package io.minikafka.broker.feature.mirror;

import io.minikafka.broker.feature.mirror.source.Source;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.PatternType;
import io.minikafka.common.acl.ResourceType;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds out whether a source older than Kafka 4.1 could be hiding topics that a mirror should copy. Such a source lists only the
 * topics that the user may describe. However, it refuses a request for a forbidden name whether or not the topic exists, and its
 * decision depends only on the ACLs that match the name. So one name for each resource pattern of the ACLs, and one that matches none
 * of them, represent all names.
 *
 * <p>Threads: the mirror thread.
 */
final class HiddenTopics {

    /** Turns a prefix into a name for which nobody has written an ACL. It explains the request in the source's authorizer log. */
    private static final String PROBE = "-mini-kafka-permission-check";

    /** Matches a regular expression in which each parenthesis and bar is an operator, and which sets no flags. */
    private static final Pattern SIMPLE =
            Pattern.compile("(?:\\\\[.\\-dw]|\\[\\^?+[\\w.\\-]+]|\\((?!\\?)|[^\\\\\\[(])++");

    private static final Pattern INNERMOST_GROUP = Pattern.compile("\\([^()]*\\)");
    private static final Pattern LITERAL_PREFIX =
            Pattern.compile("\\^?((?:(?:[\\w\\-]|\\\\[.\\-])(?![*?{]))*+)(.*?)\\$?", Pattern.DOTALL);

    private HiddenTopics() {}

    /** Adds an obstacle unless the mirror's user may describe every topic that {@code topicPattern} can match. */
    static CompletableFuture<Void> check(
            Source source,
            String topicPattern,
            Source.Configured configured,
            Source.Groups groups,
            SyncProblems findings) {
        if (configured.listing() == Source.Listing.LISTED
                || configured.listing() == Source.Listing.DENIED
                || !groups.listsAll()) {
            // Either the list is complete, or a missing permission on the cluster is an obstacle already.
            return CompletableFuture.completedFuture(null);
        }
        return findings.attempt(
                "topics may be missing",
                source.acls()
                        .thenCompose(acls -> source.deniedTopics(probes(topicPattern, acls.acls())))
                        .thenAccept(denied -> {
                            if (!denied.isEmpty()) {
                                List<String> names = denied.stream()
                                        .map(name -> "'" + ShortLists.shown(name.replace(PROBE, "*")) + "'")
                                        .sorted()
                                        .toList();
                                findings.obstacle(
                                        "topics may be missing, because the source hides those that the mirror's user may not describe",
                                        "allow it DESCRIBE on the topics " + ShortLists.some(names) + " there");
                            }
                        }));
    }

    /** Returns topic names. A user who may describe all of them may describe every topic that {@code topicPattern} matches. */
    static Set<String> probes(String topicPattern, List<Acl> acls) {
        Set<String> probes = new TreeSet<>();
        List<String> prefixes = new ArrayList<>();
        for (String alternative : alternatives(topicPattern)) {
            Matcher parts = LITERAL_PREFIX.matcher(alternative);
            String prefix = parts.matches() ? parts.group(1).replace("\\", "") : "";
            if (!prefix.isEmpty() && parts.group(2).isEmpty()) {
                probes.add(prefix);
            } else {
                prefixes.add(prefix);
                probes.add(prefix + PROBE);
            }
        }
        Predicate<String> wanted = TopicCopy.isWanted(topicPattern);
        for (Acl acl : acls) {
            if (acl.type == ResourceType.TOPIC && prefixes.stream().anyMatch(acl.name::startsWith)) {
                if (acl.pattern == PatternType.PREFIXED) {
                    probes.add(acl.name + PROBE);
                } else if (!acl.name.equals(Acl.ANY) && wanted.test(acl.name)) {
                    probes.add(acl.name);
                }
            }
        }
        return probes;
    }

    /** Returns expressions without groups and bars, which together match at least the names that {@code topicPattern} matches. */
    private static List<String> alternatives(String topicPattern) {
        String flat = SIMPLE.matcher(topicPattern).matches() ? topicPattern : ".*";
        while (INNERMOST_GROUP.matcher(flat).find()) {
            flat = INNERMOST_GROUP.matcher(flat).replaceAll(".*");
        }
        return List.of(flat.split("\\|", -1));
    }
}
