package io.minikafka.broker.metadata;

import java.util.Collections;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

/**
 * The broker settings that were changed while the brokers ran: Kafka's dynamic broker configs. Immutable.
 *
 * @param byBroker sorted by broker id, where {@link #ALL} stands for all brokers; none of the maps is empty
 */
public record BrokerConfigs(Map<Integer, Map<String, String>> byBroker) {
    /** In place of a broker id: the defaults of all brokers. */
    public static final int ALL = -1;

    public static final String MIN_INSYNC_REPLICAS = "min.insync.replicas";
    public static final String UNCLEAN_ELECTION = "unclean.leader.election.enable";
    public static final String OFFSETS_RETENTION = "offsets.retention.minutes";
    public static final String BUCKET_HISTORY = "bucket.history.ms";
    public static final String DELETION_PAUSED = "deletion.paused";

    /** The leaders and the controller must agree on these topic defaults, so a single broker cannot have its own. */
    public static final Set<String> SHARED = Set.of(MIN_INSYNC_REPLICAS, UNCLEAN_ELECTION);

    public static final BrokerConfigs EMPTY = new BrokerConfigs(Map.of());

    public BrokerConfigs {
        Map<Integer, Map<String, String>> sorted = new TreeMap<>();
        for (Map.Entry<Integer, Map<String, String>> broker : byBroker.entrySet()) {
            if (!broker.getValue().isEmpty()) {
                sorted.put(broker.getKey(), Collections.unmodifiableMap(new TreeMap<>(broker.getValue())));
            }
        }
        byBroker = Collections.unmodifiableMap(sorted);
    }

    public boolean isEmpty() {
        return byBroker.isEmpty();
    }

    /** What is set for exactly this broker, or for {@link #ALL}. */
    public Map<String, String> of(int broker) {
        return byBroker.getOrDefault(broker, Map.of());
    }

    /** The value of the broker, or else that of all brokers. */
    public Optional<String> value(int broker, String name) {
        return Optional.ofNullable(of(broker).getOrDefault(name, of(ALL).get(name)));
    }

    /** Whether brokers delete only what a client asks them to. */
    public boolean pausesDeletion() {
        return TopicImage.isTrue(of(ALL), DELETION_PAUSED);
    }

    /** Returns these configs with {@code configs} in place of all those of the broker. */
    public BrokerConfigs with(int broker, Map<String, String> configs) {
        Map<Integer, Map<String, String>> changed = new HashMap<>(byBroker);
        changed.put(broker, configs);
        return new BrokerConfigs(changed);
    }

    /** Returns these configs without those of other brokers. */
    public BrokerConfigs only(int broker) {
        return EMPTY.with(ALL, of(ALL)).with(broker, of(broker));
    }

    /** The topic as leaders and the controller see it: with the {@link #SHARED} defaults that it does not set. Not to be stored. */
    public TopicImage withSharedDefaults(TopicImage topic) {
        if (Collections.disjoint(SHARED, of(ALL).keySet())) {
            return topic;
        }
        Map<String, String> configs = new HashMap<>(of(ALL));
        configs.keySet().retainAll(SHARED);
        if (topic.isInternal()) {
            configs.remove(MIN_INSYNC_REPLICAS); // they have settings of their own
        }
        configs.putAll(topic.configs());
        return topic.withConfigs(configs);
    }
}
