package io.minikafka.cli.acls;

import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.UserNames;
import io.minikafka.common.api.DescribeBroker;
import io.minikafka.common.api.DescribeRefusals;
import io.minikafka.common.api.DescribeUsers;
import io.minikafka.common.config.Nearest;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** Compares the user of an ACL or a quota with the users that the broker knows. The broker itself stores any name, as Kafka does. */
public final class KnownUsers {
    private final Session session;
    private DescribeUsers.Result users; // null until it is needed
    private Set<String> existing; // null until a name is doubtful

    public KnownUsers(Session session) {
        this.session = session;
    }

    /**
     * The names that the text can stand for in stored rules. Earlier releases stored {@code User:ann} as a name, and the arguments that
     * added such a rule still find it.
     */
    public static List<String> meanings(String text) {
        return Stream.of(UserNames.read(text), text).distinct().toList();
    }

    /**
     * The one of the {@link #meanings} that has the rule which is to be removed; the usual one if none has it.
     *
     * @throws CliException if both have it
     */
    public static String owner(String text, Predicate<String> hasRule) {
        List<String> meanings = meanings(text);
        if (meanings.size() == 1 || !hasRule.test(text)) {
            return meanings.get(0);
        }
        if (hasRule.test(meanings.get(0)) && !UserNames.write(meanings.get(0)).equals(text)) {
            throw CliException.usage(
                    "both the user " + meanings.get(0) + " and the name \"" + text
                            + "\" have this; nothing was changed",
                    "write " + meanings.get(0) + " for the user, or " + UserNames.write(text) + " for that name");
        }
        return hasRule.test(meanings.get(0)) ? meanings.get(0) : text;
    }

    /** As {@link #meanings}, for the principals of ACLs. Earlier releases stored {@code Group:eng} as the name of a user. */
    static List<String> principals(String text) {
        return Stream.of(UserNames.readPrincipal(text), Acl.principal(text))
                .distinct()
                .toList();
    }

    /** As {@link #owner}, for the principals of ACLs. */
    static String ownerOfAcl(String text, Predicate<String> hasAcl) {
        return text.startsWith(Acl.GROUP)
                ? principals(text).stream().filter(hasAcl).findFirst().orElse(text)
                : Acl.principal(owner(text, name -> hasAcl.test(Acl.principal(name))));
    }

    /**
     * Checks the user or group of a new ACL.
     *
     * @throws CliException if it has a {@link #principalMistake}
     */
    public void checkPrincipal(String principal) {
        if (principal.startsWith(Acl.GROUP)) {
            principalMistake(principal).ifPresent(mistake -> {
                throw CliException.usage(
                        mistake, "allowed: one Group:NAME; for a group with exactly this name, add --force");
            });
        } else {
            check(UserNames.read(principal));
        }
    }

    /** As {@link #mistake}, for the user or group of an ACL. */
    public Optional<String> principalMistake(String principal) {
        return principal.startsWith(Acl.GROUP)
                ? UserNames.groupMistake(principal)
                        .map(reason -> "\"" + principal + "\" may match no group, because " + reason)
                : mistake(UserNames.read(principal));
    }

    /**
     * Checks the user of a new rule.
     *
     * @throws CliException if the name has a {@link #mistake}
     */
    public void check(String name) {
        mistake(name).ifPresent(mistake -> {
            throw CliException.usage(
                    mistake,
                    "allowed: one NAME or User:NAME, or * for all users; for a user with exactly this name, add --force");
        });
    }

    /** Says why a rule for this name does not do what it seems to do. Empty also if a user really has the name. */
    public Optional<String> mistake(String name) {
        return UserNames.mistake(name)
                .filter(reason -> !exists(name))
                .map(reason -> "\"" + UserNames.write(name) + "\" matches no known user, because " + reason);
    }

    /** Warns of a name that has a mistake, or that seems to be mistyped. */
    void warn(Streams streams, String principal) {
        principalMistake(principal)
                .or(() ->
                        principal.startsWith(Acl.GROUP) ? ignoredGroups() : unknown(UserNames.read(principal), names()))
                .ifPresent(streams::note);
    }

    /** Says so if the broker has ACLs for groups, but some cannot match. */
    private Optional<String> ignoredGroups() {
        return session.getIfServed(new DescribeBroker.Request()).stream()
                .flatMap(broker -> broker.securityProblems.stream())
                .filter(problem -> problem.check.equals("groups"))
                .map(problem -> problem.found + "; " + problem.todo)
                .findFirst();
    }

    /** The hint for a user who is not among {@code names}. If certificates or a provider name users, only a similar name gets one. */
    public Optional<String> unknown(String name, Collection<String> names) {
        if (name.equals(Acl.ANY) || name.equals("ANONYMOUS") || names.isEmpty() || names.contains(name)) {
            return Optional.empty();
        }
        if (users().hasExternalUsers) {
            return Nearest.of(name, names)
                    .map(similar -> "only a certificate or an identity provider can name the user " + name
                            + "; otherwise, did you mean " + similar + "?");
        }
        return Optional.of(
                "there is no user " + name + "; " + Nearest.hint(name, names, "mini-kafka users list shows all users"));
    }

    /** A user whom a certificate or a provider names is known while they are connected, or after a refused request. */
    private boolean exists(String name) {
        if (existing == null) {
            existing = new HashSet<>(names());
            session.getIfServed(new DescribeBroker.Request())
                    .ifPresent(
                            broker -> broker.connections.forEach(one -> existing.add(UserNames.read(one.principal))));
            session.getIfServed(new DescribeRefusals.Request())
                    .ifPresent(all -> all.refusals.forEach(one -> existing.add(UserNames.read(one.missing.principal))));
        }
        return existing.contains(name);
    }

    private List<String> names() {
        return Stream.concat(
                        users().users.stream().map(user -> user.name),
                        users().configuredUsers.stream().map(user -> user.name))
                .toList();
    }

    private DescribeUsers.Result users() {
        if (users == null) {
            users = session.getIfServed(new DescribeUsers.Request()).orElse(new DescribeUsers.Result(List.of()));
        }
        return users;
    }
}
