package io.minikafka.cli.topics;

import io.minikafka.admin.ConfigEntry;
import io.minikafka.admin.LogDescription;
import io.minikafka.admin.LogDirDescription;
import io.minikafka.admin.TopicDescription;
import io.minikafka.admin.TopicPartitionInfo;
import io.minikafka.cli.connection.Descriptions;
import io.minikafka.cli.connection.LostQuorum;
import io.minikafka.cli.connection.NameSelection;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.connection.SessionCommand;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.SafeText;
import io.minikafka.cli.terminal.TextTable;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.Lists;
import io.minikafka.common.config.SettingText;
import io.minikafka.common.rpc.Json;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code topics describe}. */
@Command(
        name = "describe",
        description =
                "Shows the configs that were set for topics, their partitions, and what holds the oldest record of each.")
public final class TopicsDescribe extends SessionCommand {
    @Parameters(arity = "1..*", paramLabel = "TOPIC", description = NameSelection.HELP)
    private List<String> words;

    @Override
    protected void run(Session session) {
        for (String name : TopicSelection.names(session, words)) {
            TopicDescription topic = session.topic(name);
            Map<TopicPartition, LogDescription> logs = session.getIfAllowed(
                            session.admin().describeLogDirs(List.of(name)))
                    .map(LogDirDescription::logs)
                    .orElse(Map.of());
            Optional<List<ConfigEntry>> set = session.getIfAllowed(
                            session.admin().describeConfigs(name))
                    .map(all -> all.stream()
                            .filter(config -> config.source() == ConfigEntry.Source.TOPIC)
                            .toList());
            OldestRecords oldest = OldestRecords.of(session, topic);
            if (common.json()) {
                printJson(topic, logs, set.orElse(List.of()), oldest);
            } else {
                print(topic, logs, set, oldest);
                if (streams.out().isTerminal()) {
                    TieredSizes.of(session, Set.of(name)).printTo(streams.out());
                }
                if (topic.partitions().stream().anyMatch(Descriptions::hasOfflineLeader)) {
                    session.lostQuorum()
                            .ifPresent(lost -> streams.out().line(lost.reason() + "; " + LostQuorum.REMEDY));
                }
            }
        }
    }

    private void print(
            TopicDescription topic,
            Map<TopicPartition, LogDescription> logs,
            Optional<List<ConfigEntry>> set,
            OldestRecords oldest) {
        ReplicaCount replicas = ReplicaCount.of(topic);
        streams.out()
                .line(topic.name() + ": " + Amount.count(topic.partitions().size(), "partition")
                        + (replicas.areFewer() ? ", " + replicas + " replicas" : "") + ", id " + topic.topicId());
        streams.out().line("configs: " + set.map(TopicsDescribe::text).orElse("you may not see them"));
        TextTable table = new TextTable(
                ">PARTITION",
                "LEADER",
                "REPLICAS",
                "IN SYNC",
                ">FIRST OFFSET",
                ">END OFFSET",
                ">RECORDS",
                ">SIZE",
                ">SEGMENTS",
                "OLDEST HELD BY");
        for (TopicPartitionInfo partition : topic.partitions()) {
            TopicPartition id = new TopicPartition(topic.name(), partition.partition());
            // With more replicas, a follower may have described the log.
            boolean isOutOfService = Descriptions.hasOfflineLeader(partition)
                    && partition.replicas().size() == 1
                    && logs.containsKey(id);
            LogDescription log = isOutOfService ? null : logs.get(id);
            boolean hasEnd = log != null && log.highWatermark() >= 0; // a new leader may not know it yet
            table.row(
                    partition.partition(),
                    leader(partition, isOutOfService),
                    ids(partition.replicas()),
                    partition.isr().containsAll(partition.replicas()) ? "all" : ids(partition.isr()),
                    log == null ? "-" : log.logStartOffset(),
                    hasEnd ? log.highWatermark() : "-",
                    !hasEnd ? "-" : Amount.count(log.highWatermark() - log.logStartOffset()),
                    log == null ? "-" : Amount.bytes(log.sizeBytes()),
                    log == null ? "-" : log.segments(),
                    oldest.text(partition.partition()));
        }
        table.printTo(streams.out());
    }

    private static String text(List<ConfigEntry> set) {
        String configs = set.stream()
                .map(config -> config.name() + "=" + SettingText.withUnit(config.name(), config.value()))
                .collect(Collectors.joining(", "));
        return configs.isEmpty() ? "the defaults of the broker" : SafeText.of(configs);
    }

    private static String leader(TopicPartitionInfo partition, boolean isOutOfService) {
        String fault = isOutOfService ? ", out of service" : ", does not answer";
        return partition.leader().isPresent()
                ? partition.leader().getAsInt() + (Descriptions.hasOfflineLeader(partition) ? fault : "")
                : "none, see mini-kafka doctor";
    }

    private static String ids(List<Integer> brokers) {
        return brokers.isEmpty()
                ? "none"
                : brokers.stream().map(String::valueOf).collect(Collectors.joining(","));
    }

    private void printJson(
            TopicDescription topic,
            Map<TopicPartition, LogDescription> logs,
            List<ConfigEntry> set,
            OldestRecords oldest) {
        streams.out().jsonObject(out -> {
            out.writeStringField("name", topic.name());
            out.writeStringField("topicId", topic.topicId());
            out.writeBooleanField("internal", topic.isInternal());
            out.writeNumberField("replicationFactor", topic.replicationFactor());
            out.writeObjectFieldStart("configs");
            for (ConfigEntry config : set) {
                out.writeStringField(config.name(), config.value());
            }
            out.writeEndObject();
            Json.writeObjects(out, "partitions", topic.partitions(), (fields, partition) -> {
                fields.writeNumberField("partition", partition.partition());
                fields.writeNumberField("leader", partition.leader().orElse(-1));
                Lists.writeInts(fields, "replicas", partition.replicas());
                Lists.writeInts(fields, "isr", partition.isr());
                Lists.writeInts(fields, "offlineReplicas", partition.offlineReplicas());
                LogDescription log = logs.get(new TopicPartition(topic.name(), partition.partition()));
                if (log != null) {
                    fields.writeNumberField("logStartOffset", log.logStartOffset());
                    fields.writeNumberField("logEndOffset", log.logEndOffset());
                    fields.writeNumberField("highWatermark", log.highWatermark());
                    fields.writeNumberField("lastStableOffset", log.lastStableOffset());
                    fields.writeNumberField("sizeBytes", log.sizeBytes());
                    fields.writeNumberField("segments", log.segments());
                }
                oldest.write(fields, partition.partition());
            });
        });
    }
}
