package io.minikafka.broker.config;

import io.minikafka.broker.config.Variables.Variable;
import io.minikafka.common.config.ConfigException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The variables of brokers that ran with ZooKeeper, as in wurstmeister's image and in older ones of Confluent and Bitnami. */
public final class ZooKeeperVariables {
    public static final List<String> CONNECT = List.of("KAFKA_ZOOKEEPER_CONNECT", "KAFKA_CFG_ZOOKEEPER_CONNECT");

    private static final List<String> REPLICAS = List.of(
            "default.replication.factor",
            "min.insync.replicas",
            "offsets.topic.replication.factor",
            "transaction.state.log.replication.factor",
            "transaction.state.log.min.isr");

    private static final Pattern SEVERAL = Pattern.compile("[2-9]|[1-9]\\d+");

    /** The ids of a cluster are a series, such as 1, 2, 3 or 101, 102, 103. A single broker seldom has a later one. */
    private static final Pattern LATER_ID = Pattern.compile("(\\d*0)?[2-9]");

    private static final Pattern REPLICATED_TOPIC = Pattern.compile(":\\d+:(" + SEVERAL + ")");

    /** The settings that Kafka had before listeners. Clients use KAFKA_PORT, too. */
    private static final List<OldName> ADDRESSES = List.of(
            new OldName("KAFKA_ADVERTISED_HOST_NAME", "advertised.host", "advertised.listeners"),
            new OldName("KAFKA_CFG_ADVERTISED_HOST_NAME", "advertised.host", "advertised.listeners"),
            new OldName("KAFKA_ADVERTISED_PORT", "advertised.port", "advertised.listeners"),
            new OldName("KAFKA_CFG_ADVERTISED_PORT", "advertised.port", "advertised.listeners"),
            new OldName("KAFKA_HOST_NAME", "host", "listeners"),
            new OldName("KAFKA_PORT", "port", "listeners"),
            new OldName("KAFKA_CFG_PORT", "port", "listeners"));

    private final Map<String, String> environment;

    /** @param successor the setting of Kafka that has replaced it */
    private record OldName(String variable, String setting, String successor) {}

    public ZooKeeperVariables(Map<String, String> environment) {
        this.environment = environment;
    }

    /** The variable that names a ZooKeeper. */
    private Optional<String> connect() {
        return CONNECT.stream().filter(this::isSet).findFirst();
    }

    private boolean isSet(String variable) {
        return !environment.getOrDefault(variable, "").isBlank();
    }

    /** The addresses in Kafka's former settings. As in Kafka, they apply only if the settings of listeners do not replace them. */
    public List<Variable> addresses(Map<String, String> given, boolean isInImage) {
        List<Variable> defaults = new ArrayList<>();
        for (OldName old : ADDRESSES) {
            boolean isForBroker = connect().isPresent() || (isInImage && old.setting.startsWith("advertised."));
            String value = environment.get(old.variable);
            if (isForBroker
                    && isSet(old.variable)
                    && !Variables.isServicePort(old.variable, value)
                    && !given.containsKey(old.successor)) {
                defaults.add(new Variable(old.variable, old.setting, value));
            }
        }
        return defaults;
    }

    /**
     * Refuses a broker that expects ZooKeeper to make it a member of a cluster. Each such broker would be a cluster of its own.
     *
     * @param given the settings that Kafka would have got, too
     * @return a warning if the broker starts alone
     * @throws ConfigException if the settings show that there are other brokers
     */
    public Optional<String> requireSingleBroker(List<Variable> given) {
        return connect().map(connect -> {
            Optional<String> sign = signOfCluster(given);
            if (sign.isPresent()) {
                throw new ConfigException(
                        connect + " is set, and " + sign.get() + " suggests that ZooKeeper is to join this"
                                + " broker with others. Mini Kafka does not use ZooKeeper, so each broker would be a cluster of its own."
                                + " Give all brokers the same MINI_KAFKA_CLUSTER_BROKERS=HOST:PORT,HOST:PORT,…, or remove "
                                + connect
                                + " if this is the only broker");
            }
            return connect
                    + " has no effect: this broker runs alone. Several brokers need MINI_KAFKA_CLUSTER_BROKERS to form a"
                    + " cluster";
        });
    }

    private Optional<String> signOfCluster(List<Variable> given) {
        Stream<String> ofSettings = given.stream()
                .filter(each -> REPLICAS.contains(each.name())
                        ? SEVERAL.matcher(each.value().strip()).matches()
                        : Synonyms.settingOf(each.name()).equals("broker.id")
                                && LATER_ID.matcher(each.value().strip()).matches())
                .map(each -> each.name() + "=" + each.value() + " from " + each.variable());
        Stream<String> ofTopics = Stream.of("KAFKA_CREATE_TOPICS")
                .filter(topics -> REPLICATED_TOPIC
                        .matcher(environment.getOrDefault(topics, ""))
                        .find())
                .map(topics -> "a topic with several replicas in " + topics);
        return Stream.concat(ofSettings, ofTopics).findFirst();
    }
}
