package io.minikafka.cli.acls;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.api.ExplainAccess;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code acls explain}. */
@Command(
        name = "explain",
        description = "Shows whether a user may perform an operation, and which rule decides that.",
        footer = "Example: mini-kafka acls explain ann read orders")
public final class AclsExplain extends ClientCommand {
    @Mixin
    private Permission permission;

    @Option(
            names = "--member-of",
            paramLabel = "NAME",
            description =
                    "A group of users to which the user belongs. Repeat it for each, or pass '' for none. Default: the groups at the user's last"
                            + " login on this broker.")
    private List<String> memberOf;

    @Override
    public Integer call() {
        ExplainAccess.Request question = new ExplainAccess.Request(
                permission.principal(),
                permission.host(),
                permission.operation(),
                permission.type(),
                permission.name(),
                Optional.ofNullable(memberOf)
                        .map(names -> names.stream()
                                .filter(name -> !name.isEmpty())
                                .map(name -> name.startsWith(Acl.GROUP) ? name : Acl.group(name))
                                .toList()));
        try (Session session = new Session(common)) {
            KnownUsers users = new KnownUsers(session);

            ExplainAccess.Result answer = session.call(question);
            users.warn(streams, permission.principal());
            if (common.json()) {
                streams.out().json(answer);
            } else {
                streams.out().line((answer.allowed ? "yes: " : "no: ") + answer.reason);
                answer.acl.ifPresent(acl -> AclText.print(streams, List.of(acl), false));
            }
        }
        return ExitCode.OK;
    }
}
