package io.minikafka.it.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.admin.AdminConfig;
import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.topic.config.GroupConfigKeys;
import io.minikafka.broker.topic.config.TopicConfig;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Key;
import io.minikafka.common.config.Settings;
import io.minikafka.consumer.ConsumerConfig;
import io.minikafka.consumer.ShareConsumerConfig;
import io.minikafka.producer.ProducerConfig;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.apache.kafka.clients.admin.AdminClientConfig;
import org.apache.kafka.common.config.ConfigDef;
import org.apache.kafka.common.config.ConfigDef.ConfigKey;
import org.apache.kafka.coordinator.group.GroupConfig;
import org.apache.kafka.server.config.AbstractKafkaConfig;
import org.apache.kafka.storage.internals.log.LogConfig;
import org.junit.jupiter.api.Test;

/** Compares the range of each number that has a name of Kafka with Kafka's definition, also where that checks only the type. */
final class KafkaRangesTest {
    private static final Set<ConfigDef.Type> NUMERIC =
            Set.of(ConfigDef.Type.SHORT, ConfigDef.Type.INT, ConfigDef.Type.LONG, ConfigDef.Type.DOUBLE);
    private static final List<String> NUMBERS = List.of(
            "-9223372036854775808", "-2", "-1", "0", "0.5", "1", "2", "32767", "2147483647", "9223372036854775807");

    private final Map<String, List<String>> narrower = new TreeMap<>();

    @Test
    void theDocsGiveAReasonForEachRangeThatIsNarrowerThanKafkas() throws IOException {
        compare(AbstractKafkaConfig.CONFIG_DEF, BrokerConfig.KEYS);
        compare(LogConfig.configKeys(), TopicConfig.KEYS);
        compare(GroupConfig.CONFIG_DEF, GroupConfigKeys.ALL);
        compare(org.apache.kafka.clients.producer.ProducerConfig.configDef(), ProducerConfig.KEYS);
        compare(org.apache.kafka.clients.consumer.ConsumerConfig.configDef(), ConsumerConfig.KEYS);
        compare(org.apache.kafka.clients.consumer.ConsumerConfig.configDef(), ShareConsumerConfig.KEYS);
        compare(AdminClientConfig.configDef(), AdminConfig.KEYS);

        assertThat(narrower.keySet()).as("%s", narrower).containsExactlyInAnyOrderElementsOf(documented());
    }

    /** The names in the first column of the table of ranges. */
    private static List<String> documented() throws IOException {
        String page = Files.readString(Path.of("..", "docs", "reference", "kafka-settings.md"));
        return page.substring(page.indexOf("\n## Ranges") + 1)
                .lines()
                .skip(1)
                .takeWhile(line -> !line.startsWith("## "))
                .filter(line -> line.startsWith("| `"))
                .flatMap(line -> Pattern.compile("`([^`]+)`")
                        .matcher(line.split("\\|", -1)[1])
                        .results())
                .map(name -> name.group(1))
                .toList();
    }

    private void compare(ConfigDef ofKafka, List<Key<?>> ours) {
        compare(ofKafka.configKeys(), ours);
    }

    private void compare(Map<String, ConfigKey> ofKafka, List<Key<?>> ours) {
        for (Key<?> key : ours) {
            ConfigKey kafka = ofKafka.get(key.name());
            if (kafka != null && NUMERIC.contains(kafka.type)) {
                List<String> refused = candidates(kafka)
                        .filter(value -> isValid(kafka, value) && !isValid(key, value))
                        .distinct()
                        .toList();
                if (!refused.isEmpty()) {
                    narrower.put(key.name(), refused);
                }
            }
        }
    }

    /** The usual numbers, and the ends of Kafka's range. */
    private static Stream<String> candidates(ConfigKey kafka) {
        Stream<String> ends = Pattern.compile("-?[0-9]+(\\.[0-9]+)?")
                .matcher(String.valueOf(kafka.validator))
                .results()
                .map(MatchResult::group);
        return Stream.concat(NUMBERS.stream(), ends);
    }

    private static boolean isValid(ConfigKey kafka, String value) {
        try {
            Object parsed = ConfigDef.parseType(kafka.name, value, kafka.type);
            if (kafka.validator != null) {
                kafka.validator.ensureValid(kafka.name, parsed);
            }
            return true;
        } catch (org.apache.kafka.common.config.ConfigException e) {
            return false;
        }
    }

    private static boolean isValid(Key<?> ours, String value) {
        try {
            Settings.parse(List.of(ours), Map.of(ours.name(), value));
            return true;
        } catch (ConfigException e) {
            return false;
        }
    }
}
