package io.minikafka.cli.users;

import io.minikafka.cli.acls.AclText;
import io.minikafka.cli.acls.LockoutGuard;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.connection.SessionCommand;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.UserNames;
import io.minikafka.common.api.DeleteUser;
import io.minikafka.common.api.DescribeUsers;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code users remove}. */
@Command(name = "remove", description = "Removes a user, their tokens, and the ACLs that allow them something.")
public final class UsersRemove extends SessionCommand {
    @Mixin
    private Confirmation consent;

    @Option(names = "--force", description = "Removes your own user even if no administrator remains.")
    private boolean force;

    @Option(
            names = "--keep-acls",
            description = "Keeps the ACLs, for a user who moves to a certificate or an identity provider.")
    private boolean keepAcls;

    @Parameters(paramLabel = "USER", description = "The user name.")
    private String name;

    @Override
    protected void run(Session session) {
        name = UserNames.read(name);
        DescribeUsers.Result all = session.call(new DescribeUsers.Request());
        Optional<Namesake> namesake = Namesake.in(all, name);
        DescribeUsers.User user = all.users.stream()
                .filter(each -> each.name.equals(name))
                .findFirst()
                .orElseThrow(() -> notStored(all.users, namesake));
        namesake.ifPresent(found -> found.warn(streams));
        List<Acl> acls = keepAcls ? List.of() : Grants.of(session, name);
        new LockoutGuard(session, streams, LockoutGuard.Mode.of(force, consent.isDryRun()))
                .beforeRemovingUser(name, acls);

        if (!acls.isEmpty() && !common.json()) {
            AclText.print(streams, acls, false);
        }
        String what = described(user, acls);
        if (consent.isDryRun()) {
            streams.say(what + " would be removed; nothing was changed");
            return;
        }
        consent.ask(streams, "Remove " + what + "?");
        DeleteUser.Result removed = session.call(new DeleteUser.Request(
                name, keepAcls, Optional.of(new DeleteUser.Shown(user.passwordChangedMs, acls))));
        if (!common.json()) {
            streams.say(described(user, removed.acls) + " was removed");
        }
    }

    private static String described(DescribeUsers.User user, List<Acl> acls) {
        return "user " + user.name + " with " + Amount.count(user.tokens.size(), "token")
                + (acls.isEmpty() ? "" : " and " + Amount.count(acls.size(), "ACL"));
    }

    private CliException notStored(List<DescribeUsers.User> users, Optional<Namesake> namesake) {
        if (namesake.isPresent()) {
            return CliException.notFound(namesake.get().user().refusal(), "");
        }
        List<String> names = users.stream().map(each -> each.name).toList();
        return CliException.noSuch("user", name, names, "mini-kafka users list shows all users");
    }
}
