package io.minikafka.cli.users;

import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.api.CreateUser;
import io.minikafka.common.api.NewPassword;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code users add}. */
@Command(
        name = "add",
        description = "Adds a user, grants the permissions that the options name, and prints the password.",
        footer = "Example: mini-kafka users add billing --read 'orders*' --group billing")
public final class UsersAdd implements Callable<Integer> {
    private final Streams streams;

    @Mixin
    private CommonOptions common;

    @Mixin
    private PasswordInput password;

    @Option(
            names = "--read",
            paramLabel = "TOPIC",
            description =
                    "Lets the user read this topic; 'orders*' matches all topics with that prefix. May be repeated.")
    private List<String> read = List.of();

    @Option(
            names = "--write",
            paramLabel = "TOPIC",
            description = "Lets the user create this topic and write to it. May be repeated.")
    private List<String> write = List.of();

    @Option(
            names = "--group",
            paramLabel = "GROUP",
            description = "Lets the user read as a member of this group. May be repeated.")
    private List<String> groups = List.of();

    @Option(names = "--admin", description = "Grants the user all permissions.")
    private boolean admin;

    @Parameters(paramLabel = "USER", description = "The user name.")
    private String name;

    public UsersAdd(Streams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() {
        try (Session session = new Session(common)) {
            Optional<Namesake> namesake = Namesake.find(session, name);
            NewPassword result = session.call(new CreateUser.Request(
                    name, admin, new CreateUser.Grants(read, write, groups), password.read(streams)));
            PasswordInput.print(streams, name, result, "was added", common.json());
            namesake.ifPresent(found -> found.warn(streams));
        }
        return ExitCode.OK;
    }
}
