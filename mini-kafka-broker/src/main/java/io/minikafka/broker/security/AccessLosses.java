package io.minikafka.broker.security;

import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.PatternType;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.acl.UserNames;
import io.minikafka.common.api.CheckAccessChange.Affected;
import io.minikafka.common.text.Phrases;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Finds the connected users from whom a change of users or ACLs takes something. It takes long with many ACLs. For one thread. */
public final class AccessLosses {
    private final SecurityImage before;
    private final SecurityImage after;
    private final Authorizer now;
    private final Authorizer then;
    private final List<Acl> changed;
    private final Map<String, List<Acl>> allowsWithin; // by principal: those that name a part of what the change names

    /** @param acls empty with {@code authorization=off} */
    public AccessLosses(Optional<AclAuthorizer> acls, SecurityImage before, SecurityImage after) {
        this.before = before;
        this.after = after;
        this.now = acls.<Authorizer>map(all -> all.with(before)).orElse(Authorizer.OFF);
        this.then = acls.<Authorizer>map(all -> all.with(after)).orElse(Authorizer.OFF);
        this.changed = Stream.concat(
                        before.acls().stream().filter(acl -> !after.acls().contains(acl)),
                        after.acls().stream().filter(acl -> !before.acls().contains(acl)))
                .sorted(Comparator.comparing(Acl::toString))
                .toList();
        AclIndex named = new AclIndex(changed);
        this.allowsWithin = before.acls().stream()
                .filter(acl -> acl.permission == AclPermission.ALLOW && named.hasAcls(AclIndex.example(acl)))
                .sorted(Comparator.comparing(Acl::toString))
                .collect(Collectors.groupingBy(acl -> acl.principal));
    }

    /**
     * Returns an entry for each connection that loses something. The caller's own connections count only if they have members:
     * the others are mostly those of the tool that asks.
     *
     * @param caller learns only of the consumer groups that it may describe
     */
    public List<Affected> of(List<Access> connections, Access caller) {
        Map<String, Optional<String>> losses = new HashMap<>();
        List<Affected> affected = new ArrayList<>();
        for (Access connection : connections) {
            if (connection.user().equals(caller.user())
                    && connection.memberships().isEmpty()) {
                continue;
            }
            losses.computeIfAbsent(connection.user(), user -> lossOf(connection))
                    .ifPresent(loss -> affected.add(new Affected(
                            connection.principal(),
                            loss,
                            1,
                            connection.memberships().stream()
                                    .filter(group -> caller.allows(AclOperation.DESCRIBE, ResourceType.GROUP, group))
                                    .toList())));
        }
        return affected;
    }

    private Optional<String> lossOf(Access connection) {
        String name = UserNames.read(connection.principal());
        boolean mayHavePassword = connection.identity().groups().isEmpty();
        if (mayHavePassword
                && before.users().containsKey(name)
                && !after.users().containsKey(name)) {
            return Optional.of("the password and all tokens");
        }
        Access had = new Access(connection.identity(), connection.host(), now);
        Access has = new Access(connection.identity(), connection.host(), then);
        Stream<Acl> own = Stream.concat(Stream.of(had.principal(), Acl.EVERYBODY), had.identity().groups().stream())
                .flatMap(principal -> allowsWithin.getOrDefault(principal, List.of()).stream());
        return Stream.concat(changed.stream(), own)
                .flatMap(acl -> lossAt(acl, had, has).stream())
                .findFirst();
    }

    /** Names the ACL's own operation if that is lost. Another one is lost if the first ACL of an open resource closes it. */
    private static Optional<String> lossAt(Acl acl, Access had, Access has) {
        String name = AclIndex.example(acl);
        return Stream.concat(Stream.of(acl.operation), Stream.of(AclOperation.values()))
                .filter(operation -> operation != AclOperation.ALL)
                .filter(operation -> had.allows(operation, acl.type, name) && !has.allows(operation, acl.type, name))
                .findFirst()
                .map(operation -> Phrases.word(operation) + " on " + resource(acl));
    }

    private static String resource(Acl acl) {
        return acl.type == ResourceType.CLUSTER
                ? "the cluster"
                : Phrases.word(acl.type) + " " + acl.name + (acl.pattern == PatternType.PREFIXED ? Acl.ANY : "");
    }
}
