package io.minikafka.cli.doctor;

import io.minikafka.cli.acls.AclNames;
import io.minikafka.cli.acls.AclsRemove;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclFilter;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.PatternType;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;

/** Looks for stored ACLs that match nothing. Kafka's tools, mirrors and older releases can add them. */
final class AclChecks {
    private static final String CHECK = "acls";

    private AclChecks() {}

    static List<Finding> findings(Session session) {
        try {
            return session.get(session.admin().listAcls(AclFilter.ALL)).stream()
                    .filter(new AclNames(session)::matchesNothing)
                    .map(AclChecks::finding)
                    .toList();
        } catch (CliException e) {
            return e.getCause() instanceof BrokerException refusal && refusal.code() == ErrorCode.SECURITY_DISABLED
                    ? List.of()
                    : List.of(Finding.warn(CHECK, "the ACLs cannot be checked: " + e.getMessage(), e.next()));
        }
    }

    private static Finding finding(Acl acl) {
        String effect = acl.permission == AclPermission.DENY
                ? "a deny ACL of " + acl.principal + " protects nothing"
                : "an allow ACL of " + acl.principal + " grants nothing";
        return Finding.warn(
                CHECK,
                effect + ": no topic can " + (acl.pattern == PatternType.PREFIXED ? "begin with" : "have the name")
                        + " \"" + acl.name + "\"",
                "add an ACL for each topic or prefix that was meant, then run: " + AclsRemove.commandFor(acl));
    }
}
