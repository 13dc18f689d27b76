package io.minikafka.cli.queues;

import io.minikafka.admin.ConfigChanges;
import io.minikafka.admin.ConfigEntry;
import io.minikafka.admin.Execution;
import io.minikafka.admin.NewTopic;
import io.minikafka.admin.OffsetSpec;
import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.SafeText;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.TopicName;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.config.SettingText;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code queues create}. Each step accepts what exists, so the command can be repeated after a failure. */
@Command(
        name = "create",
        description = {
            "Creates a queue: a share group, its topic, and the topic dlq.TOPIC for dead letters.",
            "The group starts at the earliest record, and honours the headers x-delay and x-deliver-at. A new topic keeps each record until"
                    + " it is finished, and then deletes it. If the queue exists, the command applies "
                    + "the given options and adds any missing queue configs; the records are kept."
        },
        footer = {"Example:", "  mini-kafka queues create mailers jobs --backoff 1s,10s,1m --deliveries 4"})
public final class QueuesCreate implements Callable<Integer> {
    private final Streams streams;

    @Mixin
    private CommonOptions common;

    @Mixin
    private QueueOptions options;

    @Option(
            names = {"-p", "--partitions"},
            paramLabel = "N",
            defaultValue = "-1",
            description = "Number of partitions of a new topic; one serves any number of workers. Default:"
                    + " num.partitions of the broker.")
    private int partitions;

    @Option(
            names = {"-r", "--replication-factor"},
            paramLabel = "N",
            defaultValue = "-1",
            description = "Number of replicas of the new topics. Default: default.replication.factor of the broker.")
    private int replicationFactor;

    @Parameters(index = "0", paramLabel = "GROUP", description = "Id of the share group.")
    private String groupId;

    @Parameters(index = "1", paramLabel = "TOPIC", description = "The topic that producers write to.")
    private String topic;

