package io.minikafka.broker.config.kafka;

import io.minikafka.broker.config.kafka.KafkaSetting.Fate;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The fate of each broker config, or of each topic config, of Apache Kafka. Immutable. A table is read at its first use, from
 * a resource of paragraphs. The first line of a paragraph has the fate and the reason of its rows:
 *
 * <pre>
 * refused: Mini Kafka has no such thing.
 *     TYPE NAME = KAFKA'S DEFAULT | ANOTHER VALUE THAT IS ACCEPTED
 *     TYPE NAME
 * </pre>
 */
public final class KafkaTable {
    private final Map<String, KafkaSetting> rows = new LinkedHashMap<>();

    private KafkaTable(List<KafkaSetting> settings) {
        for (KafkaSetting setting : settings) {
            if (rows.put(setting.name(), setting) != null) {
                throw new IllegalStateException(setting.name() + " has two rows");
            }
        }
    }

    public static KafkaTable broker() {
        return OfBroker.TABLE;
    }

    public static KafkaTable topic() {
        return OfTopic.TABLE;
    }

    /** The broker configs of earlier releases, which Kafka has removed. */
    public static KafkaTable formerBroker() {
        return OfFormerBroker.TABLE;
    }

    /** The topic configs of earlier releases, which Kafka has removed. */
    public static KafkaTable formerTopic() {
        return OfFormerTopic.TABLE;
    }

    public Optional<KafkaSetting> find(String name) {
        return Optional.ofNullable(rows.get(name));
    }

    /** In the order of the resource. */
    public Collection<KafkaSetting> rows() {
        return Collections.unmodifiableCollection(rows.values());
    }

    public Set<String> names() {
        return Collections.unmodifiableSet(rows.keySet());
    }

    private static KafkaTable read(String resource) {
        try (InputStream in = KafkaTable.class.getResourceAsStream(resource)) {
            return new KafkaTable(parse(new String(in.readAllBytes(), StandardCharsets.UTF_8)));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<KafkaSetting> parse(String text) {
        List<KafkaSetting> settings = new ArrayList<>();
        String heading = "";
        for (String line : text.lines().toList()) {
            if (line.startsWith(" ")) {
                settings.add(row(heading, line.strip()));
            } else if (!line.isEmpty() && !line.startsWith("#")) {
                heading = line;
            }
        }
        return settings;
    }

    private static KafkaSetting row(String heading, String line) {
        int colon = heading.indexOf(':');
        Fate fate = Arrays.stream(Fate.values())
                .filter(candidate -> candidate.text().equals(heading.substring(0, colon)))
                .findFirst()
                .orElseThrow(() -> new IllegalStateException("no fate in " + heading));
        String[] sides = line.split("=", 2);
        String[] typeAndName = sides[0].strip().split(" ", 2);
        List<String> values = Arrays.stream((sides.length == 1 ? "" : sides[1]).split("\\|", -1))
                .map(String::strip)
                .toList();
        return new KafkaSetting(
                typeAndName[1],
                typeAndName[0],
                values.get(0),
                fate,
                values.subList(1, values.size()),
                heading.substring(colon + 1).strip());
    }

    private static final class OfBroker {
        static final KafkaTable TABLE = read("kafka-broker-configs.txt");
    }

    private static final class OfTopic {
        static final KafkaTable TABLE = read("kafka-topic-configs.txt");
    }

    private static final class OfFormerBroker {
        static final KafkaTable TABLE = read("kafka-former-broker-configs.txt");
    }

    private static final class OfFormerTopic {
        static final KafkaTable TABLE = read("kafka-former-topic-configs.txt");
    }
}
