package io.minikafka.cli.users;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.connection.SessionCommand;
import io.minikafka.cli.terminal.TextTable;
import io.minikafka.common.api.ConfiguredUser;
import io.minikafka.common.api.DescribeUsers;
import java.time.Instant;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code users list}. */
@Command(name = "list", description = "Lists the users.")
public final class UsersList extends SessionCommand {
    @Option(
            names = "--configured",
            description = "Lists the users from the configuration of the broker's listeners, such as a JAAS line, in"
                    + " place of the stored users.")
    private boolean configured;

    @Override
    protected void run(Session session) {
        DescribeUsers.Result all = session.call(new DescribeUsers.Request());
        if (configured) {
            printConfigured(all.configuredUsers);
        } else if (common.json()) {
            all.users.forEach(streams.out()::json);
        } else if (all.users.isEmpty() && all.configuredUsers.isEmpty()) {
            streams.out().line("this broker has no users: nobody has to log in");
        } else {
            printTable(all.users);
            mention(all.configuredUsers);
        }
    }

    /** On standard error, because scripts expect only stored users in the table. */
    private void mention(List<ConfiguredUser> users) {
        if (!users.isEmpty()) {
            String names = users.stream().map(user -> user.name).collect(Collectors.joining(", "));
            streams.note("Users from the configuration: " + names + "; --configured shows their listeners");
        }
    }

    private void printConfigured(List<ConfiguredUser> users) {
        if (common.json()) {
            users.forEach(streams.out()::json);
        } else if (users.isEmpty()) {
            streams.out().line("the configuration of this broker has no users");
        } else {
            TextTable table = new TextTable("USER", "LISTENERS");
            users.forEach(user -> table.row(user.name, String.join(",", user.listeners)));
            table.printTo(streams.out());
        }
    }

    private void printTable(List<DescribeUsers.User> users) {
        TextTable table = new TextTable("USER", "MAY", "PASSWORD FROM", ">TOKENS");
        users.forEach(user -> table.row(
                user.name,
                user.admin ? "everything" : "what ACLs allow",
                Instant.ofEpochMilli(user.passwordChangedMs),
                user.tokens.size()));
        table.printTo(streams.out());
    }
}
