package io.minikafka.cli.configs;

import io.minikafka.admin.BrokerResource;
import io.minikafka.admin.ConfigChanges;
import io.minikafka.admin.ConfigEntry;
import io.minikafka.admin.Execution;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.common.api.Metadata;
import io.minikafka.common.config.Nearest;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** What a {@code configs} command is about: a topic, the settings of brokers, or the loggers of one. */
final class ConfigTarget {
    private final BrokerOptions brokers;
    private final String topic;
    private final List<String> rest;

    /** @param words the parameters of the command line; the topic is the first one */
    ConfigTarget(BrokerOptions brokers, List<String> words) {
        if (!brokers.isGiven() && words.isEmpty()) {
            throw CliException.usage("the topic is missing", "name one, or use --broker");
        }
        if (brokers.id != null && brokers.id < 0) {
            throw CliException.usage("--broker-id is " + brokers.id, "allowed: 0 or more");
        }
        this.brokers = brokers;
        this.topic = isBroker() ? "" : words.get(0);
        this.rest = isBroker() ? words : words.subList(1, words.size());
    }

    boolean isBroker() {
        return brokers.isGiven();
    }

    String topic() {
        return topic;
    }

    /** The parameters after the topic. */
    List<String> rest() {
        return rest;
    }

    /** What {@code configs show} lists. */
    List<ConfigEntry> entries(Session session) {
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
        } else {
            session.getOfTopic(
                    topic,
                    session.admin()
                            .alterConfigs(Map.of(topic, changes), execution)
                            .value(topic));
        }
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
        List<Integer> ids = session.call(new Metadata.Request(Optional.of(List.of()), false)).brokers.stream()
                .map(broker -> broker.id)
                .toList();
        if (ids.size() != 1) {
            throw CliException.usage("each broker has loggers of its own", "add --broker-id with one of " + ids);
        }
        return ids.get(0);
    }

    /** @throws CliException if there is no config of this name; it suggests the most similar one */
    void requireName(String name, List<ConfigEntry> entries) {
        List<String> names = entries.stream().map(ConfigEntry::name).toList();
        if (!names.contains(name)) {
            String options = brokers.loggers ? "--loggers" : "--broker";
            throw new CliException(
                    ExitCode.NOT_FOUND,
                    (isBroker() ? "the broker" : "topic " + topic)
                            + (brokers.loggers ? " has no logger " : " has no config ")
                            + name,
                    Nearest.settingHint(
                            name, names, "mini-kafka configs show " + (isBroker() ? options : topic) + " lists them"));
        }
    }
}
