package io.minikafka.cli.configs;

import io.minikafka.admin.ConfigChanges;
import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.terminal.Confirmation;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code configs unset}. */
@Command(
        name = "unset",
        description = "Removes configs of a topic, a group or brokers, so that the defaults apply again.")
public final class ConfigsUnset extends ClientCommand {
    @Mixin
    private BrokerOptions brokers;

    @Mixin
    private Confirmation confirmation;

    @Parameters(arity = "1..*", paramLabel = "[TOPIC] KEY", description = "The topic and the names of its configs.")
    private List<String> words;

    @Override
    public Integer call() {
        ConfigTarget target = new ConfigTarget(brokers, words);
        ConfigChanges changes = ConfigChanges.NONE;
        for (String key : target.rest()) {
            changes = changes.unset(key);
        }
        if (changes.toUnset().isEmpty()) {
            throw CliException.usage("no config to remove", "add its name after the topic");
        }

        return new ConfigChange(
                        streams, common, confirmation.isDryRun(), question -> confirmation.ask(streams, question))
                .apply(target, changes);
    }
}
