package io.minikafka.cli.copy;

import io.minikafka.admin.ConfigEntry;
import io.minikafka.admin.Execution;
import io.minikafka.admin.NewTopic;
import io.minikafka.admin.TopicDescription;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ListOffsets;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.Compression;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.OptionalLong;
import java.util.Set;
import java.util.TreeMap;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The topic that receives a copy: an existing one, or a new one like the source. */
final class TargetTopic {
    private static final String TIMESTAMP_TYPE = "message.timestamp.type";

    /** These configs refer to the source's queues, schema subjects or replicas. */
    private static final Set<String> OF_SOURCE_ONLY = Set.of(
            "retention.consumed.by",
            "confluent.key.schema.validation",
            "confluent.value.schema.validation",
            "schema.validation.content",
            "leader.replication.throttled.replicas",
            "follower.replication.throttled.replicas");

    /** Other values would replace or refuse the timestamps of the records. */
    private static final Map<String, String> KEEPING_TIMESTAMPS =
            Map.of(TIMESTAMP_TYPE, "CreateTime", "message.timestamp.before.max.ms", Long.toString(Long.MAX_VALUE));

    private final Session session;
    private final TopicDescription source;
    private final String name;
    private final Map<String, String> configs = new TreeMap<>(); // including defaults
    private final Map<String, String> toSet = new TreeMap<>();
    private final List<String> notes = new ArrayList<>();
    private final Map<String, String> overrides;
    private int partitions; // 0 until it is known
    private TopicDescription existing; // null until the topic exists

    private TargetTopic(Session session, TopicDescription source, String name, Map<String, String> overrides) {
        this.overrides = overrides;
        this.session = session;
        this.source = source;
        this.name = name;
    }

    /**
     * Changes nothing. Fails if the topic does not fit the source and the options, or cannot be created.
     *
     * @param partitions the number that the user has asked for
     */
    static TargetTopic plan(
            Session session,
            TopicDescription source,
            String name,
            OptionalInt partitions,
            Map<String, String> overrides) {
        TargetTopic target = new TargetTopic(session, source, name, overrides);
        int least = source.partitions().size();
        if (partitions.orElse(least) < least) {
            throw CliException.usage(
                    "--partitions is " + partitions.getAsInt() + "; allowed: at least " + least + ", as in "
                            + source.name(),
                    "");
        }
        target.partitions = partitions.orElse(0);
        try {
            target.load();
            target.checkExisting();
        } catch (CliException e) {
            if (e.exitCode() != ExitCode.NOT_FOUND) {
                throw e;
            }
            target.partitions = partitions.orElse(least);
            target.planNew();
        }
        return target;
    }

    String name() {
        return name;
    }

    int partitions() {
        return partitions;
    }

    boolean exists() {
        return existing != null;
    }

    String topicId() {
        return existing.topicId();
    }

    Map<String, String> configs() {
        return configs;
    }

    int maxMessageBytes() {
        return Integer.parseInt(configs.get("max.message.bytes").strip());
    }

    /** Empty if a partition may have any size. */
    OptionalLong retentionBytes() {
        long bytes = Long.parseLong(configs.get("retention.bytes").strip());
        return bytes >= 0 && configs.get("cleanup.policy").contains("delete")
                ? OptionalLong.of(bytes)
                : OptionalLong.empty();
    }

    /** Empty if the topic stores each batch as it arrives. */
    Optional<Compression> compression() {
        String type = configs.get("compression.type").strip();
        return Stream.of(Compression.values())
                .filter(codec -> type.equals(codec == Compression.NONE ? "uncompressed" : codec.configName()))
                .findAny();
    }

    int level(Compression codec) {
        String level = configs.get("compression." + codec.configName() + ".level");
        return level == null ? codec.defaultLevel() : Integer.parseInt(level.strip());
    }

    /** What the copy does not keep. */
    List<String> notes() {
        return notes;
    }

    boolean replacesTimestamps() {
        return exists() && "LogAppendTime".equals(configs.get(TIMESTAMP_TYPE));
    }

