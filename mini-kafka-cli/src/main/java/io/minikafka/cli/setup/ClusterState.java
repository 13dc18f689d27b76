package io.minikafka.cli.setup;

import io.minikafka.admin.ConfigEntry;
import io.minikafka.admin.TopicListing;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.queues.QueueQuery;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclFilter;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.api.ListGroups;
import io.minikafka.common.error.ErrorCode;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/** What the cluster has now. It asks only for what is used, so a file with only topics needs no other permissions. */
final class ClusterState {
    private final Session session;
    private final Map<String, List<ConfigEntry>> topicConfigs = new HashMap<>();
    private Map<String, TopicListing> topics; // null until it is needed
    private Map<String, DescribeQueues.Group> queues; // null until it is needed

    ClusterState(Session session) {
        this.session = session;
    }

    /** Without the internal ones. */
    Map<String, TopicListing> topics() {
        if (topics == null) {
            topics = new TreeMap<>();
            session.get(session.admin().listTopics()).stream()
                    .filter(topic -> !topic.isInternal())
                    .forEach(topic -> topics.put(topic.name(), topic));
        }
        return topics;
    }

    /** Gets the configs of many topics with few requests. */
    void loadTopicConfigs(Collection<String> names) {
        List<String> missing = names.stream()
                .filter(name -> topics().containsKey(name) && !topicConfigs.containsKey(name))
                .toList();
        int namesPerRequest = 100; // an answer has the documentation of each config
        for (int from = 0; from < missing.size(); from += namesPerRequest) {
            List<String> some = missing.subList(from, Math.min(missing.size(), from + namesPerRequest));
            topicConfigs.putAll(
                    session.get(session.admin().describeConfigs(some).all()));
        }
    }

    /** Empty if there is no such topic. */
    List<ConfigEntry> topicConfigs(String name) {
        loadTopicConfigs(List.of(name));
        return topicConfigs.getOrDefault(name, List.of());
    }

    /** Fails if a coordinator is unavailable, because its queues would seem not to exist. */
    Map<String, DescribeQueues.Group> queues() {
        if (queues == null) {
            List<String> ids = session.retrying(() -> session.call(new ListGroups.Request(true))).groups.stream()
                    .filter(group -> group.type.equals("share"))
                    .map(group -> group.groupId)
                    .toList();
            queues = new TreeMap<>();
            QueueQuery.find(session, ids).forEach(queue -> queues.put(queue.groupId, queue));
        }
        return queues;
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
        try {
            return Optional.of(session.get(session.admin().listAcls(AclFilter.ALL)));
        } catch (CliException e) {
            if (Plan.hasCode(e, ErrorCode.SECURITY_DISABLED)) {
                return Optional.empty();
            }
            throw e;
        }
    }

    Map<QuotaOwner, Map<String, Double>> quotas() {
        Map<QuotaOwner, Map<String, Double>> quotas = new LinkedHashMap<>();
        session.get(session.admin().describeClientQuotas())
                .forEach(one -> quotas.put(new QuotaOwner(one.user(), one.clientId()), new TreeMap<>(one.values())));
        return quotas;
    }
}
