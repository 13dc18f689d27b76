package io.minikafka.cli.tokens;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.connection.SessionCommand;
import io.minikafka.cli.terminal.TextTable;
import io.minikafka.common.api.DescribeUsers;
import java.time.Instant;
import java.util.List;
import picocli.CommandLine.Command;

/** {@code tokens list}. */
@Command(name = "list", description = "Lists the tokens of all users, but not the secrets.")
public final class TokensList extends SessionCommand {
    @Override
    protected void run(Session session) {
        List<DescribeUsers.User> users = session.call(new DescribeUsers.Request()).users;
        if (common.json()) {
            users.forEach(user -> user.tokens.forEach(token -> printJson(user, token)));
        } else if (users.stream().allMatch(user -> user.tokens.isEmpty())) {
            streams.out().line("no tokens yet; mini-kafka tokens add USER creates one");
        } else {
            printTable(users);
        }
    }

    private void printJson(DescribeUsers.User user, DescribeUsers.Token token) {
        streams.out().jsonObject(out -> {
            out.writeStringField("user", user.name);
            token.writeFields(out);
        });
    }

    private void printTable(List<DescribeUsers.User> users) {
        TextTable table = new TextTable("ID", "USER", "CREATED", "EXPIRES");
        users.forEach(user -> user.tokens.forEach(token -> table.row(
                token.id,
                user.name,
                Instant.ofEpochMilli(token.createdMs),
                token.expiresMs == 0 ? "never" : Instant.ofEpochMilli(token.expiresMs))));
        table.printTo(streams.out());
    }
}
