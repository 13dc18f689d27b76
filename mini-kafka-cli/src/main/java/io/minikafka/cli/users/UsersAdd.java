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
        description = "Adds a user, lets him do what the options say, and prints his password.",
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
                    "He may read from this topic; 'orders*' stands for all that begin so. Again for further ones.")
    private List<String> read = List.of();

    @Option(
            names = "--write",
            paramLabel = "TOPIC",
            description = "He may write to this topic, and create it. Again for further ones.")
    private List<String> write = List.of();

    @Option(
            names = "--group",
            paramLabel = "GROUP",
            description = "He may read as a member of this group. Again for further ones.")
    private List<String> groups = List.of();

    @Option(names = "--admin", description = "He may do everything.")
    private boolean admin;

    @Parameters(paramLabel = "USER", description = "His name.")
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
