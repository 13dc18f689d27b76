package io.minikafka.broker.topic;

import io.minikafka.broker.metadata.MetadataStore;
import io.minikafka.broker.metadata.TopicImage;
import io.minikafka.broker.security.Access;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.time.Duration;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The topics of the setting {@code create.topics}. The broker creates them before it serves clients, so that no client has one
 * created with the defaults first.
 *
 * <p>Threads: the one that starts the broker.
 *
 * @param change makes a change of the metadata and waits for it, or throws a {@link BrokerException}
 */
public record InitialTopics(Topics topics, MetadataStore metadata, Consumer<Supplier<CompletableFuture<?>>> change) {
    private static final Logger LOG = LoggerFactory.getLogger(InitialTopics.class);
    private static final Duration PAUSE = Duration.ofMillis(200);
    private static final String POLICY = "cleanup.policy";
    private static final String FORM = "NAME:PARTITIONS:REPLICAS or NAME:PARTITIONS:REPLICAS:CLEANUP_POLICY";
    private static final Pattern TOPIC =
            Pattern.compile("([^:\\s]+)(?::(-1|\\d{1,9})?(?::(-1|\\d{1,9})?(?::([a-z,]*))?)?)?");

    /** The script of wurstmeister's image passes further words on to Kafka's tool, and files use that for more configs. */
    private static final Pattern CONFIG = Pattern.compile("\\s+--config(=|\\s+)");

    /**
     * Parses topics that are separated by semicolons.
     *
     * @throws ConfigException that names the first topic with a wrong form
     */
    public static List<Topics.Spec> parse(String text) {
        return Stream.of(text.split(";", -1))
                .filter(entry -> !entry.isBlank())
                .map(entry -> spec(entry.strip()))
                .toList();
    }

    private static Topics.Spec spec(String entry) {
        List<String> parts = Arrays.asList(CONFIG.split(entry, -1));
        Matcher topic = TOPIC.matcher(parts.get(0));
        if (!topic.matches()) {
            throw refusal(entry, FORM);
        }
        if (List.of("compact", "delete").contains(parts.get(0))) {
            throw refusal(entry, FORM + ". A policy with a comma needs another KAFKA_CREATE_TOPICS_SEPARATOR");
        }
        Map<String, String> configs = new HashMap<>();
        if (topic.group(4) != null && !topic.group(4).isEmpty()) {
            configs.put(POLICY, topic.group(4));
        }
        for (String config : parts.subList(1, parts.size())) {
            String[] sides = config.split("=", 2);
            if (sides.length < 2) {
                throw refusal(entry, "--config NAME=VALUE");
            }
            configs.put(sides[0], sides[1]);
        }
        return new Topics.Spec(topic.group(1), count(topic.group(2)), count(topic.group(3)), Map.copyOf(configs));
    }

    private static int count(String text) {
        return text == null ? -1 : Integer.parseInt(text);
    }

    private static ConfigException refusal(String entry, String allowed) {
        return new ConfigException("create.topics has \"" + entry + "\"; allowed: " + allowed);
    }

    /**
     * Creates those that are missing, and leaves the others as they are.
     *
     * @param patience how long a cluster may have fewer brokers than the topics have replicas
     * @throws ConfigException if a topic cannot be created
     */
    public void create(List<Topics.Spec> specs, Duration patience) {
        long deadlineNanos = System.nanoTime() + patience.toNanos();
        for (Topics.Spec spec : specs) {
            Optional<TopicImage> existing = metadata.image().topic(spec.name());
            if (existing.isEmpty()) {
                create(spec, deadlineNanos);
            } else if (differs(existing.get(), spec)) {
                LOG.warn(
                        "Topic {} exists with other partitions or configs than create.topics gives it, and stays as it is",
                        spec.name());
            }
        }
    }

    private static boolean differs(TopicImage topic, Topics.Spec spec) {
        return (spec.partitions() != -1 && spec.partitions() != topic.partitionCount())
                || !topic.configs().entrySet().containsAll(spec.configs().entrySet());
    }

    private void create(Topics.Spec spec, long deadlineNanos) {
        for (boolean isFirst = true; ; isFirst = false) {
            try {
                change.accept(() -> topics.create(Access.BROKER, spec));
                LOG.info("Created topic {} of create.topics", spec.name());
                return;
            } catch (BrokerException e) {
                if (e.code() == ErrorCode.TOPIC_ALREADY_EXISTS) {
                    return; // another broker of the cluster was quicker
                }
                boolean lacksBrokers = metadata.isCluster() && e.code() == ErrorCode.INVALID_REPLICATION_FACTOR;
                if (!lacksBrokers || System.nanoTime() - deadlineNanos >= 0) {
                    throw new ConfigException("create.topics cannot be obeyed: " + e.getMessage(), e);
                }
                if (isFirst) {
                    LOG.info("Waiting for more brokers, because create.topics has {}", e.getMessage());
                }
                LockSupport.parkNanos(PAUSE.toNanos());
            }
        }
    }
}
