package io.minikafka.cli.setup;

import io.minikafka.admin.ConfigEntry;
import io.minikafka.admin.TopicListing;
import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.Failures;
import io.minikafka.cli.queues.QueueQuery;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclFilter;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.PatternType;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.api.DescribeUsers;
import io.minikafka.common.api.ExplainAccess;
import io.minikafka.common.api.ListGroups;
import io.minikafka.common.api.ListOffsets;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.error.ErrorDetail;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** What the cluster has now. It asks only for what is used, so a file with only topics needs no other permissions. */
final class ClusterState {
    private final Session session;
    private final Map<String, List<ConfigEntry>> topicConfigs = new HashMap<>();

    private final Supplier<Caller> caller;
    private final Supplier<DescribeUsers.Result> users;

    private final Supplier<Optional<String>> restrictedUser = once(this::findRestrictedUser);
    private final Supplier<Map<String, String>> retentionDefaults = once(this::findRetentionDefaults);
    private final Supplier<Map<String, TopicListing>> topics = once(this::findTopics);
    private final Supplier<Map<String, DescribeQueues.Group>> queues = once(this::findQueues);

    ClusterState(Session session, CommonOptions common) {
        this.session = session;
        this.caller = once(() -> Caller.find(session, common.adminSettings()));
        this.users = once(() -> session.call(new DescribeUsers.Request()));
    }

    private static <T> Supplier<T> once(Supplier<T> source) {
        List<T> found = new ArrayList<>(1);
        return () -> {
            if (found.isEmpty()) {
                found.add(source.get());
            }
            return found.get(0);
        };
    }

    /** Without the internal ones. */
    Map<String, TopicListing> topics() {
        return topics.get();
    }

    private Map<String, TopicListing> findTopics() {
        Map<String, TopicListing> found = new TreeMap<>();
        session.topics().stream().filter(topic -> !topic.isInternal()).forEach(topic -> found.put(topic.name(), topic));
        return found;
    }

    /** Gets the configs of many topics with few requests. */
    void loadTopicConfigs(Collection<String> names) {
        List<String> missing = names.stream()
                .filter(name -> topics().containsKey(name) && !topicConfigs.containsKey(name))
                .toList();
        int namesPerRequest = 100; // an answer has the documentation of each config
        for (List<String> some : Session.inParts(missing, namesPerRequest)) {
            topicConfigs.putAll(
                    session.get(session.admin().describeConfigs(some).all()));
        }
    }

    /** Empty if there is no such topic. */
    List<ConfigEntry> topicConfigs(String name) {
        loadTopicConfigs(List.of(name));
        return topicConfigs.getOrDefault(name, List.of());
    }

    /** False if that is unknown. */
    boolean isUnwritten(String topic) {
        List<ListOffsets.Partition> ends = IntStream.range(
                        0, topics().get(topic).partitionCount())
                .mapToObj(number -> new ListOffsets.Partition(
                        new TopicPartition(topic, number), Optional.empty(), ListOffsets.LATEST))
                .toList();
        return session.call(new ListOffsets.Request(IsolationLevel.READ_UNCOMMITTED, ends)).partitions.stream()
                .allMatch(end -> end.error.isEmpty() && end.offset == 0);
    }

    /** The configs that decide what a new topic deletes. For a user who may not see them, it is assumed to have a time limit. */
    Map<String, String> retentionDefaults() {
        return retentionDefaults.get();
    }

    private Map<String, String> findRetentionDefaults() {
        Map<String, String> broker = session.getIfAllowed(session.admin().describeBrokerConfigs())
                .map(ConfigDiff::values)
                .orElse(Map.of());
        return Map.of(
                "cleanup.policy", broker.getOrDefault("log.cleanup.policy", "delete"),
                "retention.ms", broker.getOrDefault("log.retention.ms", "(the broker's default)"),
                "retention.bytes", broker.getOrDefault("log.retention.bytes", "-1"));
    }

    /** Fails if a coordinator is unavailable, because its queues would seem not to exist. */
    Map<String, DescribeQueues.Group> queues() {
        return queues.get();
    }

    private Map<String, DescribeQueues.Group> findQueues() {
        List<String> ids = session.retrying(() -> session.call(new ListGroups.Request(true))).groups.stream()
                .filter(group -> group.type.equals("share"))
                .map(group -> group.groupId)
                .toList();
        Map<String, DescribeQueues.Group> found = new TreeMap<>();
        QueueQuery.find(session, ids).forEach(queue -> found.put(queue.groupId, queue));
        return found;
    }

    /** Empty if there is no such queue. */
    Set<String> topicsOfQueue(String id) {
        return queues().containsKey(id) ? QueueQuery.topics(queues().get(id)) : Set.of();
    }

    List<ConfigEntry> groupConfigs(String id) {
        return session.get(session.admin().describeGroupConfigs(id));
    }

    /** Empty if the broker does not use ACLs. */
    Optional<List<Acl>> acls() {
        return Failures.unless(
                ErrorCode.SECURITY_DISABLED, () -> session.get(session.admin().listAcls(AclFilter.ALL)));
    }

    DescribeUsers.Result users() {
        return users.get();
    }

    Caller caller() {
        return caller.get();
    }

    /** The name of the caller, unless the caller is known to see every possible topic. */
    Optional<String> restrictedUser() {
        return restrictedUser.get();
    }

    private Optional<String> findRestrictedUser() {
        Optional<List<Acl>> acls;
        try {
            acls = acls();
        } catch (CliException e) {
            if (e.getCause() instanceof BrokerException refusal
                    && refusal.code() == ErrorCode.CLUSTER_AUTHORIZATION_FAILED) {
                return Optional.of(refusal.details().get(ErrorDetail.PRINCIPAL).substring(Acl.USER.length()));
            }
            throw e;
        }
        if (acls.isEmpty()) {
            return Optional.empty();
        }
        // No topic has * in its name, so only a prefix or * matches such a name.
        ExplainAccess.Result any = explainDescribing(Acl.ANY);
        Stream<String> examples = acls.get().stream()
                .filter(acl -> acl.type == ResourceType.TOPIC)
                .map(acl -> acl.name + (acl.pattern == PatternType.PREFIXED ? Acl.ANY : ""));
        boolean seesAll = any.decidedBy.equals(ExplainAccess.BY_ROLE)
                || (any.allowed && examples.distinct().allMatch(topic -> explainDescribing(topic).allowed));
        return seesAll ? Optional.empty() : Optional.of(caller().name());
    }

    private ExplainAccess.Result explainDescribing(String topic) {
        return session.call(new ExplainAccess.Request(
                caller().principal(),
                caller().host(),
                AclOperation.DESCRIBE,
                ResourceType.TOPIC,
                topic,
                Optional.of(caller().groups())));
    }

    Map<QuotaOwner, Map<String, Double>> quotas() {
        Map<QuotaOwner, Map<String, Double>> quotas = new LinkedHashMap<>();
        session.get(session.admin().describeClientQuotas())
                .forEach(one -> quotas.put(new QuotaOwner(one.user(), one.clientId()), new TreeMap<>(one.values())));
        return quotas;
    }
}
