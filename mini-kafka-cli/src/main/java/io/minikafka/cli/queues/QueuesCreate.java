package io.minikafka.cli.queues;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.Descriptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.common.api.CreateQueue;
import io.minikafka.common.api.QueueDefaults;
import io.minikafka.common.config.SettingText;
import io.minikafka.common.error.ErrorCode;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code queues create}. */
@Command(
        name = "create",
        description = {
            "Creates a queue: a share group, its topic, and the topic dlq.TOPIC for dead letters.",
            "The group starts at the earliest record, and honours the headers x-delay and x-deliver-at. A new topic keeps each record until"
                    + " it is finished, and other groups have read it. If the queue exists, the command applies "
                    + "the given options and adds any missing queue configs; the records are kept."
        },
        footer = {"Example:", "  mini-kafka queues create mailers jobs --backoff 1s,10s,1m --deliveries 4"})
public final class QueuesCreate extends ClientCommand {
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

    @Option(
            names = {"-y", "--yes"},
            description = "Does not ask if the topic is compacted.")
    private boolean yes;

    @Parameters(index = "0", paramLabel = "GROUP", description = "Id of the share group.")
    private String groupId;

    @Parameters(index = "1", paramLabel = "TOPIC", description = "The topic that producers write to.")
    private String topic;

    @Override
    public Integer call() {
        checkName(groupId);
        Map<String, String> configs = options.configs();
        options.deadLetterTopic().ifPresent(name -> configs.put(QueueQuery.DEAD_LETTER_TOPIC, name));
        streams.interrupts().explain("queue " + groupId + " may be incomplete", "the same command completes it");
        try (Session session = new Session(common)) {
            if (isCompacted(session)) {
                streams.warn("topic " + topic + " is compacted, which can delete unfinished jobs without dead letters");
                if (!yes) {
                    Confirmation.require(
                            streams, "Use it for this queue?", "use a topic without compaction; --yes does not ask");
                }
            }
            report(create(
                    session, new CreateQueue.Request(groupId, topic, partitions, replicationFactor, configs, false)));
        }
        return ExitCode.OK;
    }

    /** If the topic or its configs are hidden, the broker refuses the queue. */
    private boolean isCompacted(Session session) {
        return session.hasTopic(topic)
                && session.getIfAllowed(session.admin().describeConfigs(topic))
                        .filter(configs -> Descriptions.config(configs, "cleanup.policy")
                                .toLowerCase(Locale.ROOT)
                                .contains("compact"))
                        .isPresent();
    }

    public static void checkName(String groupId) {
        QueueMethods.checkUsage(() -> QueueDefaults.checkName(groupId));
    }

    /** Sets only these configs, changes no topic, and lets the queue start in the topic where its configs say. */
    public static void startGroup(Session session, String groupId, String topic, Map<String, String> configs) {
        if (create(session, new CreateQueue.Request(groupId, topic, -1, -1, configs, true)).hasOtherWorkers) {
            throw CliException.failed(
                    "queue " + groupId + " cannot get the topic " + topic + " while it has workers", "stop them first");
        }
    }

    private static CreateQueue.Result create(Session session, CreateQueue.Request request) {
        try {
            return QueueMethods.call(session, request, () -> {});
        } catch (CliException e) {
            if (e.hasCode(ErrorCode.POLICY_VIOLATION)
                    && QueueQuery.find(session, List.of(request.groupId)).isEmpty()) {
                QueueQuery.requireNoConsumerGroup(session, request.groupId); // with advice
            }
            throw e;
        }
    }

    private void report(CreateQueue.Result result) {
        if (common.json()) {
            streams.out().jsonObject(out -> {
                out.writeStringField("groupId", groupId);
                out.writeStringField("topic", topic);
                out.writeStringField("deadLetterTopic", result.deadLetterTopic.orElse(null));
                out.writeBooleanField("created", result.created);
                out.writeBooleanField("deletesFinished", result.deletesFinished);
                out.writeObjectFieldStart("changed");
                for (CreateQueue.Change change : result.changed) {
                    out.writeStringField(change.name, change.value);
                }
                out.writeEndObject();
            });
            return;
        }
        streams.say("queue " + groupId + (result.created ? " was created" : " exists already") + ": it reads " + topic
                + result.deadLetterTopic
                        .map(name -> ", and dead letters go to " + name)
                        .orElse(", and drops dead records"));
        result.changed.forEach(change -> streams.say(change.name + " was changed from "
                + shown(change.name, change.oldValue) + " to " + shown(change.name, change.value)));
        if (!result.deletesFinished) {
            streams.say("topic " + topic + " keeps its retention settings, so finishing a record does not delete it;"
                    + " you can change that with mini-kafka configs set "
                    + topic + " " + QueueQuery.CONSUMED_BY + "=" + groupId);
        }
        if (result.hasOtherWorkers) {
            streams.say("the queue has workers, and they do not read " + topic
                    + " yet; start one that names it, as in mini-kafka queues work " + groupId + " " + topic);
        }
    }

    private static String shown(String name, String value) {
        return value.isEmpty() ? "none" : SettingText.withUnit(name, value);
    }
}
