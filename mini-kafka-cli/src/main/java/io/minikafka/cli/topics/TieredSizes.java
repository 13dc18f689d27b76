package io.minikafka.cli.topics;

import io.minikafka.admin.AdminResults;
import io.minikafka.admin.BucketDescription;
import io.minikafka.admin.ConfigEntry;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Output;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** The tiered topics among some topics, and their sizes in the bucket, as far as the user may see them. */
record TieredSizes(Set<String> topics, Map<String, Long> bytesByTopic) {

    /** The configs of some thousand topics have more values than a client accepts in one response. */
    private static final int TOPICS_PER_REQUEST = 500;

    /** A request that fails leaves its part unknown, because the command can work without it. */
    static TieredSizes of(Session session, Set<String> names) {
        Set<String> tiered = new HashSet<>();
        for (List<String> some : Session.inParts(names, TOPICS_PER_REQUEST)) {
            tiered.addAll(tieredAmong(session, some));
        }
        Optional<BucketDescription> bucket = tiered.isEmpty()
                ? Optional.empty()
                : session.get(session.admin().describeBucket().exceptionally(failure -> Optional.empty()));
        return new TieredSizes(
                tiered, bucket.map(BucketDescription::bytesByTopic).orElse(Map.of()));
    }

    private static List<String> tieredAmong(Session session, List<String> names) {
        AdminResults<String, List<ConfigEntry>> configs = session.admin().describeConfigs(Set.copyOf(names));
        return names.stream()
                .filter(name -> session.get(configs.value(name).exceptionally(failure -> List.of())).stream()
                        .anyMatch(TieredSizes::enablesTiering))
                .toList();
    }

    private static boolean enablesTiering(ConfigEntry config) {
        return config.name().equals("remote.storage.enable")
                && Boolean.parseBoolean(config.value().trim());
    }

    /** For people, below a table with the sizes on disk. */
    void printTo(Output out) {
        topics.stream()
                .sorted()
                .forEach(topic -> out.line(topic + " is tiered: SIZE counts only the disk"
                        + bytesOf(topic)
                                .map(bytes -> ", and the bucket has " + Amount.bytes(bytes))
                                .orElse("")));
    }

    /** Empty if the topic is not tiered, or if the size is unknown. */
    Optional<Long> bytesOf(String topic) {
        return topics.contains(topic) ? Optional.ofNullable(bytesByTopic.get(topic)) : Optional.empty();
    }
}
