package io.minikafka.cli.tools;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.failure.Failures;
import io.minikafka.cli.terminal.SafeText;
import io.minikafka.common.config.Nearest;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.text.UserText;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletionException;
import picocli.CommandLine.Command;
import picocli.CommandLine.IModelTransformer;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Parameters;
import picocli.CommandLine.Spec;

/** {@code rpc METHOD '{json}'}. */
@Command(
        name = "rpc",
        modelTransformer = Rpc.OwnHelp.class,
        description = {
            "Calls any method of docs/reference/json-rpc.md and prints its result. On a terminal the result has line breaks, unless"
                    + " --json is set.",
            "Without METHOD it lists the methods of the broker. With METHOD, --help describes that method, and needs no broker."
        })
public final class Rpc extends ClientCommand {
    @Spec
    private CommandSpec spec;

    @Parameters(index = "0", arity = "0..1", paramLabel = "METHOD", description = "For example metadata.")
    private String method;

    @Parameters(
            index = "1",
            arity = "0..1",
            paramLabel = "PARAMS",
            defaultValue = "{}",
            description = "A JSON object; - reads it from standard input. Default: ${DEFAULT-VALUE}.")
    private String params;

    /** Leaves {@code --help} to {@link Rpc#call}, because the help depends on METHOD. */
    static final class OwnHelp implements IModelTransformer {
        @Override
        public CommandSpec transform(CommandSpec command) {
            OptionSpec help = command.findOption("--help");
            return command.remove(help)
                    .addOption(OptionSpec.builder(help).usageHelp(false).build());
        }
    }

    @Override
    public Integer call() throws IOException {
        if (spec.commandLine().getParseResult().hasMatchedOption("--help")) {
            List<String> help = method == null
                    ? spec.commandLine().getUsageMessage().lines().toList()
                    : MethodHelp.of(method);
            help.forEach(streams.out()::line);
            return ExitCode.OK;
        }
        String text = params.equals("-") ? UserText.read("standard input", streams.in()) : params;
        try (Session session = new Session(common)) {
            if (method == null) {
                session.versions().methods.forEach(streams::say);
                return ExitCode.OK;
            }
            String result = call(session, text);
            if (streams.out().isTerminal() && !common.json()) {
                printIndented(Session.object(result));
            } else {
                streams.out().json(Session.object(result));
            }
        }
        return ExitCode.OK;
    }

    private void printIndented(JsonObject result) {
        Json.text(out -> result.writeTo(out.useDefaultPrettyPrinter()))
                .lines()
                .map(SafeText::of)
                .forEach(streams.out()::line);
    }

    private String call(Session session, String text) {
        try {
            return session.admin().rpc(method, text).join();
        } catch (CompletionException e) {
            if (e.getCause() instanceof BrokerException refusal && refusal.code() == ErrorCode.METHOD_NOT_FOUND) {
                throw new CliException(
                        ExitCode.NOT_FOUND,
                        "the broker has no method " + method,
                        Nearest.hint(method, session.versions().methods, "mini-kafka rpc lists all methods"),
                        e);
            }
            throw Failures.of(e);
        } catch (BrokerException e) { // before the call: the text is not a JSON object
            throw new CliException(
                    ExitCode.USAGE,
                    e.getMessage(),
                    "quote it in the shell, for example mini-kafka rpc metadata '{\"topics\":null}'",
                    e);
        }
    }
}
