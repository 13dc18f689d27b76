package io.minikafka.cli.tokens;

import io.minikafka.cli.acls.LockoutGuard;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.connection.SessionCommand;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.common.api.DeleteToken;
import io.minikafka.common.api.DescribeUsers;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code tokens remove}. */
@Command(name = "remove", description = "Removes a token: nobody can log in with it any more.")
public final class TokensRemove extends SessionCommand {
    @Mixin
    private Confirmation confirmation;

    @Parameters(paramLabel = "TOKEN", description = "The id of the token, as tokens list shows it.")
    private String id;

    @Override
    protected void run(Session session) {
        new LockoutGuard(session, streams, LockoutGuard.Mode.of(false, confirmation.isDryRun()))
                .beforeRemovingToken(id);
        if (confirmation.isDryRun()) {
            say("token " + id + " of user " + owner(session) + " would be removed");
        } else {
            if (streams.terminals().in()) { // a script that failed here would leave a leaked token valid
                confirmation.ask(streams, "Remove token " + id + "?");
            }
            session.call(new DeleteToken.Request(id));
            say("token " + id + " was removed");
        }
    }

    private String owner(Session session) {
        return session.call(new DescribeUsers.Request()).users.stream()
                .filter(user -> user.tokens.stream().anyMatch(token -> token.id.equals(id)))
                .map(user -> user.name)
                .findFirst()
                .orElseThrow(() ->
                        CliException.notFound("there is no token " + id, "mini-kafka tokens list shows all of them"));
    }

    private void say(String line) {
        if (!common.json()) {
            streams.say(line);
        }
    }
}
