package io.minikafka.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.admin.AdminConfig;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.topic.config.GroupConfigKeys;
import io.minikafka.broker.topic.config.TopicConfig;
import io.minikafka.common.client.ClientConfig;
import io.minikafka.common.config.Key;
import io.minikafka.common.serialization.SchemaSettings;
import io.minikafka.consumer.ConsumerConfig;
import io.minikafka.consumer.ShareConsumerConfig;
import io.minikafka.producer.ProducerConfig;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

final class ConfigDocTest {
    private static final String FILE = "docs/reference/settings.md";

    private static final String HEAD = """
            # Settings

            <!-- Generated from the keys; do not edit. See docs/internals/building.md. -->

            A *setting* belongs to a [broker](#broker) or to one of Mini Kafka's own [clients](#all-clients). A *config* belongs to a [topic](#topic) or a
            [group](#group). Names that also exist in Apache Kafka have the same meaning here. A default of "none" means that the value is unset.

            An `int` has 32 bits and a `long` 64, and "unlimited" is the largest value of the type. Lists are comma-separated. Names that end in
            `.ms` are in milliseconds, and those in `.bytes` in bytes.

            The value of a setting can contain `${file:PATH}`, which is replaced by the content of that file, and `${env:NAME}`, which is replaced by that
            environment variable. The values of `fetch.search` and `fetch.where` are always taken literally.
            """;

    @Test
    void theFileSaysWhatTheTablesSay() throws IOException {
        String expected = HEAD
                + chapter("Broker", """
                        The broker reads its settings from a file, environment variables, `--set key=value` and flags. Each source overrides the ones
                        before it; see [Running a broker](../operate/running.md#configure-the-broker). If any setting is unknown or invalid, the broker reports all problems
                        and does not start. It also accepts the names in [Kafka's settings](kafka-settings.md).""", BrokerConfig.KEYS)
                + chapter("Topic", """
                        Set topic configs when you create the topic (`configs` of `createTopics`), or change them later with `mini-kafka configs set` or
                        `alterConfigs`. Most of them override a [broker setting](#broker), whose row gives the meaning, the default and the range.""", TopicConfig.KEYS)
                + chapter("Group", """
                        Change group configs with `mini-kafka queues set`, `kafka-configs --entity-type groups` or `alterConfigs`. You can set them before
                        the group exists, and they remain after it is deleted. The tables list all group configs of Apache Kafka 4.4.0 and those that
                        Mini Kafka adds. If a config that overrides a broker setting is unset, the broker setting applies.

                        A session timeout must be between `group.min.session.timeout.ms` and `group.max.session.timeout.ms`, and longer than the heartbeat
                        interval. At most 10,000 groups can have configs, and each value is limited to 1 KiB, or 16 KiB for
                        `streams.accepted.grown.topics`. A user with ALTER_CONFIGS on a group can
                        redirect its dead letters to a topic of their own, if they have the [permissions for that](permissions.md#dead-letter-topics).""", GroupConfigKeys.ALL)
                + chapter("All clients", """
                        These settings apply to producers, consumers and admin clients. A client rejects invalid values. It ignores an unknown setting,
                        and logs a warning that suggests the closest known name.""", ClientConfig.KEYS)
                + chapter("Producer", "", without(ClientConfig.KEYS, ProducerConfig.KEYS))
                + chapter("Consumer", "", without(ClientConfig.KEYS, ConsumerConfig.KEYS))
                + chapter(
                        "Share consumer",
                        sharedWithTheConsumer(),
                        ShareConsumerConfig.KEYS.stream()
                                .filter(key -> !ConsumerConfig.KEYS.contains(key))
                                .toList())
                + chapter("Admin client", "", without(ClientConfig.KEYS, AdminConfig.KEYS))
                + chapter("Serializers for schemas", """
                        Add these settings to a producer or consumer that uses the Avro, Protobuf or JSON Schema classes of `mini-kafka-serializers`.
                        See [Java clients](../guides/java-clients.md#use-avro-protobuf-or-json-schema).""", SchemaSettings.KEYS);

        Papers.assertGenerated(FILE, expected);
    }

    private static String sharedWithTheConsumer() {
        return without(ClientConfig.KEYS, ShareConsumerConfig.KEYS).stream()
                .filter(ConsumerConfig.KEYS::contains)
                .map(key -> "`" + key + "`")
                .collect(Collectors.joining(", ", "These settings of the [consumer](#consumer) also apply: ", "."));
    }

    private static String chapter(String title, String text, List<Key<?>> keys) {
        StringBuilder overrides = new StringBuilder();
        List<Key<?>> others = new ArrayList<>();
        for (Key<?> key : keys) {
            overridden(key)
                    .ifPresentOrElse(
                            setting -> overrides.append("| `" + key + "` | `" + setting + "` |\n"),
                            () -> others.add(key));
        }
        return "\n## " + title + "\n\n" + (text.isEmpty() ? "" : text + "\n\n") + ConfigTable.markdown(others)
                + (overrides.isEmpty() ? "" : "\n| key | overrides the broker setting |\n|---|---|\n" + overrides);
    }

    /** The broker setting whose row says everything about this config. */
    private static Optional<Key<?>> overridden(Key<?> config) {
        String name = config.meaning().replaceFirst("^Overrides the broker setting (\\S+) for this \\w+$", "$1");
        return BrokerConfig.KEYS.stream()
                .filter(setting ->
                        setting.name().equals(name) && setting.allowed().equals(config.allowed()))
                .findFirst();
    }

    private static List<Key<?>> without(List<Key<?>> common, List<Key<?>> all) {
        assertThat(all).as("a client has all settings that clients have").containsAll(common);
        return all.stream().filter(key -> !common.contains(key)).toList();
    }
}
