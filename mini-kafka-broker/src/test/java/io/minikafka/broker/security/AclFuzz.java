package io.minikafka.broker.security;

import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.PatternType;
import io.minikafka.common.acl.ResourceType;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;

/** For {@code fuzz.sh}: the index of ACLs has to answer as if it read all of them, one after the other. */
public final class AclFuzz {
    private static final String ANN = "User:ann";
    private static final String HOST = "10.0.0.7";
    private static final Audit AUDIT = new Audit(Instant::now, System::nanoTime);

    private AclFuzz() {}

    /** Reads the operation and the name that Ann asks for, and then ACLs, with a NUL between them. */
    public static void fuzzerTestOneInput(byte[] data) {
        String[] parts = new String(data, StandardCharsets.ISO_8859_1).split("\0", -1);
        if (parts[0].isEmpty()) {
            return;
        }
        AclOperation operation = any(AclOperation.values(), parts[0].charAt(0));
        String name = parts[0].substring(1);
        Set<Acl> acls = new HashSet<>();
        for (int i = 1; i < parts.length; i++) {
            if (parts[i].length() > 2) {
                acls.add(acl(parts[i].charAt(0), parts[i].charAt(1), parts[i].substring(2)));
            }
        }
        AclAuthorizer authorizer = new AclAuthorizer(Set.of(), false, AUDIT);
        authorizer.update(new SecurityImage("", Map.of(), Map.of(), acls, Map.of()), Map.of());
        boolean expected =
                isAny(acls, AclPermission.ALLOW, operation, name) && !isAny(acls, AclPermission.DENY, operation, name);
        if (authorizer.allows(ANN, HOST, operation, ResourceType.TOPIC, name) != expected
                || authorizer.explain(new Identity(ANN), HOST, operation, ResourceType.TOPIC, name).allowed
                        != expected) {
            throw new IllegalStateException(operation + " " + name + " should be " + expected + " with " + acls);
        }
    }

    private static Acl acl(char operation, char flags, String name) {
        return new Acl(
                ResourceType.TOPIC,
                (flags & 1) == 0 ? PatternType.PREFIXED : PatternType.LITERAL,
                name,
                (flags & 2) == 0 ? ANN : (flags & 4) == 0 ? Acl.EVERYBODY : "User:bob",
                (flags & 8) == 0 ? Acl.ANY : (flags & 16) == 0 ? HOST : "10.0.0.8",
                any(AclOperation.values(), operation),
                (flags & 32) == 0 ? AclPermission.ALLOW : AclPermission.DENY);
    }

    private static <T> T any(T[] values, char number) {
        return values[number % values.length];
    }

    private static boolean isAny(Set<Acl> acls, AclPermission permission, AclOperation operation, String name) {
        return acls.stream()
                .filter(acl -> acl.permission == permission)
                .filter(acl -> Set.of(ANN, Acl.EVERYBODY).contains(acl.principal))
                .filter(acl -> Set.of(HOST, Acl.ANY).contains(acl.host))
                .filter(acl -> permission == AclPermission.ALLOW
                        ? acl.operation.includes(operation)
                        : acl.operation == AclOperation.ALL || acl.operation == operation)
                .anyMatch(acl -> acl.pattern == PatternType.PREFIXED
                        ? name.startsWith(acl.name)
                        : acl.name.equals(name) || acl.name.equals(Acl.ANY));
    }
}
