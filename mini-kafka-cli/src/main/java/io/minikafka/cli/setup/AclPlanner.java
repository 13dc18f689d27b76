package io.minikafka.cli.setup;

import io.minikafka.cli.acls.AclNames;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclFilter;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.UserNames;
import io.minikafka.common.api.CheckAccessChange;
import io.minikafka.common.api.CheckAccessChange.AclEffect;
import io.minikafka.common.api.CheckAccessChange.Risk;
import io.minikafka.common.error.ErrorCode;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;

/** Plans the section {@code acls}. It runs last, because new ACLs must not take what the other changes need. */
final class AclPlanner {
    private static final String KIND = "acl";

    private final Plan plan;
    private final Session session;
    private final AclNames names;
    private final Map<Plan.Stage, Batches<Acl>> batches = new EnumMap<>(Plan.Stage.class);

    AclPlanner(Plan plan) {
        this.plan = plan;
        this.session = plan.session;
        this.names = new AclNames(session);
    }

    void plan() {
        Map<Acl, Integer> missing = new LinkedHashMap<>(plan.setup.acls());
        Set<String> leaving = UserPlanner.leaving(plan);
        if (missing.isEmpty() && leaving.isEmpty() && !plan.prunes(Setup.ACLS)) {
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
            boolean isOmitted = missing.remove(acl) == null;
            if (isOmitted && plan.prunes(Setup.ACLS) && plan.setup.scope().has(acl)) {
                plan.requireComplete(Setup.ACLS);
                surplus.add(acl);
            } else if (isOmitted && acl.permission == AclPermission.ALLOW && leaving.contains(acl.principal)) {
                surplus.add(acl);
            } else if (leaving.contains(acl.principal)) {
                plan.warn("the ACL " + AclEntries.describe(acl) + UserPlanner.STAYS);
            }
        }
        if (!missing.isEmpty() || !surplus.isEmpty()) {
            plan.validate(line, this::requireAllowed);
            change(missing, surplus);
        }
    }

    private void change(Map<Acl, Integer> missing, List<Acl> surplus) {
        Set<String> users = UserPlanner.remaining(plan);
        missing.forEach((acl, line) -> check(acl, line, users));
        if (!plan.problems.isEmpty()) { // the broker would refuse a wrong ACL without its line
            return;
        }
        List<String> administrators = users.stream()
                .filter(name -> plan.setup.users().containsKey(name)
                        && plan.setup.users().get(name).admin().orElse(false))
                .toList();
        CheckAccessChange.Result answer = session.call(new CheckAccessChange.Request(
                List.copyOf(missing.keySet()),
                surplus,
                List.of(),
                List.of(),
                List.of(),
                Optional.of(new CheckAccessChange.Users(List.copyOf(users), administrators))));
        Iterator<AclEffect> effects = answer.acls.orElseThrow().iterator();
        Map<Acl, Plan.Stage> created = new LinkedHashMap<>();
        Map<Acl, List<String>> allAccess = new HashMap<>();
        for (Risk risk : answer.risks) {
            if (risk.kind.equals(Risk.ALL_ACCESS)) {
                allAccess.put(risk.acl.orElseThrow(), List.of(risk.message));
            } else if (risk.kind.equals(Risk.REMOVED_USER) && risk.lockout && !plan.options.force()) {
                plan.refuse(missing.get(risk.acl.orElseThrow()), risk.message + "; add the user, or remove the ACL");
            } else if (risk.kind.equals(Risk.REMOVED_USER)) {
                plan.warn(risk.message);
            }
        }
        missing.keySet()
                .forEach(acl -> created.put(acl, create(acl, effects.next(), allAccess.getOrDefault(acl, List.of()))));
        surplus.forEach(acl -> delete(acl, effects.next(), allAccess.getOrDefault(acl, List.of())));
        new Lockout(plan).check(created, surplus);
        if (plan.problems.isEmpty()) {
            answer.effects.forEach(plan::warn);
        }
    }

    private void requireAllowed() {
        try {
            UserPlanner.requireAllowed(session);
        } catch (CliException e) {
            if (!e.hasCode(ErrorCode.SECURITY_DISABLED)) { // ACLs need no stored users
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

    private Plan.Stage create(Acl acl, AclEffect effect, List<String> allAccess) {
        Plan.Stage usual = acl.permission == AclPermission.DENY ? Plan.Stage.ADD_DENY_ACLS : Plan.Stage.ADD_ALLOW_ACLS;
        Plan.Stage stage = effect.keepsCaller ? Plan.Stage.ADD_OWN_ACLS : usual;
        Runnable request = batch(stage, some -> session.get(session.admin().createAcls(some)))
                .add(acl);
        Change change = Change.create(KIND, AclEntries.describe(acl), List.of(), request);
        change = effect.takesAccess
                ? change.withRisk(Change.Risk.ACCESS, effect.effects)
                : change.withEffects(effect.effects);
        plan.add(stage, change.withRisk(Change.Risk.ACCESS, allAccess));
        return stage;
    }

    private void delete(Acl acl, AclEffect effect, List<String> allAccess) {
        Plan.Stage usual =
                acl.permission == AclPermission.DENY ? Plan.Stage.DELETE_DENY_ACLS : Plan.Stage.DELETE_ALLOW_ACLS;
        Plan.Stage stage = effect.keepsCaller ? Plan.Stage.DELETE_OWN_ACLS : usual;
        Runnable request = batch(stage, this::deleteAll).add(acl);
        Change change = Change.delete(KIND, AclEntries.describe(acl), Change.Risk.ACCESS, request);
        plan.add(stage, change.withEffects(effect.effects).withEffects(allAccess));
    }

    private void deleteAll(List<Acl> acls) {
        session.get(session.admin().deleteAcls(acls.stream().map(AclFilter::of).toList()));
    }

    private Batches<Acl> batch(Plan.Stage stage, Consumer<List<Acl>> request) {
        return batches.computeIfAbsent(stage, key -> Batches.whole(session, Batches.MOST, request));
    }
}
