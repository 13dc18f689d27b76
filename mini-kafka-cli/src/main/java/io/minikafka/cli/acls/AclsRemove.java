package io.minikafka.cli.acls;

import io.minikafka.cli.connection.ClientCommand;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.failure.ExitCode;
import io.minikafka.cli.failure.ShellWord;
import io.minikafka.cli.terminal.Confirmation;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclFilter;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.PatternType;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.DeleteAcls;
import io.minikafka.common.api.DescribeAcls;
import io.minikafka.common.text.Phrases;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code acls remove}. */
@Command(name = "remove", description = "Removes an ACL. Give the same arguments that added it.")
public final class AclsRemove extends ClientCommand {
    @Mixin
    private Confirmation confirmation;

    @Mixin
    private Permission permission;

    @Option(names = "--allow", description = "Removes the allow ACL. Needed only if there is also a deny ACL.")
    private boolean allow;

    @Option(names = "--deny", description = "Removes the deny ACL. Needed only if there is also an allow ACL.")
    private boolean deny;

    @Option(
            names = "--literal",
            description = "Takes a final * as a part of the name. Kafka's tools can add such ACLs.")
    private boolean literal;

    @Option(names = "--force", description = "Removes the ACL even if that locks you out.")
    private boolean force;

    /** The command line that removes exactly this ACL. */
    public static String commandFor(Acl acl) {
        String user = AclText.user(acl);
        String name = ShellWord.of(AclText.name(acl));
        boolean isTopic = acl.type == ResourceType.TOPIC;
        return "mini-kafka acls remove --" + Phrases.word(acl.permission)
                + (acl.pattern == PatternType.LITERAL && acl.name.endsWith(Acl.ANY) ? " --literal" : "")
                + (acl.host.equals(Acl.ANY) ? "" : " --host " + ShellWord.of(acl.host))
                + (isTopic ? "" : " --" + Phrases.word(acl.type) + (acl.type == ResourceType.CLUSTER ? "" : "=" + name))
                + (user.startsWith("-") || (isTopic && acl.name.startsWith("-")) ? " -- " : " ")
                + ShellWord.of(user) + " " + Phrases.word(acl.operation) + (isTopic ? " " + name : "");
    }

    @Override
    public Integer call() {
        List<AclFilter> usual = filters(permission.principal()); // checks the arguments before it connects
        try (Session session = new Session(common)) {
            String user = KnownUsers.ownerOfAcl(
                    permission.userText(), name -> !find(session, filters(name)).isEmpty());
            List<AclFilter> named = user.equals(permission.principal()) ? usual : filters(user);
            List<AclFilter> filters = allow || deny ? named : List.of(AclFilter.of(onlyOne(find(session, named))));
            new LockoutGuard(session, streams, LockoutGuard.Mode.of(force, confirmation.isDryRun()))
                    .beforeRemoving(kinds().map(kind -> acl(user, kind)).toList());
            List<Acl> removed = confirmation.isDryRun() ? find(session, filters) : remove(session, filters);
            if (removed.isEmpty()) {
                throw notFound();
            }
            AclText.print(streams, removed, common.json());
            if (confirmation.isDryRun() && !common.json()) {
                streams.out().line("this would be removed; nothing was changed");
            }
        }
        return ExitCode.OK;
    }

    private List<AclFilter> filters(String principal) {
        return kinds().map(kind -> AclFilter.of(acl(principal, kind))).toList();
    }

    private Stream<AclPermission> kinds() {
        return Stream.of(AclPermission.values())
                .filter(kind -> allow == deny || (kind == AclPermission.ALLOW ? allow : deny));
    }

    private Acl acl(String principal, AclPermission kind) {
        Acl acl = Acl.of(
                kind, principal, permission.host(), permission.operation(), permission.type(), permission.name());
        return literal
                ? new Acl(
                        acl.type, PatternType.LITERAL, permission.name(), acl.principal, acl.host, acl.operation, kind)
                : acl;
    }

    /** Removing a deny ACL together with an allow ACL could open the resource through a wider allow ACL. */
    private Acl onlyOne(List<Acl> found) {
        if (found.size() > 1) {
            throw CliException.usage(
                    permission.principal() + " has both an allow and a deny ACL to "
                            + Phrases.word(permission.operation()) + " " + permission.name()
                            + "; nothing was changed",
                    "add --allow or --deny");
        }
        return found.stream().findFirst().orElseThrow(this::notFound);
    }

    private CliException notFound() {
        boolean isPrefix = acl(permission.principal(), AclPermission.ALLOW).pattern == PatternType.PREFIXED;
        return CliException.notFound(
                "there is no such ACL",
                "mini-kafka acls list shows all of them"
                        + (isPrefix ? "; a literal name that ends with * needs --literal" : ""));
    }

    private static List<Acl> find(Session session, List<AclFilter> filters) {
        return filters.stream()
                .flatMap(filter -> session.call(new DescribeAcls.Request(filter)).acls.stream())
                .toList();
    }

    private List<Acl> remove(Session session, List<AclFilter> filters) {
        confirmation.ask(streams, "Remove this ACL of " + permission.principal() + "?");
        return session.call(new DeleteAcls.Request(filters)).acls;
    }
}
