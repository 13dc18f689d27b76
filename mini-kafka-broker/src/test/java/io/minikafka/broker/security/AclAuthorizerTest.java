package io.minikafka.broker.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.PatternType;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.ExplainAccess;
import java.time.Instant;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The rules themselves are compared with Apache Kafka's in {@code AclRulesTest}. */
final class AclAuthorizerTest {
    private static final Acl READ_ORDERS = acl("orders", AclPermission.ALLOW);
    private static final Acl NO_ORDERS = acl("ord", AclPermission.DENY);

    private final AclAuthorizer authorizer =
            new AclAuthorizer(Set.of("User:root"), false, new Audit(Instant::now, System::nanoTime));

    @Test
    void saysWhichRuleDecides() {
        authorizer.update(image(Set.of(READ_ORDERS), admin("eve")), Map.of());
        assertThat(ask("User:ann").acl).contains(READ_ORDERS);
        assertThat(ask("User:bob").reason).isEqualTo("no ACL allows it");
        assertThat(ask("User:eve").reason).isEqualTo("User:eve is an administrator");
        assertThat(ask("User:root").reason).isEqualTo("User:root is one of the super.users");

        authorizer.update(image(Set.of(READ_ORDERS, NO_ORDERS), admin("eve")), Map.of());
        assertThat(ask("User:ann").acl).contains(NO_ORDERS);
        assertThat(ask("User:ann").allowed).isFalse();
    }

    @Test
    void onlyAChangeOfPermissionsRaisesTheVersion() {
        authorizer.update(image(Set.of(READ_ORDERS), Map.of()), Map.of());
        long version = authorizer.version();

        authorizer.update(
                image(Set.of(READ_ORDERS), Map.of("bob", new UserImage("bob", false, 1, Map.of()))), Map.of());
        assertThat(authorizer.version()).isEqualTo(version);

        authorizer.update(image(Set.of(READ_ORDERS), admin("bob")), Map.of());
        assertThat(authorizer.version()).isGreaterThan(version);
        assertThat(authorizer.allowsAny("User:bob", "127.0.0.1", AclOperation.WRITE, ResourceType.TOPIC))
                .isTrue();
    }

    private ExplainAccess.Result ask(String principal) {
        return authorizer.explain(
                new Identity(principal), "127.0.0.1", AclOperation.READ, ResourceType.TOPIC, "orders");
    }

    private static Map<String, UserImage> admin(String name) {
        return Map.of(name, new UserImage(name, true, 1, Map.of()));
    }

    private static SecurityImage image(Set<Acl> acls, Map<String, UserImage> users) {
        return new SecurityImage("", users, Map.of(), acls, Map.of());
    }

    private static Acl acl(String name, AclPermission permission) {
        PatternType pattern = permission == AclPermission.DENY ? PatternType.PREFIXED : PatternType.LITERAL;
        return new Acl(ResourceType.TOPIC, pattern, name, "User:ann", Acl.ANY, AclOperation.READ, permission);
    }
}
