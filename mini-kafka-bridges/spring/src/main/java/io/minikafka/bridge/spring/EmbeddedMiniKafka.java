package io.minikafka.bridge.spring;

import io.minikafka.test.MiniKafkaCluster;
import io.minikafka.test.bridge.KafkaSettings;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Function;
import org.apache.kafka.clients.admin.AdminClient;
import org.apache.kafka.clients.admin.NewTopic;
import org.apache.kafka.clients.consumer.Consumer;
import org.apache.kafka.common.KafkaException;
import org.apache.kafka.common.TopicPartition;
import org.springframework.kafka.test.EmbeddedKafkaBroker;

/**
 * What Spring's two kinds of embedded broker have in common. The subclasses differ in their defaults.
 *
 * <p>Threads: one configures, starts and destroys it; any may use it.
 */
public abstract class EmbeddedMiniKafka implements EmbeddedKafkaBroker {
    private final int count;
    private final int partitions;
    private final Set<String> topics = ConcurrentHashMap.newKeySet();
    private final Map<String, String> properties = new HashMap<>();
    private int[] ports;
    private int adminTimeoutSeconds = DEFAULT_ADMIN_TIMEOUT;
    private String brokerListProperty = "spring.kafka.bootstrap-servers"; // null to ask the system property
    private volatile MiniKafkaCluster cluster; // null unless it runs

    /**
     * Prepares the brokers, without starting them.
     *
     * @param topics null for none
     */
    protected EmbeddedMiniKafka(int count, int partitions, String[] topics) {
        this.count = count;
        this.partitions = partitions;
        this.ports = new int[count];
        this.topics.addAll(topics == null ? List.of() : List.of(topics));
    }

    /** Completes the settings of a broker with the defaults of this kind, {@code listeners} among them. */
    protected abstract void complete(Map<String, String> settings, int index, int port);

    @Override
    public EmbeddedKafkaBroker brokerProperties(Map<String, String> added) {
        for (Map.Entry<String, ?> property : added.entrySet()) { // Spring casts a Properties object to this type
            brokerProperty(property.getKey(), property.getValue());
        }
        return this;
    }

    public EmbeddedKafkaBroker brokerProperty(String name, Object value) {
        properties.put(
                name,
                value instanceof Class<?> type
                        ? type.getName()
                        : String.valueOf(value).strip());
        return this;
    }

    @Override
    public EmbeddedKafkaBroker kafkaPorts(int... wanted) {
        if (wanted.length != count) {
            throw new IllegalArgumentException("the ports are " + Arrays.toString(wanted)
                    + "; allowed: one for each of the " + count + " brokers, with 0 for a free port");
        }
        ports = wanted.clone();
        return this;
    }

    @Override
    public EmbeddedKafkaBroker brokerListProperty(String name) {
        brokerListProperty = name;
        return this;
    }

    /** Sets how long {@code addTopics} may take. */
    public EmbeddedKafkaBroker adminTimeout(int seconds) {
        adminTimeoutSeconds = seconds;
        return this;
    }

    public void setAdminTimeout(int seconds) {
        adminTimeout(seconds);
    }

    /** Starts the brokers, unless they run, and puts their addresses into system properties. */
    @Override
    public void afterPropertiesSet() {
        if (cluster != null) {
            return;
        }
        List<Map<String, String>> settings = new ArrayList<>();
        for (int index = 0; index < count; index++) {
            settings.add(settingsOf(index));
        }
        MiniKafkaCluster started = MiniKafkaCluster.start(settings);
        try {
            topics.forEach(topic -> started.createTopic(topic, partitions, count));
        } catch (Throwable t) {
            started.close();
            throw t;
        }
        cluster = started;
        addressProperties().forEach(name -> System.setProperty(name, started.bootstrapServers()));
    }

    private Map<String, String> settingsOf(int index) {
        Map<String, String> settings = new HashMap<>(properties);
        if (count > 1 || !(settings.containsKey("broker.id") || settings.containsKey("node.id"))) {
            settings.remove("node.id");
            settings.put("broker.id", Integer.toString(index));
        }
        settings.putIfAbsent("num.partitions", Integer.toString(partitions));
        complete(settings, index, ports[index]);
        return KafkaSettings.adapt(settings);
    }

    /** The names of the system properties that get the addresses of the brokers. */
    protected final List<String> addressProperties() {
        String own = brokerListProperty == null ? System.getProperty(BROKER_LIST_PROPERTY) : brokerListProperty;
        return own == null ? List.of(SPRING_EMBEDDED_KAFKA_BROKERS) : List.of(SPRING_EMBEDDED_KAFKA_BROKERS, own);
    }

    protected final int count() {
        return count;
    }

    /** The ports that were asked for, with 0 for a free one. */
    protected final int[] ports() {
        return ports.clone();
    }

