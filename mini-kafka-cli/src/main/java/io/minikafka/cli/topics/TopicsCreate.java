package io.minikafka.cli.topics;

import io.minikafka.admin.Execution;
import io.minikafka.admin.NewTopic;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.connection.SessionCommand;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.config.SettingText;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.JsonObject;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code topics create}. */
@Command(name = "create", description = "Creates topics.")
public final class TopicsCreate extends SessionCommand {
    @Option(
            names = {"-p", "--partitions"},
            paramLabel = "N",
            defaultValue = "-1",
            description = "Number of partitions of each topic. Default: num.partitions of the broker.")
    private int partitions;

    @Option(
            names = {"-r", "--replication-factor"},
            paramLabel = "N",
            defaultValue = "-1",
            description = "Number of replicas of each partition, each on a different broker. Default: "
                    + "default.replication.factor of the broker.")
    private int replicationFactor;

    @Option(
            names = {"-c", "--config"},
            paramLabel = "KEY=VALUE",
            description = "A config of the topics, for example retention.ms=7d. May be repeated.")
    private Map<String, String> configs = new LinkedHashMap<>();

    @Option(
            names = "--if-not-exists",
            description = "Accepts topics that already exist, and warns if they differ from the options.")
    private boolean ifNotExists;

    @Option(names = "--dry-run", description = "Lets the broker check everything, and changes nothing.")
    private boolean dryRun;

    @Parameters(arity = "1..*", paramLabel = "NAME", description = "Names of the new topics.")
    private List<String> topics;

    @Override
    protected void run(Session session) {
        configs.replaceAll(SettingText::toNumber);
        List<NewTopic> wanted = new LinkedHashSet<>(topics)
                .stream()
                        .map(name -> new NewTopic(name, partitions, replicationFactor).withConfigs(configs))
                        .toList();
        Map<String, CompletableFuture<Void>> created = session.admin()
                .createTopics(wanted, dryRun ? Execution.DRY_RUN : Execution.APPLY)
                .values();
        for (NewTopic topic : wanted) {
            boolean isNew = isNew(session, created.get(topic.name()));
            report(topic.name(), isNew);
            if (!isNew) {
                TopicDifferences.warning(session, topic).ifPresent(streams::warn);
            }
        }
    }

    /** False if the topic exists already and {@code --if-not-exists} accepts it. */
    private boolean isNew(Session session, CompletableFuture<Void> created) {
        try {
            session.get(created);
            return true;
        } catch (CliException e) {
            if (ifNotExists && e.hasCode(ErrorCode.TOPIC_ALREADY_EXISTS)) {
                return false;
            }
            throw e;
        }
    }

    private void report(String name, boolean isNew) {
        String outcome = !isNew ? " exists already" : dryRun ? " would be created" : " was created";
        printResult(
                JsonObject.EMPTY
                        .with("name", name)
                        .with("created", isNew && !dryRun)
                        .with("dryRun", dryRun),
                "topic " + name + outcome);
    }
}
