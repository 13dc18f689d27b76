package io.minikafka.cli.users;

import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.Failures;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.api.NewPassword;
import io.minikafka.common.config.Secret;
import io.minikafka.common.text.UserText;
import java.io.IOException;
import java.util.Optional;
import picocli.CommandLine.Option;

/** A password that somebody has chosen. It is no option, because other users of the machine see the options of commands. */
public final class PasswordInput {
    @Option(
            names = "--password-stdin",
            description =
                    "Reads the password from standard input, at least 12 characters. Default: a random one, which is"
                            + " printed.")
    private boolean fromInput;

    /** Empty if the broker has to choose. */
    Optional<Secret> read(Streams streams) {
        return fromInput ? Optional.of(new Secret(fromInput(streams, "--password-stdin"))) : Optional.empty();
    }

    /**
     * Reads a password from standard input.
     *
     * @param reader what reads it, for the error
     */
    public static String fromInput(Streams streams, String reader) {
        if (streams.terminals().in()) {
            streams.err().println("Type the password. The terminal will show it; to hide it, pass it through a pipe.");
        }
        try {
            return UserText.readFirstLine("standard input", streams.in())
                    .orElseThrow(() ->
                            CliException.usage("standard input is empty", reader + " reads the password from there"));
        } catch (IOException e) {
            throw Failures.of(e);
        }
    }

    /**
     * Prints only the password to standard output, so that a script can take it.
     *
     * @param done what to print if the user has chosen it himself
     */
    static void print(Streams streams, String user, NewPassword result, String done, boolean json) {
        if (json) {
            streams.out().jsonObject(out -> {
                out.writeStringField("name", user);
                result.writeFields(out);
            });
        } else if (result.password.isPresent()) {
            streams.note("The password of " + user + ", which is shown only now:");
            streams.out().line(result.password.get().value());
        } else {
            streams.say("user " + user + " " + done);
        }
    }
}
