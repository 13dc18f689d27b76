package io.minikafka.cli.users;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.connection.SessionCommand;
import io.minikafka.common.acl.UserNames;
import io.minikafka.common.api.ChangePassword;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code users passwd}. */
@Command(name = "passwd", description = "Changes the password of a user, and prints it. Their tokens stay valid.")
public final class UsersPasswd extends SessionCommand {
    @Mixin
    private PasswordInput password;

    @Parameters(paramLabel = "USER", description = "The user name.")
    private String name;

    @Override
    protected void run(Session session) {
        name = UserNames.read(name);
        Optional<Namesake> namesake = Namesake.find(session, name);
        PasswordInput.print(
                streams,
                name,
                session.call(new ChangePassword.Request(name, password.read(streams))),
                "has the new password",
                common.json());
        namesake.ifPresent(found -> found.warn(streams));
    }
}