    public QueuesCreate(Streams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() {
        checkName(groupId);
        try (Session session = new Session(common)) {
            Optional<DescribeQueues.Group> existing =
                    QueueQuery.find(session, List.of(groupId)).stream().findFirst();
            if (existing.isEmpty()) {
                QueueQuery.requireNoConsumerGroup(session, groupId);
            }
            List<ConfigEntry> before = session.get(session.admin().describeGroupConfigs(groupId));
            Map<String, String> configs = configs(before);
            String deadLetters = configs.remove(QueueQuery.DEAD_LETTER_TOPIC);
            if (!deadLetters.isEmpty()) {
                QueueOptions.checkDeadLetterTopic(deadLetters, Set.of(topic));
            }
            session.get(session.admin().alterGroupConfigs(groupId, QueueOptions.setting(configs), Execution.DRY_RUN));

            boolean deletes = provideTopic(session);
            if (!deadLetters.isEmpty()) {
                NewTopic wanted = new NewTopic(deadLetters, 1, replicationFactor);
                QueueOptions.provideDeadLetterTopic(session, wanted, Set.of(topic));
            }
            configs.put(QueueQuery.DEAD_LETTER_TOPIC, deadLetters);
            session.get(session.admin().alterGroupConfigs(groupId, QueueOptions.setting(configs), Execution.APPLY));
            if (existing.map(this::isIdleWithoutTopic).orElse(true)) {
                begin(session, groupId, topic, OffsetSpec.earliest());
            }
            List<ConfigEntry> changed = before.stream()
                    .filter(old -> existing.isPresent()
                            && !configs.getOrDefault(old.name(), old.value()).equals(old.value()))
                    .toList();
            report(existing.isEmpty(), deadLetters, deletes, changed, configs);
            if (!common.json() && existing.filter(this::isBusyWithoutTopic).isPresent()) {
                streams.out()
                        .line(SafeText.of("the queue has workers, and they do not read " + topic
                                + " yet; start one that names it, as in mini-kafka queues work " + groupId + " "
                                + topic));
            }
        }
        return ExitCode.OK;
    }

    public static void checkName(String groupId) {
        if (!groupId.matches("[^,\\s]+")) { // it becomes an element of retention.consumed.by
            throw CliException.usage("the group is '" + groupId + "'", "allowed: a name without commas and spaces");
        }
    }

    /** The options count most, then what is set for the group already, then the defaults of a queue. */
    private Map<String, String> configs(List<ConfigEntry> before) {
        Map<String, String> configs = new HashMap<>(QueueDefaults.GROUP);
        configs.put(QueueQuery.DEAD_LETTER_TOPIC, QueueDefaults.deadLetterTopic(TopicName.check(topic)));
        before.stream()
                .filter(config -> config.source() == ConfigEntry.Source.GROUP)
                .forEach(config -> configs.replace(config.name(), config.value()));
        configs.putAll(options.configs());
        options.deadLetterTopic().ifPresent(name -> configs.put(QueueQuery.DEAD_LETTER_TOPIC, name));
        return configs;
    }

    /** Returns whether the topic deletes finished records. One that keeps them may have other readers, and stays as it is. */
    private boolean provideTopic(Session session) {
        Map<String, String> configs = QueueDefaults.ofTopic(List.of(groupId));
        if (QueueOptions.create(session, new NewTopic(topic, partitions, replicationFactor).withConfigs(configs))) {
            return true;
        }
        List<String> groups = QueueQuery.consumedBy(session, topic);
        if (!groups.isEmpty() && !groups.contains(groupId)) {
            String all = String.join(",", groups) + "," + groupId;
            session.get(session.admin().alterConfigs(topic, ConfigChanges.NONE.set(QueueQuery.CONSUMED_BY, all)));
        }
        return !groups.isEmpty();
    }

    private boolean isIdleWithoutTopic(DescribeQueues.Group group) {
        return group.members.isEmpty() && !QueueQuery.topics(group).contains(topic);
    }

    private boolean isBusyWithoutTopic(DescribeQueues.Group group) {
        return !group.members.isEmpty() && !QueueQuery.topics(group).contains(topic);
    }

    /** Creates the group, so that it can be seen before its first worker comes. */
    public static void begin(Session session, String groupId, String topic, OffsetSpec start) {
        Map<TopicPartition, OffsetSpec> starts = new HashMap<>();
        session.getOfTopic(topic, session.admin().describeTopic(topic))
                .partitions()
                .forEach(one -> starts.put(new TopicPartition(topic, one.partition()), start));
        session.get(session.admin()
                .alterShareGroupOffsets(groupId, starts, Execution.APPLY)
                .all());
    }

    /** @param changed with their old values */
    private void report(
            boolean isNew, String deadLetters, boolean deletes, List<ConfigEntry> changed, Map<String, String> now) {
        if (common.json()) {
            streams.out().json(out -> {
                out.writeStartObject();
                out.writeStringField("groupId", groupId);
                out.writeStringField("topic", topic);
                out.writeStringField("deadLetterTopic", deadLetters.isEmpty() ? null : deadLetters);
                out.writeBooleanField("created", isNew);
                out.writeBooleanField("deletesFinished", deletes);
                out.writeObjectFieldStart("changed");
                for (ConfigEntry old : changed) {
                    out.writeStringField(old.name(), now.get(old.name()));
                }
                out.writeEndObject();
                out.writeEndObject();
            });
            return;
        }
        streams.out()
                .line(SafeText.of(
                        "queue " + groupId + (isNew ? " was created" : " exists already") + ": it reads " + topic
                                + (deadLetters.isEmpty()
                                        ? ", and drops dead records"
                                        : ", and dead letters go to " + deadLetters)));
        changed.forEach(old -> streams.out()
                .line(SafeText.of(old.name() + " was changed from " + shown(old.name(), old.value()) + " to "
                        + shown(old.name(), now.get(old.name())))));
        if (!deletes) {
            streams.out()
                    .line(SafeText.of("topic " + topic
                            + " keeps its retention settings, so finishing a record does not delete it;"
                            + " if only this queue reads the topic, you can change that with mini-kafka configs set "
                            + topic + " " + QueueQuery.CONSUMED_BY + "=" + groupId));
        }
    }

    private static String shown(String name, String value) {
        return value.isEmpty() ? "none" : SettingText.withUnit(name, value);
    }
}
