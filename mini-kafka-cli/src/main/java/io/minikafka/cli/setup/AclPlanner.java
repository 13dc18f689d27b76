package io.minikafka.cli.setup;

import io.minikafka.cli.acls.AclNames;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclFilter;
import io.minikafka.common.acl.UserNames;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/** Plans the section {@code acls}. It runs last, because new ACLs must not take what the other changes need. */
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
        if (existing.isEmpty()) {
            if (!missing.isEmpty()) {
                plan.problems.add(line, "this broker has no ACLs; it has them if it starts with --secure");
            }
            return;
        }
        List<Acl> surplus = new ArrayList<>();
        for (Acl acl : existing.get()) {
            if (missing.remove(acl) == null
                    && plan.prunes(Setup.ACLS)
                    && plan.setup.scope().has(acl)) {
                plan.requireComplete(Setup.ACLS);
                surplus.add(acl);
            }
        }
        if (!missing.isEmpty() || !surplus.isEmpty()) {
            plan.validate(line, this::requireAllowed);
            change(existing.get(), missing, surplus);
        }
    }

    private void change(List<Acl> existing, Map<Acl, Integer> missing, List<Acl> surplus) {
        Set<Acl> remaining = new HashSet<>(existing);
        remaining.addAll(missing.keySet());
        surplus.forEach(remaining::remove);
        Set<String> users = UserPlanner.remaining(plan);
        Lockout lockout = new Lockout(plan, existing, remaining);
        AccessEffects effects =
                new AccessEffects(existing, remaining, plan.cluster.allowsWithoutAcls(), users, this::isExempt);
        missing.forEach((acl, line) -> {
            check(acl, line, users);
            plan.add(lockout.stageToCreate(acl), create(acl, effects.of(acl, Change.Action.CREATE)));
        });
        surplus.forEach(acl ->
                plan.add(lockout.stageToDelete(acl), delete(acl, effects.of(acl, Change.Action.DELETE))));
        lockout.check(missing.keySet(), surplus);
        if (plan.problems.isEmpty()) { // the broker would refuse a wrong ACL without its line
            plan.warnOfAffected(List.copyOf(missing.keySet()), surplus, List.of());
        }
    }

    private boolean isExempt(String principal) {
        Setup.User listed = principal.startsWith(Acl.USER) ? plan.setup.users().get(UserNames.read(principal)) : null;
        return (listed != null && listed.admin().orElse(false)) || plan.cluster.isExempt(principal);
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

    /** Users whom a certificate or an identity provider names are not known either, so an unknown one is no problem. */
    private void check(Acl acl, int line, Set<String> users) {
        if (plan.options.force() || plan.validate(line, () -> names.check(acl))) {
            AclNames.warn(plan.streams, acl);
        }
        String user = UserNames.read(acl.principal);
        if (!acl.isForGroup()) {
            if (plan.checkUser(line, user)) {
                plan.knownUsers.unknown(user, users).ifPresent(plan::warn);
            }
        } else if (plan.options.force()) {
            plan.knownUsers.principalMistake(acl.principal).ifPresent(plan::warn);
        } else {
            plan.validate(line, () -> plan.knownUsers.checkPrincipal(acl.principal));
        }
    }

    private Change create(Acl acl, AccessEffects.Effects effects) {
        Change change = Change.create(
                KIND,
                AclEntries.describe(acl),
                List.of(),
                () -> session.get(session.admin().createAcls(List.of(acl))));
        return effects.isLoss()
                ? change.withRisk(Change.Risk.ACCESS, effects.lines())
                : change.withEffects(effects.lines());
    }

    private Change delete(Acl acl, AccessEffects.Effects effects) {
        return Change.delete(
                        KIND,
                        AclEntries.describe(acl),
                        Change.Risk.ACCESS,
                        () -> session.get(session.admin().deleteAcls(List.of(AclFilter.of(acl)))))
                .withEffects(effects.lines());
    }
}
