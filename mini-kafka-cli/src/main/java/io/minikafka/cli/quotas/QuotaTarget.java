package io.minikafka.cli.quotas;

import io.minikafka.cli.acls.KnownUsers;
import io.minikafka.cli.connection.CommonOptions;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.acl.UserNames;
import io.minikafka.common.api.AlterQuotas;
import io.minikafka.common.api.DescribeQuotas;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import picocli.CommandLine.Option;

/** Whose quotas a command changes. */
final class QuotaTarget {
    /** Stands for all that have no quota of their own. */
    static final String OTHERS = "*";

    @Option(
            names = "--user",
            paramLabel = "USER",
            description =
                    "Selects the quota of this user, as NAME or User:NAME; '*' is the default for users without their own quota.")
    private String user;

    @Option(
            names = "--client-id",
            paramLabel = "CLIENT",
            description = "Selects the quota of this client id, or with --user that of the combination; '*' is the "
                    + "default for client ids without their own quota.")
    private String clientId;

    void require() {
        if (user == null && clientId == null) {
            throw CliException.usage("it is not clear whom the quota limits", "add --user, --client-id or both");
        }
    }

    Optional<String> user() {
        return Optional.ofNullable(user).map(UserNames::read);
    }

    AlterQuotas.Change setting(Map<String, Double> limits) {
        return new AlterQuotas.Change(stored(user()), storedClientId(), limits, List.of());
    }

    AlterQuotas.Change removing(Session session, List<String> quotas) {
        Optional<String> owner = Optional.ofNullable(user)
                .map(text -> KnownUsers.owner(
                        text,
                        name -> find(session, stored(Optional.of(name)), storedClientId()).stream()
                                .anyMatch(found -> quotas.stream().anyMatch(found.values::containsKey))));
        return new AlterQuotas.Change(stored(owner), storedClientId(), Map.of(), quotas);
    }

    /** For a question to the user. */
    String described() {
        if (user == null) {
            return "client id " + clientId;
        }
        return "user " + user + (clientId == null ? "" : " with client id " + clientId);
    }

    /** Prints the quotas that are left for the target of the change. */
    static void apply(Streams streams, CommonOptions common, Session session, AlterQuotas.Change change) {
        String none = "this user or client has no quota of its own now; a default may still apply";
        QuotasList.print(streams, common, send(session, change, false), none);
    }

    /** Lets the broker check the change, and prints the quotas that it would remove. */
    static void previewRemoval(Streams streams, CommonOptions common, Session session, AlterQuotas.Change change) {
        List<DescribeQuotas.Quotas> removed = send(session, change, true).stream()
                .map(quotas -> {
                    Map<String, Double> values = new TreeMap<>(quotas.values);
                    values.keySet().retainAll(change.remove);
                    return new DescribeQuotas.Quotas(quotas.user, quotas.clientId, values);
                })
                .filter(quotas -> !quotas.values.isEmpty())
                .toList();
        QuotasList.print(streams, common, removed, "this user or client has no such quota; nothing was changed");
        if (!removed.isEmpty() && !common.json()) {
            streams.out().line("this would be removed; nothing was changed");
        }
    }

    /** Returns the quotas that the target has afterwards. */
    private static List<DescribeQuotas.Quotas> send(Session session, AlterQuotas.Change change, boolean validateOnly) {
        AlterQuotas.Result result = session.call(new AlterQuotas.Request(List.of(change), validateOnly));
        session.requireNone(result.changes.get(0).error);
        return find(session, change.user, change.clientId);
    }

    private static List<DescribeQuotas.Quotas> find(Session session, Optional<String> user, Optional<String> clientId) {
        return session.call(new DescribeQuotas.Request()).quotas.stream()
                .filter(quotas -> quotas.user.equals(user) && quotas.clientId.equals(clientId))
                .toList();
    }

    private Optional<String> storedClientId() {
        return stored(Optional.ofNullable(clientId));
    }

    private static Optional<String> stored(Optional<String> option) {
        return option.map(name -> name.equals(OTHERS) ? DescribeQuotas.Quotas.DEFAULT : name);
    }
}