    /** Removes a limit of retention, unless the topic exists or the user has chosen it. Returns whether it did. */
    boolean lift(String config) {
        boolean isFree = !exists() && !overrides.containsKey(config);
        if (isFree) {
            toSet.put(config, "-1");
            configs.put(config, "-1");
        }
        return isFree;
    }

    void create() {
        create(Execution.APPLY);
        session.retrying(this::load);
    }

    /** @param timestamp {@link ListOffsets#EARLIEST} or {@link ListOffsets#LATEST} */
    List<Long> offsets(long timestamp) {
        ListOffsets.Request request = new ListOffsets.Request(
                IsolationLevel.READ_UNCOMMITTED,
                IntStream.range(0, partitions)
                        .mapToObj(partition -> new TopicPartition(name, partition))
                        .map(one -> new ListOffsets.Partition(one, Optional.of(topicId()), timestamp))
                        .toList());
        return List.copyOf(new TreeMap<>(session.offsets(request)).values());
    }

    private TopicDescription load() {
        TopicDescription topic = session.get(session.admin().describeTopic(name));
        int count = topic.partitions().size();
        int least = source.partitions().size();
        if (count < least) {
            throw CliException.failed(
                    "topic " + name + " has " + Amount.count(count, "partition") + "; allowed: at least " + least
                            + ", as in " + source.name(),
                    "copy to a new topic, or run mini-kafka topics grow " + name + " -p " + least);
        }
        if (partitions != 0 && count != partitions) {
            throw CliException.usage(
                    "topic " + name + " exists with " + Amount.count(count, "partition") + ", not with " + partitions,
                    "--partitions applies only to a new topic");
        }
        partitions = count;
        session.get(session.admin().describeConfigs(name)).forEach(one -> configs.put(one.name(), one.value()));
        existing = topic;
        return topic;
    }

    private void checkExisting() {
        overrides.forEach((config, value) -> {
            if (!value.equals(configs.get(config))) {
                throw CliException.usage(
                        "--config applies only to a new topic, and " + name + " exists without " + config + "=" + value,
                        "leave the option out; mini-kafka configs set changes a topic");
            }
        });
    }

    private void planNew() {
        List<String> omitted = new ArrayList<>();
        for (ConfigEntry config : session.get(session.admin().describeConfigs(source.name()))) {
            String key = config.name();
            String needed = KEEPING_TIMESTAMPS.getOrDefault(key, config.value());
            boolean isOwn = config.source() == ConfigEntry.Source.TOPIC;
            boolean isOmitted = !needed.equals(config.value()) || (isOwn && OF_SOURCE_ONLY.contains(key));
            if (isOmitted && !overrides.containsKey(key)) {
                omitted.add(key + "=" + config.value());
            }
            if ((isOwn || isOmitted) && !OF_SOURCE_ONLY.contains(key)) {
                toSet.put(key, needed);
            }
            configs.put(key, config.defaultValue());
        }
        toSet.putAll(overrides);
        configs.putAll(toSet);
        if (!omitted.isEmpty()) {
            notes.add("these configs are not copied: " + String.join(", ", omitted) + "; if " + name
                    + " needs them, run mini-kafka configs set after the copy");
        }
        create(Execution.DRY_RUN);
    }

    /** A source with the default replication factor may want more replicas than there are brokers. So does the target then. */
    private void create(Execution execution) {
        int factor = source.replicationFactor();
        boolean hasAll = source.partitions().get(0).replicas().size() >= factor;
        NewTopic topic = new NewTopic(name, partitions, hasAll ? factor : NewTopic.BROKER_DEFAULT).withConfigs(toSet);
        try {
            session.get(session.admin().createTopics(List.of(topic), execution).all());
        } catch (CliException e) {
            // Another run of this copy may have been quicker.
            if (!e.hasCode(ErrorCode.TOPIC_ALREADY_EXISTS)) {
                throw e;
            }
        }
    }
}
