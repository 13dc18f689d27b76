package io.minikafka.broker.feature.mirror;

import io.minikafka.broker.config.kafka.Synonyms;
import io.minikafka.broker.feature.mirror.source.Source;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.PatternType;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.error.BrokerException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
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
 * of them, represent all names. That holds only for Kafka's own authorizers, because another one may have rules that DescribeAcls omits.
 *
 * <p>Threads: the mirror thread.
 */
final class HiddenTopics {

    /** Turns a prefix into a name for which nobody has written an ACL. It explains the request in the source's authorizer log. */
    private static final String PROBE = "-mini-kafka-permission-check";

    /** Matches a regular expression in which each parenthesis and bar is an operator, and which sets no flags. */
    private static final Pattern SIMPLE =
            Pattern.compile("(?:\\\\[.\\-dw]|\\[\\^?+[\\w.\\-]+]|\\((?!\\?)|[^\\\\\\[(])++");

    private static final Pattern INNERMOST_GROUP = Pattern.compile("\\(([^()]*)\\)([*+?{]?)");
    private static final Pattern LITERAL_PREFIX =
            Pattern.compile("\\^?((?:(?:[\\w\\-]|\\\\[.\\-])(?![*?{]))*+)(.*?)\\$?", Pattern.DOTALL);

    /** The pattern that the manual recommends for a mirror that copies only schemas. */
    private static final String NO_TOPICS = "none";

    private static final String WITHOUT_PROOF =
            "compare the lists of topics and promote with --force, or run mini-kafka mirror create so that --topics names each topic";

    /** Beyond this number of alternatives, a group is treated as if it matched anything. */
    private static final int MAX_ALTERNATIVES = 1_000;

    private HiddenTopics() {}

    /**
     * Adds an obstacle unless the mirror's user may describe every topic that {@code topicPattern} can match.
     *
     * @param listed the topics that the source has listed before this call
     */
    static CompletableFuture<Void> check(
            Source source,
            String topicPattern,
            Collection<String> listed,
            Source.Configured configured,
            Source.Groups groups,
            SyncProblems problems) {
        if (configured.listing() == Source.Listing.LISTED
                || configured.listing() == Source.Listing.DENIED
                || !groups.listsAll()) {
            // Either the list is complete, or a missing permission on the cluster is an obstacle already.
            return CompletableFuture.completedFuture(null);
        }
        if (topicPattern.equals(NO_TOPICS)) {
            return CompletableFuture.completedFuture(null);
        }
        return problems.attempt(
                "topics may be missing",
                acls(source, topicPattern, problems)
                        .thenCompose(acls -> source.deniedTopics(probes(topicPattern, acls)))
                        .thenAccept(denied -> noteDenied(denied, problems))
                        .thenCompose(probed -> source.metadata())
                        .thenAccept(now -> {
                            // The permission may have been granted between the first list and the probes.
                            if (!Set.copyOf(listed).containsAll(TopicCopy.matching(topicPattern, now))) {
                                problems.delays.add("the source lists further topics, which are not copied yet");
                            }
                        }));
    }

    /** A pattern that only enumerates names needs no ACLs. */
    private static CompletableFuture<List<Acl>> acls(Source source, String topicPattern, SyncProblems problems) {
        if (probes(topicPattern, List.of()).stream().noneMatch(name -> name.endsWith(PROBE))) {
            return CompletableFuture.completedFuture(List.of());
        }
        return source.acls()
                .thenCompose(found -> found.hasAuthorizer()
                        ? source.authorizer().thenApply(name -> {
                            noteUnknownAuthorizer(name, problems);
                            return found.acls();
                        })
                        : CompletableFuture.completedFuture(found.acls()))
                .exceptionally(failure -> {
                    BrokerException error = BrokerException.of(failure);
                    if (error.retriable()) {
                        throw error;
                    }
                    problems.obstacle(
                            "topics may be missing, because the source shows neither all its topics nor its ACLs ("
                                    + error.code() + ")",
                            WITHOUT_PROOF);
                    return List.of();
                });
    }

    private static void noteUnknownAuthorizer(Optional<String> name, SyncProblems problems) {
        if (name.isEmpty()) {
            problems.obstacle(
                    "topics may be missing, because the source shows neither all its topics nor its authorizer.class.name",
                    "allow the mirror's user DESCRIBE_CONFIGS on the cluster there, or " + WITHOUT_PROOF);
        } else if (!Synonyms.AUTHORIZERS.contains(name.get())) {
            problems.obstacle(
                    "topics may be missing, because the source's authorizer " + ShortLists.shown(name.get())
                            + " may hide them by rules that are not ACLs",
                    WITHOUT_PROOF);
        }
    }

    private static void noteDenied(Set<String> denied, SyncProblems problems) {
        if (!denied.isEmpty()) {
            String topics = denied.contains(PROBE)
                    ? "all topics"
                    : ShortLists.some(denied.stream()
                            .map(name -> (name.endsWith(PROBE) ? "the prefix " : "topic ")
                                    + ShortLists.shown(name.replace(PROBE, "")))
                            .sorted()
                            .toList());
            problems.obstacle(
                    "topics may be missing, because the source hides those that the mirror's user may not describe",
                    "allow it READ and DESCRIBE_CONFIGS on " + topics + " there and remove any ACL that denies them,"
                            + " or run mini-kafka mirror create with narrower --topics");
        }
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
        List<String> flat = new ArrayList<>();
        Deque<String> open =
                new ArrayDeque<>(List.of(SIMPLE.matcher(topicPattern).matches() ? topicPattern : ".*"));
        while (!open.isEmpty()) {
            String pattern = open.pop();
            Matcher group = INNERMOST_GROUP.matcher(pattern);
            if (!group.find()) {
                flat.addAll(List.of(pattern.split("\\|", -1)));
                continue;
            }
            boolean expands = group.group(2).isEmpty() && flat.size() + open.size() < MAX_ALTERNATIVES;
            for (String choice : (expands ? group.group(1) : ".*").split("\\|", -1)) {
                open.push(pattern.substring(0, group.start()) + choice + pattern.substring(group.start(2)));
            }
        }
        return flat;
    }
}
