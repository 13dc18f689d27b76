package io.minikafka.cli.setup;

import io.minikafka.admin.NewUser;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.api.AlterScramCredentials;
import io.minikafka.common.api.CheckAccessChange;
import io.minikafka.common.api.CheckAccessChange.Risk;
import io.minikafka.common.api.DeleteUser;
import io.minikafka.common.api.DescribeUsers;
import io.minikafka.common.config.Secret;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Plans the section {@code users}. */
final class UserPlanner {
    static final String STAYS = " stays, and applies to the next user of that name";

    private static final String KIND = "user";

    private final Plan plan;
    private final Session session;
    private final PasswordCheck passwords;

    UserPlanner(Plan plan, PasswordCheck passwords) {
        this.plan = plan;
        this.session = plan.session;
        this.passwords = passwords;
    }

    /** Fails unless the broker has users, and this one may change them. That permission also covers ACLs. */
    static void requireAllowed(Session session) {
        session.call(new AlterScramCredentials.Request(List.of()));
    }

    /** The names of all users after the run. */
    static Set<String> remaining(Plan plan) {
        Set<String> names = new TreeSet<>(plan.setup.users().keySet());
        plan.cluster.users().configuredUsers.forEach(user -> names.add(user.name));
        plan.cluster.users().users.stream()
                .filter(user -> !isPruned(plan, user))
                .forEach(user -> names.add(user.name));
        return names;
    }

    /** The principals whose ACLs go with them, unless the file lists those. A user of a listener stays. */
    static Set<String> leaving(Plan plan) {
        Set<String> principals = new TreeSet<>();
        if (plan.prunes(Setup.USERS)) {
            plan.cluster.users().users.forEach(user -> principals.add(Acl.principal(user.name)));
            remaining(plan).forEach(name -> principals.remove(Acl.principal(name)));
        }
        return principals;
    }

    private static boolean isPruned(Plan plan, DescribeUsers.User user) {
        return plan.prunes(Setup.USERS)
                && plan.setup.scope().has(user.name)
                && !plan.setup.users().containsKey(user.name);
    }

    void plan() {
        Map<String, Setup.User> wanted = plan.setup.users();
        if (wanted.isEmpty() && !plan.prunes(Setup.USERS)) {
            return;
        }
        wanted.forEach(this::checkPasswordApplies);
        DescribeUsers.Result all = plan.cluster.users();
        Map<String, Setup.User> missing = new TreeMap<>(wanted);
        for (DescribeUsers.User user : all.users) {
            if (missing.remove(user.name) != null) {
                update(user, wanted.get(user.name));
            } else if (isPruned(plan, user)) {
                delete(user);
            }
        }
        List<String> pruned = all.users.stream()
                .filter(user -> isPruned(plan, user))
                .map(user -> user.name)
                .toList();
        if (!pruned.isEmpty()) {
            CheckAccessChange.Result answer =
                    session.call(new CheckAccessChange.Request(List.of(), List.of(), pruned, List.of()));
            answer.effects.forEach(plan::warn);
            answer.risks.stream()
                    .filter(risk -> risk.kind.equals(Risk.SUPER_USER_STAYS)
                            || (risk.kind.equals(Risk.QUOTA_STAYS) && !plan.prunes(Setup.QUOTAS)))
                    .forEach(risk -> plan.warn(risk.message));
            for (QuotaOwner owner : plan.setup.quotas().keySet()) {
                owner.user().filter(pruned::contains).ifPresent(name -> plan.warn("each quota of " + name + STAYS));
            }
        }
        missing.forEach(this::create);
        if (missing.values().stream().noneMatch(user -> user.admin().orElse(false))) {
            requireAdministrator(all.users.stream().filter(user -> user.admin).toList());
        }
    }

