package io.minikafka.cli.users;

import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.acl.UserNames;
import io.minikafka.common.api.ChangePassword;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code users passwd}. */
@Command(name = "passwd", description = "Changes the password of a user, and prints it. Their tokens stay valid.")
public final class UsersPasswd implements Callable<Integer> {
    private final Streams streams;

    @Mixin
    private CommonOptions common;

    @Mixin
    private PasswordInput password;

    @Parameters(paramLabel = "USER", description = "The user name.")
    private String name;

    public UsersPasswd(Streams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() {
        name = UserNames.read(name);
        try (Session session = new Session(common)) {
            Optional<Namesake> namesake = Namesake.find(session, name);
            PasswordInput.print(
                    streams,
                    name,
                    session.call(new ChangePassword.Request(name, password.read(streams))),
                    "has the new password",
                    common.json());
            namesake.ifPresent(found -> found.warn(streams));
        }
        return ExitCode.OK;
    }
}
