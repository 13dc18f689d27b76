package io.minikafka.cli.setup;

import io.minikafka.cli.connection.NameSelection;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.QueueDefaults;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

/** The part of a cluster that a file manages. {@code apply} changes nothing outside it, and {@code export} omits the rest. */
final class Scope {
    static final String PREFIXES = "prefixes";
    static final String EXCLUDE_TOPICS = "exclude-topics";
    static final int MAX_ENTRIES = 1_000;

    static final String PREFIX_FORM = "[^\\s\\p{Z},*?]{1,249}\\*?";
    static final String PREFIX_TEXT = "the start of a name, without spaces, commas and inner wildcards";
    static final String PATTERN_FORM = "(?!(.*\\*){5})[\\w.*?-]{1,249}";
    static final String PATTERN_TEXT = "the name of a topic, or a pattern with up to 4 stars, such as 'connect-*'";

    static final Scope ALL = new Scope(List.of(), List.of());

    private final List<String> prefixes;
    private final List<String> excluded;
    private final List<Predicate<String>> exclusions;

    /**
     * @param prefixes empty for all names; a final {@code *} is ignored
     * @param excluded names or patterns of topics
     */
    Scope(List<String> prefixes, List<String> excluded) {
        this.prefixes = prefixes.stream().map(prefix -> prefix.replace("*", "")).toList();
        this.excluded = excluded;
        this.exclusions = excluded.stream().map(NameSelection::matching).toList();
    }

    /** For a queue or a user. */
    boolean has(String name) {
        return prefixes.isEmpty() || prefixes.stream().anyMatch(name::startsWith);
    }

    /** An ACL belongs to the owner of its resource. No prefix owns the cluster. */
    boolean has(Acl acl) {
        return prefixes.isEmpty() || (acl.type != ResourceType.CLUSTER && has(acl.name));
    }

    boolean has(QuotaOwner owner) {
        return has(owner.user().or(owner::clientId).orElse(""));
    }

    /** A prefix also covers the default dead-letter topics of its topics. */
    boolean hasTopic(String name) {
        boolean hasPrefix = has(name)
                || prefixes.stream().map(QueueDefaults::deadLetterTopic).anyMatch(name::startsWith);
        return hasPrefix && exclusions.stream().noneMatch(pattern -> pattern.test(name));
    }

    /** As a file has them. */
    Map<String, List<String>> fields() {
        Map<String, List<String>> fields = new LinkedHashMap<>();
        fields.put(PREFIXES, prefixes);
        fields.put(EXCLUDE_TOPICS, excluded);
        fields.values().removeIf(List::isEmpty);
        return fields;
    }
}
