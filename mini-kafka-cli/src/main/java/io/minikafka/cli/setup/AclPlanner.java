package io.minikafka.cli.setup;

import io.minikafka.cli.acls.AclNames;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclFilter;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Plans the section {@code acls}. */
final class AclPlanner {
    private static final String KIND = "acl";

    private final Plan plan;
    private final Session session;
    private final AclNames names;

    AclPlanner(Plan plan) {
        this.plan = plan;
        this.session = plan.session;
        this.names = new AclNames(session);
    }

    void plan() {
        Map<Acl, Integer> missing = new LinkedHashMap<>(plan.setup.acls());
        if (missing.isEmpty() && !plan.prunes(Setup.ACLS)) {
            return;
        }
        int line = missing.values().stream().findFirst().orElse(Problems.NO_LINE);
        Optional<List<Acl>> existing = plan.cluster.acls();
        if (existing.isEmpty() && !missing.isEmpty()) {
            plan.problems.add(line, "this broker has no ACLs; it has them if it starts with --secure");
        }
        List<Acl> surplus = new ArrayList<>();
        for (Acl acl : existing.orElse(List.of())) {
            if (missing.remove(acl) == null && plan.prunes(Setup.ACLS)) {
                surplus.add(acl);
            }
        }
        if (!missing.isEmpty() || !surplus.isEmpty()) {
            plan.validate(line, this::requireAllowed);
        }
        missing.forEach(this::create);
        surplus.forEach(this::delete);
    }

    private void requireAllowed() {
        try {
            UserPlanner.requireAllowed(session);
        } catch (CliException e) {
            if (!Plan.hasCode(e, ErrorCode.SECURITY_DISABLED)) { // ACLs need no stored users
                throw e;
            }
        }
    }

    private void create(Acl acl, int line) {
        if (plan.options.force() || plan.validate(line, () -> names.check(acl))) {
            AclNames.warn(plan.streams, acl);
        }
        plan.add(
                acl.permission == AclPermission.DENY ? Plan.Stage.ADD_DENY_ACLS : Plan.Stage.ADD_ALLOW_ACLS,
                Change.create(
                        KIND,
                        AclEntries.describe(acl),
                        List.of(),
                        () -> session.get(session.admin().createAcls(List.of(acl)))));
    }

    private void delete(Acl acl) {
        plan.add(
                acl.permission == AclPermission.DENY ? Plan.Stage.DELETE_DENY_ACLS : Plan.Stage.DELETE_ALLOW_ACLS,
                Change.delete(
                        KIND,
                        AclEntries.describe(acl),
                        () -> session.get(session.admin().deleteAcls(List.of(AclFilter.of(acl))))));
    }
}
