package io.minikafka.cli.context;

import io.minikafka.cli.connection.Contexts;
import io.minikafka.cli.connection.Contexts.Context;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.cli.terminal.TextTable;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for contexts. None of them connects to a broker. */
@Command(
        name = "context",
        description = {
            "Saves the address and the client settings of a cluster under a name.",
            "A command takes its address from these sources, in order of precedence: --bootstrap-server, "
                    + "--context, MINI_KAFKA_BOOTSTRAP, MINI_KAFKA_CONTEXT, the current context, 127.0.0.1:9092. "
                    + "With both options, it uses the given address with the settings of the context.",
            "It takes its credentials from these sources, in order of precedence: --command-config, the "
                    + "context, the credentials that mini-kafka login has saved for the address."
        })
public record ContextCommand(Streams streams, Contexts contexts) {
    @Command(
            name = "add",
            description =
                    "Saves a context, or replaces the one of that name. Only you can read its file in ~/.mini-kafka/contexts.",
            footer = "Example: mini-kafka context add prod -b broker.example.com:9092")
    void add(
            @Parameters(paramLabel = "NAME", description = "The name of the context.") String name,
            @Option(
                            names = {"-b", "--bootstrap-server"},
                            paramLabel = "HOST:PORT",
                            description =
                                    "Address of the broker, or several separated by commas. Default: bootstrap.servers of the file.")
                    String address,
            @Option(
                            names = "--command-config",
                            paramLabel = "FILE",
                            description = "Copies the settings of this file, such as user and password.")
                    Path file)
            throws IOException {
        Context saved = contexts.save(name, address, file);
        streams.say("context " + name + " is " + saved.bootstrap() + "; --context " + name
                + " chooses it for one command, mini-kafka context use " + name + " for all");
    }

    @Command(name = "list", description = "Lists the contexts, and marks the current one. Shows no secrets.")
    void list(
            @Option(names = "--names", description = "Prints only the names.") boolean names,
            @Option(names = "--json", description = "Prints one JSON object on each line, for programs.")
                    boolean json) {
        TextTable table = new TextTable("CURRENT", "NAME", "ADDRESS", "SETTINGS");
        for (String name : contexts.names()) {
            Context context = contexts.get(name);
            boolean isCurrent = contexts.current().equals(Optional.of(name));
            table.row(
                    isCurrent ? "*" : "",
                    name,
                    context.bootstrap(),
                    String.join(", ", context.settings().keySet()));
            if (names) {
                streams.say(name);
            } else if (json) {
                streams.out()
                        .json(JsonObject.EMPTY
                                .with("name", name)
                                .with("bootstrapServers", context.bootstrap())
                                .with("current", isCurrent));
            }
        }
        if (!names && !json) {
            (contexts.names().isEmpty()
                            ? List.of("no contexts yet; mini-kafka context add NAME -b HOST:PORT adds one")
                            : table.lines())
                    .forEach(streams.out()::line);
        }
    }

    @Command(name = "use", description = "Makes a context the current one, in all terminals of this user.")
    void use(
            @Parameters(arity = "0..1", paramLabel = "CONTEXT", description = "The name of the context.") String name,
            @Option(names = "--none", description = "Clears the current context.") boolean none)
            throws IOException {
        if (none == (name != null)) {
            throw CliException.usage("name either a context or --none", "mini-kafka context list shows all contexts");
        }
        if (none) {
            contexts.useNone();
        } else {
            contexts.use(name);
        }
        streams.say(none ? "no context is current" : "context " + name + " is current");
        for (String variable : List.of("MINI_KAFKA_BOOTSTRAP", "MINI_KAFKA_CONTEXT")) {
            if (System.getenv(variable) != null) {
                streams.err().println("mini-kafka context use: " + variable + " is set, and goes first");
            }
        }
    }

    @Command(name = "remove", description = "Deletes a context and its settings.")
    void remove(
            @Parameters(paramLabel = "CONTEXT", description = "The name of the context.") String name,
            @Mixin Confirmation confirmation)
            throws IOException {
        if (confirmation.isDryRun()) {
            streams.say("context " + name + " for " + contexts.get(name).bootstrap() + " would be removed");
            return;
        }
        confirmation.ask(streams, "Remove context " + name + " with its settings and passwords?");
        contexts.remove(name);
        streams.say("context " + name + " removed");
    }
}
