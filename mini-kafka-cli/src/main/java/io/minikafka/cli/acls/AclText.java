package io.minikafka.cli.acls;

import io.minikafka.cli.terminal.Streams;
import io.minikafka.cli.terminal.TextTable;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.PatternType;
import io.minikafka.common.acl.UserNames;
import io.minikafka.common.api.Acls;
import io.minikafka.common.text.Phrases;
import java.util.List;

/** Prints ACLs. */
public final class AclText {
    private AclText() {}

    /** The resource name as {@code acls add} takes it. */
    static String name(Acl acl) {
        return acl.name + (acl.pattern == PatternType.PREFIXED ? Acl.ANY : "");
    }

    /** The user as {@code acls add} takes it. */
    static String user(Acl acl) {
        return UserNames.writePrincipal(acl.principal);
    }

    public static void print(Streams streams, List<Acl> acls, boolean json) {
        if (json) {
            acls.forEach(acl -> streams.out().json(out -> Acls.write(out, acl)));
        } else if (acls.isEmpty()) {
            streams.out().line("no ACLs here; mini-kafka acls add --help shows how to add one");
        } else {
            TextTable table = new TextTable("USER", "FROM", "", "OPERATION", "TYPE", "NAME");
            acls.forEach(acl -> table.row(
                    user(acl),
                    acl.host,
                    acl.permission == AclPermission.ALLOW ? "may" : "must not",
                    Phrases.word(acl.operation),
                    Phrases.word(acl.type),
                    name(acl)));
            table.printTo(streams.out());
        }
    }
}
