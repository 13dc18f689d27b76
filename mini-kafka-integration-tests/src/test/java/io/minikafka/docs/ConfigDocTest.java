package io.minikafka.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.admin.AdminConfig;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.topic.config.GroupConfigKeys;
import io.minikafka.broker.topic.config.TopicConfig;
import io.minikafka.common.client.ClientConfig;
import io.minikafka.common.config.ConfigTable;
import io.minikafka.common.config.Key;
import io.minikafka.common.serialization.SchemaSettings;
import io.minikafka.consumer.ConsumerConfig;
import io.minikafka.consumer.ShareConsumerConfig;
import io.minikafka.producer.ProducerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ConfigDocTest {
    private static final String FILE = "docs/reference/settings.md";

    private static final String HEAD = """
            # Settings

            <!-- Generated from BrokerConfig.KEYS, TopicConfig.KEYS, GroupConfigKeys.ALL, ClientConfig.KEYS, ProducerConfig.KEYS,
            ConsumerConfig.KEYS, ShareConsumerConfig.KEYS, AdminConfig.KEYS and SchemaSettings.KEYS. Do not edit. To regenerate:
            mvn -B -pl mini-kafka-integration-tests -am test -Dtest=ConfigDocTest -Dsurefire.failIfNoSpecifiedTests=false -Dminikafka.writeDocs=true
            -->

            A *setting* belongs to a [broker](#broker) or to one of Mini Kafka's own [clients](#all-clients). A *config* belongs to a [topic](#topic) or a
            [group](#group). Names that also exist in Apache Kafka have the same meaning here. A default of "none" means that the value is unset.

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
                        `alterConfigs`. Most of them override a [broker setting](#broker), whose row describes the meaning and the default.""", TopicConfig.KEYS)
                + chapter("Group", """
                        Change group configs with `mini-kafka queues set`, `kafka-configs --entity-type groups` or `alterConfigs`. You can set them before
                        the group exists, and they remain after it is deleted. The table lists all group configs of Apache Kafka 4.3.1 and those that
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
                + chapter("Share consumer", "", without(ClientConfig.KEYS, ShareConsumerConfig.KEYS))
                + chapter("Admin client", "", without(ClientConfig.KEYS, AdminConfig.KEYS))
                + chapter("Serializers for schemas", """
                        Add these settings to a producer or consumer that uses the Avro, Protobuf or JSON Schema classes of `mini-kafka-serializers`.
                        See [Java clients](../guides/java-clients.md#use-avro-protobuf-or-json-schema).""", SchemaSettings.KEYS);

        if (Boolean.getBoolean("minikafka.writeDocs")) {
            Files.createDirectories(Papers.file("docs"));
            Files.writeString(Papers.file(FILE), expected);
        }

        assertThat(Papers.read(FILE)).isEqualTo(expected);
    }

    private static String chapter(String title, String text, List<Key<?>> keys) {
        return "\n## " + title + "\n\n" + (text.isEmpty() ? "" : text + "\n\n") + ConfigTable.markdown(keys);
    }

    private static List<Key<?>> without(List<Key<?>> common, List<Key<?>> all) {
        assertThat(all).as("a client has all settings that clients have").containsAll(common);
        return all.stream().filter(key -> !common.contains(key)).toList();
    }
}
