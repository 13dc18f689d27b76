package io.minikafka.cli.setup;

import io.minikafka.common.acl.Acl;
import io.minikafka.common.config.Secret;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * What a file declares. Each {@code line} counts from 1.
 *
 * @param sections those that the file has, even if they are empty
 * @param visibleTo the user who has exported the file, if that user may not see all topics
 * @param acls each with its line
 */
record Setup(
        Map<String, Section> sections,
        Scope scope,
        Optional<Exporter> visibleTo,
        Map<String, Topic> topics,
        Map<String, Queue> queues,
        Map<String, User> users,
        Map<Acl, Integer> acls,
        Map<QuotaOwner, Quota> quotas) {
    static final String TOPICS = "topics";
    static final String QUEUES = "queues";
    static final String USERS = "users";
    static final String ACLS = "acls";
    static final String QUOTAS = "quotas";
    static final List<String> SECTIONS = List.of(TOPICS, QUEUES, USERS, ACLS, QUOTAS);
    static final String SCOPE = "scope";
    static final String VISIBLE_TO = "visible-to";

    record Section(int line, boolean hasValue) {}

    record Exporter(int line, String user) {}

    record Topic(int line, Optional<Count> partitions, Optional<Count> replicas, Configs configs) {}

    record Count(int line, int value) {}

    record Queue(int line, List<String> topics, Configs configs) {}

    /** @param password empty also if a dry run cannot read it, although the file {@code namesPassword} */
    record User(int line, Optional<Boolean> admin, boolean namesPassword, Optional<Secret> password) {}

    record Quota(int line, Map<String, Double> limits) {}

    /** @param values without units, as the broker takes them */
    record Configs(Map<String, String> values, Map<String, Integer> lines) {}
}
