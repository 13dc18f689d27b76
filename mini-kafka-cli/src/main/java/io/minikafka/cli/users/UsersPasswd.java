package io.minikafka.cli.users;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.common.acl.UserNames;
import io.minikafka.common.api.ChangePassword;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code users passwd}. */
@Command(name = "passwd", description = "Changes the password of a user, and prints it. Their tokens stay valid.")
public final class UsersPasswd extends ClientCommand {
    @Mixin
    private PasswordInput password;

    @Parameters(paramLabel = "USER", description = "The user name.")
    private String name;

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
