package io.minikafka.cli.acls;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.connection.SessionCommand;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclFilter;
import io.minikafka.common.acl.PatternMatch;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.DescribeAcls;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code acls list}. */
@Command(name = "list", description = "Lists the ACLs.")
public final class AclsList extends SessionCommand {
    @Option(
            names = "--user",
            paramLabel = "USER",
            description = "Lists only the ACLs that name this user, or this Group:NAME.")
    private String user;

    @Option(names = "--topic", paramLabel = "TOPIC", description = "Lists only the ACLs that apply to this topic.")
    private String topic;

    @Override
    protected void run(Session session) {
        Stream<Optional<String>> principals = user == null
                ? Stream.of(Optional.empty())
                : KnownUsers.principals(user).stream().map(Optional::of);
        List<Acl> acls = principals
                .flatMap(principal -> session.call(new DescribeAcls.Request(filter(principal))).acls.stream())
                .toList();
        AclText.print(streams, acls, common.json());
        if (!common.json()) {
            acls.forEach(acl -> AclNames.warn(streams, acl));
            KnownUsers users = new KnownUsers(session);
            acls.stream()
                    .map(acl -> acl.principal)
                    .distinct()
                    .flatMap(principal -> users.principalMistake(principal).stream())
                    .forEach(streams::note);
        }
    }

    private AclFilter filter(Optional<String> principal) {
        return new AclFilter(
                topic == null ? Optional.empty() : Optional.of(ResourceType.TOPIC),
                PatternMatch.MATCH,
                Optional.ofNullable(topic),
                principal,
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
    }
}
