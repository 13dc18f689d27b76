package io.minikafka.cli.configs;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.admin.BrokerResource;
import io.minikafka.admin.ConfigChanges;
import io.minikafka.admin.ConfigEntry;
import io.minikafka.admin.Execution;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.api.AlterConfigs;
import io.minikafka.common.api.CheckLoss;
import io.minikafka.common.config.Nearest;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;

/** What a {@code configs} command is about: a topic, a group, the settings of brokers, or the loggers of one. */
final class ConfigTarget {
    private final BrokerOptions brokers;
    private final String topic;
    private final List<String> rest;

    /** @param words the parameters of the command line; the topic is the first one */
    ConfigTarget(BrokerOptions brokers, List<String> words) {
        if (brokers.isGiven() && brokers.group != null) {
            throw CliException.usage("--group cannot be used with an option for brokers", "");
        }
        if (!brokers.isGiven() && brokers.group == null && words.isEmpty()) {
            throw CliException.usage("the topic is missing", "name one, or use --broker");
        }
        if (brokers.id != null && brokers.id < 0) {
            throw CliException.usage("--broker-id is " + brokers.id, "allowed: 0 or more");
        }
        this.brokers = brokers;
        this.topic = isTopic() ? words.get(0) : "";
        this.rest = isTopic() ? words.subList(1, words.size()) : words;
    }

    boolean isBroker() {
        return brokers.isGiven();
    }

    private boolean isTopic() {
        return !isBroker() && brokers.group == null;
    }

    /** Writes the field that names the topic or the group. */
    void writeName(JsonGenerator out) throws IOException {
        if (!isBroker()) {
            out.writeStringField(isTopic() ? "topic" : "groupId", isTopic() ? topic : brokers.group);
        }
    }

    /** For a question to the user. */
    String described() {
        if (!isBroker()) {
            return isTopic() ? "topic " + topic : "group " + brokers.group;
        }
        if (isAllBrokers()) {
            return "all brokers";
        }
        return brokers.id == null ? "the broker" : "broker " + brokers.id;
    }

    /** The parameters after the topic. */
    List<String> rest() {
        return rest;
    }

    /** What {@code configs show} lists. */
    List<ConfigEntry> entries(Session session) {
        if (brokers.group != null) {
            return session.get(session.admin().describeGroupConfigs(brokers.group));
        }
        if (!isBroker()) {
            return session.getOfTopic(topic, session.admin().describeConfigs(topic));
        }
        return session.get(
                isAllBrokers()
                        ? session.admin().describeBrokerConfigs()
                        : session.admin().describeBrokerConfigs(resource(session)));
    }

    /** The values that a change concerns: for all brokers, they are not those that one broker has for itself. */
    List<ConfigEntry> changeable(Session session) {
        return isAllBrokers()
                ? session.get(session.admin().describeBrokerConfigs(BrokerResource.ALL))
                : entries(session);
    }

    void alter(Session session, ConfigChanges changes, Execution execution) {
        if (isBroker()) {
            session.get(session.admin().alterBrokerConfigs(resource(session), changes, execution));
        } else if (brokers.group != null) {
            session.get(session.admin().alterGroupConfigs(brokers.group, changes, execution));
        } else {
            session.getOfTopic(
                    topic,
                    session.admin()
                            .alterConfigs(Map.of(topic, changes), execution)
                            .value(topic));
        }
    }

    CheckLoss.Request lossCheck(ConfigChanges changes) {
        List<String> unset = List.copyOf(changes.toUnset());
        List<AlterConfigs.Topic> named = isBroker()
                ? List.of()
                : List.of(new AlterConfigs.Topic(isTopic() ? topic : brokers.group, changes.toSet(), unset));
        List<AlterConfigs.Broker> settings = isBroker()
                ? List.of(new AlterConfigs.Broker(
                        brokers.id == null ? OptionalInt.empty() : OptionalInt.of(brokers.id),
                        brokers.loggers,
                        changes.toSet(),
                        unset))
                : List.of();
        return new CheckLoss.Request(
                isTopic() ? named : List.of(),
                isTopic() ? List.of() : named,
                settings,
                List.of(),
                List.of(),
                List.of());
    }

    private boolean isAllBrokers() {
        return brokers.settings && !brokers.loggers && brokers.id == null;
    }

    private BrokerResource resource(Session session) {
        if (brokers.loggers) {
            return BrokerResource.loggersOf(brokers.id == null ? onlyBroker(session) : brokers.id);
        }
        return brokers.id == null ? BrokerResource.ALL : BrokerResource.of(brokers.id);
    }

    private static int onlyBroker(Session session) {
        List<Integer> ids =
                session.metadata().brokers.stream().map(broker -> broker.id).toList();
        if (ids.size() != 1) {
            throw CliException.usage("each broker has loggers of its own", "add --broker-id with one of " + ids);
        }
        return ids.get(0);
    }

    /** @throws CliException if there is no config of this name; it suggests the most similar one */
    void requireName(String name, List<ConfigEntry> entries) {
        List<String> names = entries.stream().map(ConfigEntry::name).toList();
        if (!names.contains(name)) {
            String options = brokers.loggers ? "--loggers" : isBroker() ? "--broker" : "--group GROUP";
            throw CliException.notFound(
                    (isBroker() ? "the broker" : described())
                            + (brokers.loggers ? " has no logger " : " has no config ")
                            + name,
                    Nearest.settingHint(
                            name, names, "mini-kafka configs show " + (isTopic() ? topic : options) + " lists them"));
        }
    }
}
