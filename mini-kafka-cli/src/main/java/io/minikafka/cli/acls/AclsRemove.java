package io.minikafka.cli.acls;

import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclFilter;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.api.DeleteAcls;
import io.minikafka.common.api.DescribeAcls;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** {@code acls remove}. */
@Command(name = "remove", description = "Removes an ACL. Give the same arguments that added it.")
public final class AclsRemove implements Callable<Integer> {
    private final Streams streams;

    @Mixin
    private CommonOptions common;

    @Mixin
    private Confirmation confirmation;

    @Mixin
    private Permission permission;

    public AclsRemove(Streams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() {
        List<AclFilter> filters = Stream.of(AclPermission.values())
                .map(kind -> AclFilter.of(Acl.of(
                        kind,
                        permission.principal(),
                        permission.host(),
                        permission.operation(),
                        permission.type(),
                        permission.name())))
                .toList();
        try (Session session = new Session(common)) {
            List<Acl> removed = confirmation.isDryRun() ? find(session, filters) : remove(session, filters);
            if (removed.isEmpty()) {
                throw new CliException(
                        ExitCode.NOT_FOUND, "there is no such ACL", "mini-kafka acls list shows all of them");
            }
            AclText.print(streams, removed, common.json());
            if (confirmation.isDryRun() && !common.json()) {
                streams.out().line("this would be removed; nothing was changed");
            }
        }
        return ExitCode.OK;
    }

    private static List<Acl> find(Session session, List<AclFilter> filters) {
        return filters.stream()
                .flatMap(filter -> session.call(new DescribeAcls.Request(filter)).acls.stream())
                .toList();
    }

    private List<Acl> remove(Session session, List<AclFilter> filters) {
        confirmation.askIfTerminal(streams, "Remove this ACL of " + permission.principal() + "?");
        return session.call(new DeleteAcls.Request(filters)).acls;
    }
}
