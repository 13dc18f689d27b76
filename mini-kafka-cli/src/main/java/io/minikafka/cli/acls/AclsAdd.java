package io.minikafka.cli.acls;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.api.CreateAcls;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code acls add}. */
@Command(
        name = "add",
        description = "Adds an ACL that allows or denies an operation. A deny ACL overrides all allow ACLs. A "
                + "resource name that ends with * matches all names with that prefix. There are no other wildcards, "
                + "and a name that can match no topic or no user is refused.",
        footer = "Example: mini-kafka acls add ann read 'orders*'")
public final class AclsAdd extends ClientCommand {
    @Mixin
    private Permission permission;

    @Option(names = "--deny", description = "Denies the operation.")
    private boolean deny;

    @Option(
            names = "--force",
            description =
                    "Accepts a name for a future schema subject, an unusual user name, a removed user, and an ACL that locks you out.")
    private boolean force;

    @Option(
            names = {"-y", "--yes"},
            description = "Does not ask if connected users lose access, or somebody could change all access.")
    private boolean yes;

    @Override
    public Integer call() {
        Acl acl = Acl.of(
                deny ? AclPermission.DENY : AclPermission.ALLOW,
                permission.principal(),
                permission.host(),
                permission.operation(),
                permission.type(),
                permission.name());
        try (Session session = new Session(common)) {
            KnownUsers users = new KnownUsers(session);
            if (!force) {
                users.checkPrincipal(acl.principal);
                new AclNames(session).check(acl);
            }
            if (new LockoutGuard(session, streams, LockoutGuard.Mode.of(force, false)).beforeAdding(acl) && !yes) {
                Confirmation.require(streams, "Add this ACL anyway?", "--yes does not ask");
            }
            AclText.print(streams, session.call(new CreateAcls.Request(List.of(acl))).acls, common.json());
            AclNames.warn(streams, acl);
            users.warn(streams, acl.principal);
        }
        return ExitCode.OK;
    }
}