    protected final boolean isRunning() {
        return cluster != null;
    }

    protected final EmbeddedCluster cluster() {
        return new EmbeddedCluster(running());
    }

    private MiniKafkaCluster running() {
        MiniKafkaCluster running = cluster;
        if (running == null) {
            throw new IllegalArgumentException(BROKER_NEEDED); // the type that Spring's brokers throw
        }
        return running;
    }

    @Override
    public void destroy() {
        MiniKafkaCluster running = cluster;
        cluster = null;
        if (running != null) {
            running.close();
        }
    }

    @Override
    public String getBrokersAsString() {
        return running().bootstrapServers();
    }

    @Override
    public Set<String> getTopics() {
        return new HashSet<>(topics);
    }

    @Override
    public int getPartitionsPerTopic() {
        return partitions;
    }

    @Override
    public void addTopics(String... names) {
        throwFirst(addTopicsWithResults(names));
    }

    @Override
    public void addTopics(NewTopic... added) {
        throwFirst(addTopicsWithResults(added));
    }

    private static void throwFirst(Map<String, Exception> results) {
        for (Exception failure : results.values()) {
            if (failure != null) {
                throw new KafkaException(failure);
            }
        }
    }

    @Override
    public Map<String, Exception> addTopicsWithResults(String... names) {
        return create(Arrays.stream(names)
                .distinct()
                .map(name -> new NewTopic(name, partitions, (short) count))
                .toList());
    }

    @Override
    public Map<String, Exception> addTopicsWithResults(NewTopic... added) {
        for (NewTopic topic : added) {
            if (topics.contains(topic.name())) {
                throw new IllegalArgumentException("topic already exists: " + topic);
            }
            if (topic.replicationFactor() > count) {
                throw new IllegalArgumentException("topic " + topic.name() + " has the replication factor "
                        + topic.replicationFactor() + "; allowed: at most the number of brokers, which is " + count);
            }
        }
        return create(List.of(added));
    }

    /** The result has null for each topic that was created. */
    private Map<String, Exception> create(List<NewTopic> added) {
        return doWithAdminFunction(admin -> {
            Map<String, Exception> results = new HashMap<>();
            admin.createTopics(added).values().forEach((name, creation) -> results.put(name, failureOf(creation)));
            topics.addAll(results.keySet());
            return results;
        });
    }

    private Exception failureOf(Future<Void> creation) {
        try {
            creation.get(adminTimeoutSeconds, TimeUnit.SECONDS);
            return null;
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            return e;
        } catch (ExecutionException | TimeoutException e) {
            return e;
        }
    }

    /** Lends an admin client without a login to the callback. */
    public void doWithAdmin(java.util.function.Consumer<AdminClient> callback) {
        doWithAdminFunction(admin -> {
            callback.accept(admin);
            return null;
        });
    }

    /** The same, with a result. */
    public <T> T doWithAdminFunction(Function<AdminClient, T> callback) {
        try (AdminClient admin =
                AdminClient.create(Map.of("bootstrap.servers", running().bootstrapServers()))) {
            return callback.apply(admin);
        }
    }

    @Override
    public void consumeFromAllEmbeddedTopics(Consumer<?, ?> consumer) {
        consumeFromAllEmbeddedTopics(consumer, false);
    }

    @Override
    public void consumeFromAllEmbeddedTopics(Consumer<?, ?> consumer, boolean seekToEnd) {
        consumeFromEmbeddedTopics(consumer, seekToEnd, topics.toArray(String[]::new));
    }

    @Override
    public void consumeFromAnEmbeddedTopic(Consumer<?, ?> consumer, String topic) {
        consumeFromEmbeddedTopics(consumer, false, topic);
    }

    @Override
    public void consumeFromAnEmbeddedTopic(Consumer<?, ?> consumer, boolean seekToEnd, String topic) {
        consumeFromEmbeddedTopics(consumer, seekToEnd, topic);
    }

    @Override
    public void consumeFromEmbeddedTopics(Consumer<?, ?> consumer, String... names) {
        consumeFromEmbeddedTopics(consumer, false, names);
    }

    @Override
    public void consumeFromEmbeddedTopics(Consumer<?, ?> consumer, boolean seekToEnd, String... names) {
        List<String> unknown =
                Arrays.stream(names).filter(name -> !topics.contains(name)).toList();
        if (!unknown.isEmpty()) {
            throw new IllegalStateException("the topics " + unknown + " are not in embedded topic list " + topics);
        }
        List<TopicPartition> assigned = FirstAssignment.await(consumer, List.of(names));
        if (seekToEnd) {
            consumer.seekToEnd(assigned);
            assigned.forEach(consumer::position); // now, before the test sends its records
        } else {
            consumer.seekToBeginning(assigned);
        }
    }
}
