package io.minikafka.cli.setup;

import io.minikafka.admin.NewUser;
import io.minikafka.cli.connection.Session;
import io.minikafka.common.api.AlterScramCredentials;
import io.minikafka.common.api.ConfiguredUser;
import io.minikafka.common.api.DescribeUsers;
import io.minikafka.common.config.Secret;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** Plans the section {@code users}. */
final class UserPlanner {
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

    void plan() {
        Map<String, Setup.User> wanted = plan.setup.users();
        if (wanted.isEmpty() && !plan.prunes(Setup.USERS)) {
            return;
        }
        DescribeUsers.Result all = session.call(new DescribeUsers.Request());
        Map<String, Setup.User> missing = new TreeMap<>(wanted);
        for (DescribeUsers.User user : all.users) {
            if (missing.remove(user.name) != null) {
                update(user, wanted.get(user.name), all.configuredUsers);
            } else if (plan.prunes(Setup.USERS)) {
                delete(user.name);
            }
        }
        missing.forEach(this::create);
    }

    private void create(String name, Setup.User wanted) {
        if (wanted.password().isEmpty()) {
            plan.problems.add(
                    wanted.line(),
                    "user " + name + " is new, and has no password; add password: ${env:VARIABLE} or ${file:PATH}");
            return;
        }
        NewUser user = new NewUser(name).withPassword(wanted.password().get().value());
        boolean isAdmin = wanted.admin().orElse(false);
        List<Change.Field> fields = isAdmin ? List.of(new Change.Field("admin", "", "true")) : List.of();
        add(
                Plan.Stage.USERS,
                wanted.line(),
                Change.create(
                        KIND,
                        name,
                        fields,
                        () -> session.get(session.admin().createUser(isAdmin ? user.asAdmin() : user))));
    }

    private void update(DescribeUsers.User user, Setup.User wanted, List<ConfiguredUser> configured) {
        if (wanted.admin().orElse(user.admin && !plan.options.prune()) != user.admin) {
            plan.problems.add(
                    wanted.line(),
                    "user " + user.name + " has admin: " + user.admin
                            + ", which cannot be changed; write that, or first run mini-kafka users remove "
                            + user.name);
        }
        if (wanted.password().isEmpty()) {
            return;
        }
        Secret password = wanted.password().get();
        boolean isOverridden = configured.stream().anyMatch(other -> other.name.equals(user.name));
        Optional<Boolean> matches = isOverridden ? Optional.empty() : passwords.matches(user, password);
        if (matches.isEmpty()) {
            plan.warn(
                    "the password of " + user.name
                            + " stays as it is, because no SCRAM login can compare it here; mini-kafka users passwd changes it");
        } else if (!matches.get()) {
            Change change = Change.update(
                    KIND,
                    user.name,
                    List.of(new Change.Field("password", "", "(new)")),
                    () -> session.get(session.admin().changePassword(user.name, password.value())));
            add(passwords.isOwnUser(user.name) ? Plan.Stage.OWN_PASSWORD : Plan.Stage.USERS, wanted.line(), change);
        }
    }

    private void delete(String name) {
        if (passwords.isOwnUser(name)) {
            plan.problems.add(
                    Problems.NO_LINE,
                    "--prune would delete user " + name + ", who runs this command; add the user to the file");
        }
        add(
                Plan.Stage.DELETE_USERS,
                Problems.NO_LINE,
                Change.delete(KIND, name, () -> session.get(session.admin().deleteUser(name))));
    }

    private void add(Plan.Stage stage, int line, Change change) {
        plan.validate(line, () -> requireAllowed(session));
        plan.add(stage, change);
    }
}
