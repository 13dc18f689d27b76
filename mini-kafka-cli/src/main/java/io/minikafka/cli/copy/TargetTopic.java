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
import io.minikafka.common.api.ListOffsets;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;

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
    private final CopyJob job;
    private final Map<String, String> configs = new TreeMap<>(); // including defaults
    private final Map<String, String> toSet = new TreeMap<>();
    private final List<String> notes = new ArrayList<>();
    private TopicDescription existing; // null until the topic exists

    private TargetTopic(Session session, CopyJob job) {
        this.session = session;
        this.job = job;
    }

    /** Changes nothing. Fails if the topic does not fit the source and {@code overrides}, or cannot be created. */
    static TargetTopic plan(Session session, CopyJob job, Map<String, String> overrides) {
        TargetTopic target = new TargetTopic(session, job);
        try {
            target.load();
            target.checkExisting(overrides);
        } catch (CliException e) {
            if (e.exitCode() != ExitCode.NOT_FOUND) {
                throw e;
            }
            target.planNew(overrides);
        }
        return target;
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

    /** What the copy does not keep. */
    List<String> notes() {
        return notes;
    }

    void create() {
        create(Execution.APPLY);
        session.retrying(this::load);
    }

    /** @param timestamp {@link ListOffsets#EARLIEST} or {@link ListOffsets#LATEST} */
    List<Long> offsets(long timestamp) {
        ListOffsets.Request request = new ListOffsets.Request(
                IsolationLevel.READ_UNCOMMITTED,
                job.targets().stream()
                        .map(one -> new ListOffsets.Partition(one, Optional.of(topicId()), timestamp))
                        .toList());
        return session.retrying(() -> session.call(request).partitions.stream()
                .map(found -> {
                    if (found.error.isPresent()) {
                        throw session.failure(found.error.get().exception());
                    }
                    return found.offset;
                })
                .toList());
    }

    private TopicDescription load() {
        TopicDescription topic = session.get(session.admin().describeTopic(job.target()));
        int partitions = topic.partitions().size();
        if (partitions != job.partitions()) {
            throw new CliException(
                    ExitCode.FAILED,
                    "topic " + job.target() + " has " + Amount.count(partitions, "partition") + "; allowed: "
                            + job.partitions() + ", as in " + job.source().name()
                            + ", because records keep their partitions",
                    "copy to a new topic"
                            + (partitions < job.partitions()
                                    ? ", or run mini-kafka topics grow " + job.target() + " -p " + job.partitions()
                                    : ""));
        }
        session.get(session.admin().describeConfigs(job.target())).forEach(one -> configs.put(one.name(), one.value()));
        existing = topic;
        return topic;
    }

    private void checkExisting(Map<String, String> overrides) {
        overrides.forEach((name, value) -> {
            if (!value.equals(configs.get(name))) {
                throw CliException.usage(
                        "--config applies only to a new topic, and " + job.target() + " exists without " + name + "="
                                + value,
                        "leave the option out; mini-kafka configs set changes a topic");
            }
        });
        if ("LogAppendTime".equals(configs.get(TIMESTAMP_TYPE))) {
            notes.add("the records get new timestamps, because " + job.target() + " has " + TIMESTAMP_TYPE
                    + "=LogAppendTime");
        }
    }

    private void planNew(Map<String, String> overrides) {
        List<String> omitted = new ArrayList<>();
        for (ConfigEntry config :
                session.get(session.admin().describeConfigs(job.source().name()))) {
            String name = config.name();
            String needed = KEEPING_TIMESTAMPS.getOrDefault(name, config.value());
            boolean isOwn = config.source() == ConfigEntry.Source.TOPIC;
            boolean isOmitted = !needed.equals(config.value()) || (isOwn && OF_SOURCE_ONLY.contains(name));
            if (isOmitted && !overrides.containsKey(name)) {
                omitted.add(name + "=" + config.value());
            }
            if ((isOwn || isOmitted) && !OF_SOURCE_ONLY.contains(name)) {
                toSet.put(name, needed);
            }
            configs.put(name, config.defaultValue());
        }
        toSet.putAll(overrides);
        configs.putAll(toSet);
        if (!omitted.isEmpty()) {
            notes.add("these configs are not copied: " + String.join(", ", omitted) + "; if " + job.target()
                    + " needs them, run mini-kafka configs set after the copy");
        }
        create(Execution.DRY_RUN);
    }

    /** A source with the default replication factor may want more replicas than there are brokers. So does the target then. */
    private void create(Execution execution) {
        int factor = job.source().replicationFactor();
        boolean hasAll = job.source().partitions().get(0).replicas().size() >= factor;
        NewTopic topic = new NewTopic(job.target(), job.partitions(), hasAll ? factor : NewTopic.BROKER_DEFAULT)
                .withConfigs(toSet);
        try {
            session.get(session.admin().createTopics(List.of(topic), execution).all());
        } catch (CliException e) {
            // Another run of this copy may have been quicker.
            if (!(e.getCause() instanceof BrokerException cause && cause.code() == ErrorCode.TOPIC_ALREADY_EXISTS)) {
                throw e;
            }
        }
    }
}