    private void checkPasswordApplies(String name, Setup.User wanted) {
        if (wanted.namesPassword() && isListenerUser(name)) {
            plan.refuse(
                    wanted.line(),
                    "user " + name + " is also a listener user, whose password only the broker's settings can change;"
                            + " remove the user from those settings, or the password from this file");
        }
    }

    private boolean isListenerUser(String name) {
        return plan.cluster.users().configuredUsers.stream().anyMatch(other -> other.name.equals(name));
    }

    private void requireAdministrator(List<DescribeUsers.User> admins) {
        if (!admins.isEmpty() && admins.stream().allMatch(user -> isPruned(plan, user))) {
            List<String> names = admins.stream().map(user -> user.name).toList();
            plan.refuse(
                    Problems.NO_LINE,
                    "--prune would delete " + String.join(", ", names)
                            + ", and leave no administrator; add a user with admin: true to the file");
        }
    }

    private void create(String name, Setup.User wanted) {
        if (!wanted.namesPassword()) {
            plan.problems.add(
                    wanted.line(),
                    "user " + name + " is new, and has no password; add password: ${env:VARIABLE} or ${file:PATH}");
            return;
        }
        boolean isAdmin = wanted.admin().orElse(false);
        List<Change.Field> fields = isAdmin ? List.of(new Change.Field("admin", "", "true")) : List.of();
        Change change = Change.create(KIND, name, fields, () -> {
            NewUser user = new NewUser(name)
                    .withPassword(wanted.password().orElseThrow().value());
            session.get(session.admin().createUser(isAdmin ? user.asAdmin() : user));
        });
        add(
                Plan.Stage.USERS,
                wanted.line(),
                isAdmin ? change.withRisk(Change.Risk.ACCESS, List.of(name + " gains all access")) : change);
    }

    private void update(DescribeUsers.User user, Setup.User wanted) {
        if (wanted.admin().orElse(user.admin && !plan.options.prune()) != user.admin) {
            plan.problems.add(
                    wanted.line(),
                    "user " + user.name + " has admin: " + user.admin
                            + ", which cannot be changed; write that, or first run mini-kafka users remove "
                            + user.name);
        }
        if (wanted.password().isEmpty()) {
            if (wanted.namesPassword()) {
                plan.warn("the password of " + user.name
                        + " was not compared, because its variable or file is missing or empty");
            }
            return;
        }
        Secret password = wanted.password().get();
        if (!isListenerUser(user.name) && !passwords.matches(user, password)) {
            Change change = Change.update(
                            KIND,
                            user.name,
                            List.of(new Change.Field("password", "", "(new)")),
                            () -> session.get(session.admin().changePassword(user.name, password.value())))
                    .withRisk(Change.Risk.ACCESS, List.of("clients that use the current password lose access"));
            add(passwords.isOwnUser(user.name) ? Plan.Stage.OWN_PASSWORD : Plan.Stage.USERS, wanted.line(), change);
        }
    }

    private void delete(DescribeUsers.User user) {
        String name = user.name;
        plan.requireComplete(Setup.USERS);
        if (passwords.isOwnUser(name)) {
            plan.problems.add(
                    Problems.NO_LINE,
                    "--prune would delete user " + name + ", who runs this command; add the user to the file");
        }
        String effect = name
                + (isListenerUser(name) ? " loses the stored password" : " loses all access")
                + (user.tokens.isEmpty() ? "" : ", and " + Amount.count(user.tokens.size(), "token"));
        // AclPlanner shows and deletes the ACLs.
        DeleteUser.Request withoutAcls = new DeleteUser.Request(name, true, Optional.empty());
        add(
                Plan.Stage.DELETE_USERS,
                Problems.NO_LINE,
                Change.delete(KIND, name, Change.Risk.ACCESS, () -> session.call(withoutAcls))
                        .withEffects(List.of(effect)));
    }

    private void add(Plan.Stage stage, int line, Change change) {
        plan.validate(line, () -> requireAllowed(session));
        plan.add(stage, change);
    }
}
