package io.minikafka.docs;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.admin.AdminConfig;
import io.minikafka.broker.BrokerConfig;
import io.minikafka.broker.topic.GroupConfigKeys;
import io.minikafka.broker.topic.TopicConfig;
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

            This file is made from the tables in the code (`BrokerConfig.KEYS`, `TopicConfig.KEYS`, `GroupConfigKeys.ALL`, `ClientConfig.KEYS`,
            `ProducerConfig.KEYS`, `ConsumerConfig.KEYS`, `ShareConsumerConfig.KEYS`, `AdminConfig.KEYS`, `SchemaSettings.KEYS`); a test fails where it differs. Do not edit it. To write it anew:

                mvn -B -pl mini-kafka-integration-tests -am test -Dtest=ConfigDocTest \\
                    -Dsurefire.failIfNoSpecifiedTests=false -Dminikafka.writeDocs=true

            "none" means that there is no default. Where a setting has Kafka's name it has Kafka's meaning. In place of its value, or of a part of it, a setting of a broker
            or a client can have `${file:PATH}` of a file that contains it, or `${env:NAME}` of an environment variable. `fetch.search` and `fetch.where` are taken as they are.
            """;

    @Test
    void theFileSaysWhatTheTablesSay() throws IOException {
        String expected = HEAD
                + chapter(
                        "Broker",
                        "Given in a file, by variables, with `--set key=value` or by flags; each goes over those before it."
                                + " [kafka-settings.md](kafka-settings.md) has the details, and Kafka's other names. What is unknown or"
                                + " wrong is said all at once, and the broker does not start.",
                        BrokerConfig.KEYS)
                + chapter(
                        "Topic",
                        "Given as `configs` of `createTopics`, changed with `alterConfigs`. Without them the broker's settings hold."
                                + " A config for which the broker has no setting has a default of its own.",
                        TopicConfig.KEYS)
                + chapter(
                        "Group",
                        "Changed with `alterConfigs`, `mini-kafka queues set` or `kafka-configs --entity-type groups`, also before the group"
                                + " exists; they stay when it is deleted. Without them the broker's settings hold. These are all group configs of"
                                + " Apache Kafka 4.3.1, and ours. A session timeout lies between `group.min.session.timeout.ms` and"
                                + " `group.max.session.timeout.ms`, and above the heartbeat interval. At most 10,000 groups have configs, and a value has"
                                + " at most 1 KiB. Who has ALTER_CONFIGS on a group can send its dead records to a topic of their own.",
                        GroupConfigKeys.ALL)
                + chapter(
                        "All clients",
                        "Producers, consumers and admin clients have these, and those of their own below. A key that is unknown is left out"
                                + " with a warning in the log that names the nearest one; a bad value is refused.",
                        ClientConfig.KEYS)
                + chapter("Producer", "", without(ClientConfig.KEYS, ProducerConfig.KEYS))
                + chapter("Consumer", "", without(ClientConfig.KEYS, ConsumerConfig.KEYS))
                + chapter("Share consumer", "", without(ClientConfig.KEYS, ShareConsumerConfig.KEYS))
                + chapter("Admin client", "", without(ClientConfig.KEYS, AdminConfig.KEYS))
                + chapter(
                        "Serializers for schemas",
                        "Settings of a producer or consumer, for the [classes](clients.md#avro-protobuf-and-json-schema) of `mini-kafka-serializers`.",
                        SchemaSettings.KEYS);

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
