package io.minikafka.cli.users;

import io.minikafka.cli.acls.AclNames;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.connection.SessionCommand;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.acl.UserNames;
import io.minikafka.common.api.CreateUser;
import io.minikafka.common.api.NewPassword;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code users add}. */
@Command(
        name = "add",
        description = "Adds a user, grants the permissions that the options name, and prints the password.",
        footer = "Example: mini-kafka users add billing --read 'orders*' --group billing")
public final class UsersAdd extends SessionCommand {
    @Mixin
    private PasswordInput password;

    @Option(
            names = "--read",
            paramLabel = "TOPIC",
            description =
                    "Lets the user read this topic; 'orders*' matches all topics with that prefix, and '*' also internal ones. May be repeated.")
    private List<String> read = List.of();

    @Option(
            names = "--write",
            paramLabel = "TOPIC",
            description = "Lets the user create this topic, write to it and add its schemas. May be repeated.")
    private List<String> write = List.of();

    @Option(
            names = "--group",
            paramLabel = "GROUP",
            description =
                    "Lets the user join this group and move its offsets, which can purge a queue. May be repeated.")
    private List<String> groups = List.of();

    @Option(names = "--admin", description = "Grants the user all permissions.")
    private boolean admin;

    @Option(names = "--force", description = "Accepts a name that can match no topic, for a future schema subject.")
    private boolean force;

    @Option(
            names = {"-y", "--yes"},
            description = "Does not ask before it adds an administrator.")
    private boolean yes;

    @Parameters(paramLabel = "USER", description = "The user name.")
    private String name;

    @Override
    protected void run(Session session) {
        name = UserNames.read(name);
        List<Acl> grants = grants();
        if (!force) {
            grants.forEach(new AclNames(session)::check);
        }
        if (admin && !yes) {
            streams.warn("an administrator may do everything, and so change users and ACLs");
            Confirmation.require(streams, "Add " + name + " as an administrator?", "--yes does not ask");
        }
        Optional<Namesake> namesake = Namesake.find(session, name);
        List<Acl> existing = Grants.of(session, name);
        NewPassword result = session.call(new CreateUser.Request(
                name, admin, new CreateUser.Grants(read, write, groups), password.read(streams)));
        PasswordInput.print(streams, name, result, "was added", common.json());
        namesake.ifPresent(found -> found.warn(streams));
        grants.forEach(acl -> AclNames.warn(streams, acl));
        if (!existing.isEmpty()) {
            streams.warn(name + " also gets the permissions of "
                    + Amount.count(existing.size(), "ACL")
                    + " that had this name before; see mini-kafka acls list");
        }
    }

    /** One ACL for each name in the options. */
    private List<Acl> grants() {
        List<Acl> acls = new ArrayList<>();
        read.forEach(topic -> acls.add(grant(AclOperation.READ, ResourceType.TOPIC, topic)));
        write.forEach(topic -> acls.add(grant(AclOperation.WRITE, ResourceType.TOPIC, topic)));
        groups.forEach(group -> acls.add(grant(AclOperation.READ, ResourceType.GROUP, group)));
        return acls;
    }

    private Acl grant(AclOperation operation, ResourceType type, String names) {
        return Acl.of(AclPermission.ALLOW, Acl.principal(name), Acl.ANY, operation, type, names);
    }
}
