package io.minikafka.cli.queues;

import io.minikafka.admin.ConfigEntry;
import io.minikafka.admin.Execution;
import io.minikafka.admin.NewTopic;
import io.minikafka.cli.configs.ConfigChange;
import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.common.api.QueueDefaults;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code queues set}. */
@Command(
        name = "set",
        description =
                "Changes the configs of a queue with immediate effect. configs show --group GROUP lists all configs.",
        footer = {"Example:", "  mini-kafka queues set mailers --lock 5m share.isolation.level=read_committed"})
public final class QueuesSet extends ClientCommand {
    @Mixin
    private QueueOptions options;

    @Option(
            names = {"-y", "--yes"},
            description = "Does not ask before the queue stops keeping its dead records.")
    private boolean yes;

    @Parameters(index = "0", paramLabel = "GROUP", description = "Id of the share group.")
    private String groupId;

    @Parameters(index = "1..*", paramLabel = "KEY=VALUE", description = "Any config of the group.")
    private List<String> words = new ArrayList<>();

    @Override
    public Integer call() {
        Map<String, String> configs = new HashMap<>(ConfigChange.parse(words).toSet());
        configs.putAll(options.configs());
        if (configs.isEmpty() && options.deadLetterTopic().isEmpty()) {
            throw CliException.usage("no config to set", "add an option such as --backoff 1s,10s, or KEY=VALUE");
        }
        streams.interrupts()
                .explain("the configs of queue " + groupId + " may not be set yet", "the same command sets them");
        try (Session session = new Session(common)) {
            Set<String> topics = QueueQuery.topics(QueueQuery.describe(session, groupId));
            options.deadLetterTopic().filter(name -> !name.isEmpty()).ifPresent(name -> {
                QueueMethods.checkUsage(() -> QueueDefaults.checkDeadLetterTopic(name, topics));
                session.get(
                        session.admin().alterGroupConfigs(groupId, QueueOptions.setting(configs), Execution.DRY_RUN));
                provideDeadLetterTopic(session, name);
            });
        }
        options.deadLetterTopic().ifPresent(name -> configs.put(QueueQuery.DEAD_LETTER_TOPIC, name));
        return new ConfigChange(streams, common, false, this::ask).applyToGroup(groupId, QueueOptions.setting(configs));
    }

    private static void provideDeadLetterTopic(Session session, String name) {
        if (session.hasTopic(name)) {
            Map<String, String> own = session.get(session.admin().describeConfigs(name)).stream()
                    .filter(config -> config.source() == ConfigEntry.Source.TOPIC)
                    .collect(Collectors.toMap(ConfigEntry::name, ConfigEntry::value));
            session.get(session.admin().alterConfigs(name, QueueOptions.setting(QueueDefaults.toAdopt(own, Map::of))));
        } else {
            session.get(session.admin()
                    .createTopic(new NewTopic(name, 1, NewTopic.BROKER_DEFAULT)
                            .withConfigs(QueueDefaults.ofDeadLetterTopic(Map.of()))));
        }
    }

    private void ask(String question) {
        if (!yes) {
            Confirmation.require(streams, question, "--yes does not ask");
        }
    }
}
