package io.minikafka.broker.topic;

import io.minikafka.broker.config.kafka.KafkaTable;
import io.minikafka.broker.metadata.BrokerConfigs;
import io.minikafka.broker.metadata.MetadataCommand.AlterBrokerConfigs;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.TopicChanges.Mode;
import io.minikafka.broker.topic.config.BrokerSettings;
import io.minikafka.broker.topic.config.DynamicKeys;
import io.minikafka.broker.topic.config.InternalConfigs;
import io.minikafka.broker.topic.config.TieringConfigs;
import io.minikafka.broker.topic.config.TieringSupport;
import io.minikafka.broker.topic.config.TopicConfig;
import io.minikafka.broker.topic.config.TopicDefaults;
import io.minikafka.broker.topic.config.TopicSettings;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Nearest;
import io.minikafka.common.config.Settings;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Alters the settings of brokers that are in {@link DynamicKeys}. Threads: any. */
public record BrokerChanges(
        MetadataStore metadata, BrokerSettings settings, TopicDefaults defaults, InternalConfigs internal) {
    /**
     * Sets and unsets settings, all or none. They are stored, and apply on this broker, when the future completes. Fails with a {@link
     * BrokerException}: KAFKA_INVALID_REQUEST for a setting or a broker that cannot be changed, INVALID_CONFIG for a wrong value.
     *
     * @param broker empty for all brokers
     */
    public CompletableFuture<Void> alterConfigs(
            Access access, OptionalInt broker, Map<String, String> set, Set<String> unset, Mode mode) {
        AlterBrokerConfigs command = new AlterBrokerConfigs(broker.orElse(BrokerConfigs.ALL), set, unset);
        try {
            access.requireCluster(AclOperation.ALTER_CONFIGS);
            check(command);
        } catch (BrokerException e) {
            return CompletableFuture.failedFuture(e);
        }

        return (mode == Mode.VALIDATE
                        ? metadata.check(image -> fitting(command, image))
                        : metadata.decide(image -> fitting(command, image)))
                .thenApply(image -> null);
    }

    private void check(AlterBrokerConfigs command) {
        int broker = command.broker();
        if (broker != BrokerConfigs.ALL
                && broker != defaults.brokerId()
                && !metadata.brokers().containsKey(broker)) {
            throw refusal(
                    ErrorCode.KAFKA_INVALID_REQUEST,
                    command,
                    "there is no such broker; allowed: "
                            + (metadata.isCluster() ? metadata.brokers().keySet() : Set.of(defaults.brokerId())));
        }
        command.unset().forEach(name -> requireDynamic(command, name));
        command.set().forEach((name, value) -> {
            requireDynamic(command, name);
            if (broker != BrokerConfigs.ALL
                    && (BrokerConfigs.SHARED.contains(name) || name.equals(BrokerConfigs.DELETION_PAUSED))) {
                throw refusal(
                        ErrorCode.INVALID_CONFIG,
                        command,
                        name + " can only be set for all brokers, because they must agree on it");
            }
            if (command.unset().contains(name)) {
                throw refusal(ErrorCode.INVALID_CONFIG, command, name + " is both set and unset; allowed: one of them");
            }
            if (value.length() > TopicConfig.MAX_VALUE_CHARS) {
                throw refusal(
                        ErrorCode.INVALID_CONFIG,
                        command,
                        name + " has " + value.length() + " characters; allowed: " + TopicConfig.MAX_VALUE_CHARS);
            }
        });
        try {
            Settings.parse(DynamicKeys.ALL, command.set());
        } catch (ConfigException e) {
            throw refusal(ErrorCode.INVALID_CONFIG, command, e.getMessage().replace(System.lineSeparator(), "; "));
        }
    }

    /** A name that exists gets no hint by its spelling: log.retention.hours would lead to log.retention.bytes. */
    private void requireDynamic(AlterBrokerConfigs command, String name) {
        List<String> dynamic = DynamicKeys.ALL.stream().map(Key::name).toList();
        if (dynamic.contains(name)) {
            return;
        }
        String problem = TopicSettings.ALL.stream()
                .filter(setting -> setting.topicKey().name().equals(name))
                .map(setting -> " is a config of topics; their default is "
                        + setting.brokerKey().name())
                .findFirst()
                .orElseGet(() -> exists(name)
                        ? " cannot be changed while the broker runs; allowed: the defaults of topic configs, such as"
                                + " log.retention.ms, the other settings that govern deletion, and the rates of replication throttles. Other settings are read when it starts"
                        : " is not a setting" + Nearest.settingSuffix(name, dynamic));
        throw refusal(ErrorCode.KAFKA_INVALID_REQUEST, command, name + problem);
    }

    private boolean exists(String name) {
        return settings.key(name).isPresent() || KafkaTable.broker().find(name).isPresent();
    }

    /** Returns the command if the new defaults fit each other, and the configs that topics have. */
    private AlterBrokerConfigs fitting(AlterBrokerConfigs command, MetadataImage image) {
        int broker = command.broker() == BrokerConfigs.ALL ? defaults.brokerId() : command.broker();
        TieringSupport tiering = defaults.tiering();
        TopicDefaults ofBroker = new TopicDefaults(broker, defaults.atStart(), tiering);
        Map<String, String> before = ofBroker.with(image.brokerConfigs());
        Map<String, String> after = ofBroker.with(command.applyTo(image).brokerConfigs());
        if (!after.equals(before)) {
            TopicConfig.of("with the new defaults", Map.of(), after);
            try {
                tiering.checkDefaults(after);
            } catch (ConfigException e) {
                throw refusal(ErrorCode.INVALID_CONFIG, command, e.getMessage());
            }
            for (TopicImage topic : image.topics().values()) {
                Map<String, String> configs = internal.of(topic);
                TopicConfig.of(topic.name(), configs, after);
                TieringConfigs.requireNoNewProblem(
                        topic.name(), tiering.problems(configs, before), tiering.problems(configs, after));
            }
        }
        return command;
    }

    private static BrokerException refusal(ErrorCode code, AlterBrokerConfigs command, String problem) {
        String whom = command.broker() == BrokerConfigs.ALL ? "all brokers" : "broker " + command.broker();
        return BrokerException.ofElement(code, whom + ": " + problem);
    }
}
