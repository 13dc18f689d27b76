package io.minikafka.cli.configs;

import io.minikafka.admin.ConfigChanges;
import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.terminal.Confirmation;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code configs set}. */
@Command(
        name = "set",
        description =
                "Sets configs of a topic or group. For brokers, sets topic defaults, throttles and log "
                        + "levels. Changes apply immediately, without a restart. If they can delete records, it warns, and asks on a terminal.")
public final class ConfigsSet extends ClientCommand {
    @Mixin
    private BrokerOptions brokers;

    @Mixin
    private Confirmation confirmation;

    @Parameters(
            arity = "1..*",
            paramLabel = "[TOPIC] KEY=VALUE",
            description = "The topic and its new configs, for example orders retention.ms=7d.")
    private List<String> words;

    @Override
    public Integer call() {
        ConfigTarget target = new ConfigTarget(brokers, words);
        ConfigChanges changes = ConfigChange.parse(target.rest());
        if (changes.toSet().isEmpty()) {
            throw CliException.usage("no config to set", "add KEY=VALUE after the topic");
        }
        return new ConfigChange(
                        streams, common, confirmation.isDryRun(), question -> confirmation.ask(streams, question))
                .apply(target, changes);
    }
}
