package io.minikafka.broker.config.kafka;

import io.minikafka.broker.config.kafka.Variables.Variable;
import io.minikafka.common.config.ConfigException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/** The variables of brokers that ran with ZooKeeper, as in wurstmeister's image and in older ones of Confluent and Bitnami. */
public final class ZooKeeperVariables {
    public static final List<String> CONNECT = List.of("KAFKA_ZOOKEEPER_CONNECT", "KAFKA_CFG_ZOOKEEPER_CONNECT");

    /** The former settings of Kafka whose variables follow the rules of this class. */
    static final List<String> READ_NAMES = List.of("zookeeper.connect", "host.name", "advertised.host.name");

    private static final List<String> REPLICAS = List.of(
            "default.replication.factor",
            "min.insync.replicas",
            "offsets.topic.replication.factor",
            "transaction.state.log.replication.factor",
            "transaction.state.log.min.isr");

    private static final Pattern SEVERAL = Pattern.compile("[2-9]|[1-9]\\d+");

    /** The ids and host names of a cluster are a series, such as 1, 2, 3 or 101, 102, 103. This is a later number of one. */
    private static final String LATER = "(\\d*0)?[2-9]";

    private static final Pattern LATER_HOST = Pattern.compile("(?i)(^|//)[a-z][a-z_-]*" + LATER + "($|[.:])");
    private static final Pattern LATER_PORT = Pattern.compile("(^|:)909[3-9]\\b");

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
        return given.stream()
                .filter(each -> REPLICAS.contains(each.name())
                        && SEVERAL.matcher(each.value().strip()).matches())
                .findFirst()
                .map(ZooKeeperVariables::shown)
                .or(() -> signOfSeries(given));
    }

    /** An id alone is no sign, because Confluent's example of a single broker has the id 2. */
    private Optional<String> signOfSeries(List<Variable> given) {
        List<Variable> addresses = given.stream()
                .filter(each -> each.name().startsWith("advertised."))
                .toList();
        Optional<Variable> host = find(addresses, LATER_HOST);
        Optional<Variable> id = given.stream()
                .filter(each -> Synonyms.settingOf(each.name()).equals("broker.id"))
                .findFirst();
        if (id.isEmpty()) { // ZooKeeper would hand out the ids
            return host.filter(found -> found.value().contains("kafka")).map(ZooKeeperVariables::shown);
        }
        if (!id.get().value().strip().matches(LATER)) {
            return Optional.empty();
        }
        boolean hasFirstPort = addresses.stream().anyMatch(each -> each.value().contains(":9092"));
        return host.or(() -> hasFirstPort ? Optional.empty() : find(addresses, LATER_PORT))
                .map(ZooKeeperVariables::shown)
                .or(() -> signOfZooKeeper(addresses.isEmpty()))
                .map(sign -> shown(id.get()) + " together with " + sign);
    }

    /** In Bitnami's example of a cluster, the brokers differ only in their ids. The other images need an address. */
    private Optional<String> signOfZooKeeper(boolean isWithoutAddress) {
        if (environment.get(connect().orElseThrow()).contains(",")) {
            return Optional.of("several ZooKeeper servers");
        }
        return isWithoutAddress && Bitnami.hasPrefixedVariable(environment)
                ? Optional.of("the lack of an advertised address")
                : Optional.empty();
    }

    private static Optional<Variable> find(List<Variable> variables, Pattern value) {
        return variables.stream()
                .filter(each -> value.matcher(each.value().strip()).find())
                .findFirst();
    }

    private static String shown(Variable given) {
        return given.name() + "=" + given.value() + " from " + given.variable();
    }
}
