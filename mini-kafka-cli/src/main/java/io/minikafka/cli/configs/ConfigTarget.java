package io.minikafka.cli.configs;

import io.minikafka.admin.ConfigEntry;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.common.config.Nearest;
import java.util.List;

/** What a {@code configs} command is about: a topic, or with {@code --broker} the broker. */
final class ConfigTarget {
    private final String topic;

    /** @param words the parameters of the command line; the topic is the first one */
    ConfigTarget(boolean broker, List<String> words) {
        if (!broker && words.isEmpty()) {
            throw CliException.usage("the topic is missing", "name one, or use --broker");
        }
        this.topic = broker ? "" : words.get(0);
    }

    boolean isBroker() {
        return topic.isEmpty();
    }

    String topic() {
        return topic;
    }

    String shown() {
        return isBroker() ? "the broker" : "topic " + topic;
    }

    List<ConfigEntry> entries(Session session) {
        return isBroker()
                ? session.get(session.admin().describeBrokerConfigs())
                : session.getOfTopic(topic, session.admin().describeConfigs(topic));
    }

    /** @throws CliException for the broker, whose settings only change with a restart */
    void requireTopic() {
        if (isBroker()) {
            throw new CliException(
                    ExitCode.FAILED,
                    "the settings of the broker only change when it is started, in its file (--config) or with --set",
                    "mini-kafka configs show --broker shows where each comes from");
        }
    }

    /** @throws CliException if there is no config of this name; it suggests the most similar one */
    void requireName(String name, List<ConfigEntry> entries) {
        List<String> names = entries.stream().map(ConfigEntry::name).toList();
        if (!names.contains(name)) {
            throw new CliException(
                    ExitCode.NOT_FOUND,
                    shown() + " has no config " + name,
                    Nearest.settingHint(
                            name,
                            names,
                            "mini-kafka configs show " + (isBroker() ? "--broker" : topic) + " lists them"));
        }
    }
}
