package io.minikafka.cli.tokens;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.OptionValue;
import io.minikafka.common.acl.UserNames;
import io.minikafka.common.api.CreateToken;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code tokens add}. */
@Command(name = "add", description = "Creates a token with which a program logs in as a user, and prints it.")
public final class TokensAdd extends ClientCommand {
    @Option(
            names = "--expires",
            paramLabel = "TIME",
            description = "How long the token is valid, for example 30d. Default: it never expires.")
    private String expires;

    @Parameters(paramLabel = "USER", description = "The user who owns the token.")
    private String user;

    @Override
    public Integer call() {
        long lifetimeMs = expires == null
                ? 0
                : OptionValue.positiveTime("--expires", expires).toMillis();
        try (Session session = new Session(common)) {
            CreateToken.Result created = session.call(new CreateToken.Request(UserNames.read(user), lifetimeMs));
            if (common.json()) {
                streams.out().json(created);
            } else {
                streams.err().println("Token " + created.id + ", which is shown only now:");
                streams.out().line(created.token.value());
            }
        }
        return ExitCode.OK;
    }
}
