package io.minikafka.cli.setup;

import io.minikafka.admin.ConfigEntry;
import io.minikafka.admin.TopicListing;
import io.minikafka.cli.connection.Session;
import io.minikafka.common.api.QueueDefaults;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Supplier;

/** The state of a cluster as the maps and lists of a file. Everything is sorted, so that equal setups give equal files. */
record ExportedSetup(Session session, ClusterState cluster, Scope scope) {
    /** A broker without users or ACLs gives no such section, so that its file prunes none from a secure broker. */
    Map<String, Object> sections(List<String> names) {
        Map<String, Supplier<Optional<?>>> sources = Map.of(
                Setup.TOPICS, () -> Optional.of(topics()),
                Setup.QUEUES, () -> Optional.of(queues()),
                Setup.USERS, () -> Optional.of(users()).filter(users -> !users.isEmpty()),
                Setup.ACLS,
                        () -> cluster.acls()
                                .map(acls -> AclEntries.write(
                                        acls.stream().filter(scope::has).toList())),
                Setup.QUOTAS, () -> Optional.of(quotas()));
        Map<String, Object> sections = new LinkedHashMap<>();
        if (names.contains(Setup.TOPICS) || names.contains(Setup.QUEUES)) {
            cluster.restrictedUser().ifPresent(user -> sections.put(Setup.VISIBLE_TO, user));
        }
        if (!scope.fields().isEmpty()) {
            sections.put(Setup.SCOPE, scope.fields());
        }
        Setup.SECTIONS.stream()
                .filter(names::contains)
                .forEach(name -> sources.get(name).get().ifPresent(section -> sections.put(name, section)));
        return sections;
    }

    /** The file of a single broker names no replication factor, or a cluster would get topics with one replica from it. */
    private Map<String, Object> topics() {
        boolean isCluster = session.metadata().brokers.size() > 1;
        List<String> names =
                cluster.topics().keySet().stream().filter(scope::hasTopic).toList();
        cluster.loadTopicConfigs(names);
        Map<String, Object> topics = new TreeMap<>();
        names.forEach(name -> {
            TopicListing topic = cluster.topics().get(name);
            Map<String, Object> entry = new LinkedHashMap<>(Map.of("partitions", topic.partitionCount()));
            if (isCluster || topic.replicationFactor() > 1) {
                entry.put("replication-factor", topic.replicationFactor());
            }
            addConfigs(entry, ConfigDiff.own(cluster.topicConfigs(name)));
            topics.put(name, entry);
        });
        return topics;
    }

    private Map<String, Object> queues() {
        Map<String, Object> queues = new TreeMap<>();
        for (String id : cluster.queues().keySet().stream().filter(scope::has).toList()) {
            List<String> topics = cluster.topicsOfQueue(id).stream()
                    .filter(cluster.topics()::containsKey)
                    .toList();
            List<ConfigEntry> all = cluster.groupConfigs(id);
            Map<String, String> configs = ConfigDiff.values(all);
            configs.keySet().retainAll(QueueDefaults.GROUP.keySet());
            configs.putAll(ConfigDiff.own(all));
            Map<String, Object> entry = new LinkedHashMap<>(Map.of("topics", topics));
            addConfigs(entry, configs);
            queues.put(id, entry);
        }
        return queues;
    }

    private Map<String, Object> users() {
        Map<String, Object> users = new TreeMap<>();
        cluster.users().users.stream()
                .filter(user -> scope.has(user.name))
                .forEach(user -> users.put(user.name, Map.of("admin", user.admin)));
        return users;
    }

    private List<Map<String, Object>> quotas() {
        List<Map<String, Object>> quotas = new ArrayList<>();
        cluster.quotas().forEach((owner, limits) -> {
            Map<String, Object> entry = new LinkedHashMap<>(owner.fields());
            limits.forEach((name, limit) -> entry.put(name, scalar(QuotaPlanner.text(name, limit))));
            if (scope.has(owner)) {
                quotas.add(entry);
            }
        });
        quotas.sort(Comparator.comparing(Object::toString));
        return quotas;
    }

    private static void addConfigs(Map<String, Object> entry, Map<String, String> configs) {
        Map<String, Object> values = new TreeMap<>();
        configs.forEach((name, value) -> values.put(name, scalar(ConfigDiff.withUnits(name, value))));
        if (!values.isEmpty()) {
            entry.put("configs", values);
        }
    }

    /** Numbers and flags need no quotes. */
    private static Object scalar(String text) {
        if (text.matches("0|-?[1-9][0-9]{0,14}")) {
            return Long.valueOf(text);
        }
        return text.matches("true|false") ? Boolean.valueOf(text) : text;
    }
}
