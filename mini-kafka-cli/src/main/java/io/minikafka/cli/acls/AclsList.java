package io.minikafka.cli.acls;

import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclFilter;
import io.minikafka.common.acl.PatternMatch;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.DescribeAcls;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code acls list}. */
@Command(name = "list", description = "Lists the ACLs.")
public final class AclsList implements Callable<Integer> {
    private final Streams streams;

    @Mixin
    private CommonOptions common;

    @Option(names = "--user", paramLabel = "USER", description = "Lists only the ACLs that name this user.")
    private String user;

    @Option(names = "--topic", paramLabel = "TOPIC", description = "Lists only the ACLs that apply to this topic.")
    private String topic;

    public AclsList(Streams streams) {
        this.streams = streams;
    }

    @Override
    public Integer call() {
        AclFilter filter = new AclFilter(
                topic == null ? Optional.empty() : Optional.of(ResourceType.TOPIC),
                PatternMatch.MATCH,
                Optional.ofNullable(topic),
                Optional.ofNullable(user).map(Acl::principal),
                Optional.empty(),
                Optional.empty(),
                Optional.empty());
        try (Session session = new Session(common)) {
            List<Acl> acls = session.call(new DescribeAcls.Request(filter)).acls;
            AclText.print(streams, acls, common.json());
            if (!common.json()) {
                acls.forEach(acl -> AclNames.warn(streams, acl));
            }
        }
        return ExitCode.OK;
    }
}
