package io.minikafka.broker.security;

import static io.minikafka.common.acl.AclOperation.READ;
import static io.minikafka.common.acl.AclPermission.ALLOW;
import static io.minikafka.common.acl.AclPermission.DENY;
import static io.minikafka.common.acl.ResourceType.TOPIC;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.ExplainAccess;
import io.minikafka.testing.Seeds;
import java.time.Instant;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

final class GroupsAuthorizerTest {
    private static final String HOST = "10.0.0.7";
    private static final List<String> GROUPS = List.of("a", "b", "c");
    private static final List<String> PRINCIPALS =
            List.of("User:ann", "User:a", "User:Group:a", Acl.EVERYBODY, "Group:a", "Group:b", "Group:c", "Group:ann");
    private static final List<String> NAMES = List.of("x", "xy", "y");
    private static final List<String> PATTERNS = List.of("x", "xy", "y", "x*", "xy*", "*");
    private static final List<AclOperation> OPERATIONS = List.of(READ, AclOperation.DESCRIBE, AclOperation.ALL);

    private final Audit audit = new Audit(Instant::now, System::nanoTime);

    private static <T> T any(Random random, List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private static Set<Acl> randomAcls(Random random) {
        return Stream.generate(() -> Acl.of(
                        random.nextInt(3) == 0 ? DENY : ALLOW,
                        any(random, PRINCIPALS),
                        any(random, List.of(Acl.ANY, Acl.ANY, HOST, "10.0.0.8")),
                        any(random, OPERATIONS),
                        TOPIC,
                        any(random, PATTERNS)))
                .limit(random.nextInt(12))
                .collect(Collectors.toSet());
    }

    private static List<Identity> annWithEachChoiceOf(List<String> groups) {
        return IntStream.range(0, 1 << groups.size())
                .mapToObj(bits -> Identity.of(
                        "ann",
                        groups.stream()
                                .filter(group -> (bits >> groups.indexOf(group) & 1) == 1)
                                .toList()))
                .toList();
    }

    private static SecurityImage image(Set<Acl> acls) {
        return new SecurityImage("", Map.of(), Map.of(), acls, Map.of());
    }

    private AclAuthorizer authorizer(Set<Acl> acls, boolean allowsWithoutAcls) {
        AclAuthorizer authorizer = new AclAuthorizer(Set.of("Group:root"), allowsWithoutAcls, audit);
        authorizer.update(image(acls), Map.of());
        return authorizer;
    }

    private static Acl acl(AclPermission permission, String principal, String topic) {
        return Acl.of(permission, principal, Acl.ANY, READ, TOPIC, topic);
    }

    /** The rules for users are compared with Apache Kafka's in {@code AclRulesTest}. */
    @Test
    void theAclsOfAUsersGroupsCountAsIfTheyNamedTheUser() {
        Seeds.range(300).forEach(seed -> {
            Random random = new Random(seed);
            Set<Acl> acls = randomAcls(random);
            boolean isOpen = random.nextBoolean();
            Identity ann = any(random, annWithEachChoiceOf(GROUPS));
            Set<Acl> renamed = acls.stream()
                    .map(acl -> ann.groups().contains(acl.principal)
                            ? new Acl(
                                    acl.type,
                                    acl.pattern,
                                    acl.name,
                                    ann.principal(),
                                    acl.host,
                                    acl.operation,
                                    acl.permission)
                            : acl)
                    .collect(Collectors.toSet());
            AclAuthorizer authorizer = authorizer(acls, isOpen);
            Access actual = new Access(ann, HOST, new UsersOnly(authorizer));
            Access expected = new Access(ann.principal(), HOST, authorizer(renamed, isOpen));

            for (AclOperation operation : List.of(READ, AclOperation.DESCRIBE, AclOperation.WRITE)) {
                assertThat(actual.allowsAny(operation, TOPIC))
                        .as("seed %d", seed)
                        .isEqualTo(expected.allowsAny(operation, TOPIC));
                for (String name : NAMES) {
                    ExplainAccess.Result why = authorizer.explain(ann, HOST, operation, TOPIC, name);
                    assertThat(actual.allows(operation, TOPIC, name))
                            .as("seed %d", seed)
                            .isEqualTo(expected.allows(operation, TOPIC, name))
                            .isEqualTo(why.allowed);
                    assertThat(actual.hasAcl(operation, TOPIC, name))
                            .as("seed %d", seed)
                            .isEqualTo(expected.hasAcl(operation, TOPIC, name));
                    assertThat(why.group)
                            .as("seed %d", seed)
                            .isEqualTo(why.acl.filter(Acl::isForGroup).map(acl -> acl.principal));
                }
            }
        });
    }

    @Test
    void aGroupOfSuperUsersIsExemptButNoUserWithItsName() {
        AclAuthorizer authorizer = authorizer(Set.of(acl(DENY, "Group:a", "*")), false);
        Identity ann = Identity.of("ann", List.of("a", "root"));
        Access member = new Access(ann, HOST, new UsersOnly(authorizer));

        assertThat(member.isUnrestricted() && member.allows(READ, TOPIC, "x")).isTrue();
        assertThat(member.allows(AclOperation.CLUSTER_ACTION, ResourceType.CLUSTER, ResourceType.CLUSTER_NAME))
                .isFalse();
        assertThat(authorizer.explain(ann, HOST, READ, TOPIC, "x").group).isEqualTo(Optional.of("Group:root"));
        for (String name : List.of("root", "Group:root", "ann,root", "ann Group:root")) {
            String forwarded = new Access(Identity.of(name, List.of("b")), HOST, authorizer).user();
            assertThat(Access.of(forwarded, authorizer).orElseThrow().allows(READ, TOPIC, "x"))
                    .as(name)
                    .isFalse();
        }
    }

    @Test
    void aCopyCountsAsExposedIfLeavingAnyGroupsWouldExposeIt() {
        Seeds.range(500).forEach(seed -> {
            AclAuthorizer authorizer = authorizer(randomAcls(new Random(seed)), false);
            boolean couldBe = annWithEachChoiceOf(GROUPS).stream()
                    .map(ann -> new Access(ann, HOST, authorizer))
                    .anyMatch(ann -> ann.allows(READ, TOPIC, "y") && !ann.allows(READ, TOPIC, "x"));

            boolean isSaid = new Access(Identity.of("ann", GROUPS), HOST, authorizer)
                    .exposedIn("y")
                    .test("x");

            assertThat(isSaid || !couldBe).as("seed %d", seed).isTrue();
        });
        AclAuthorizer team = authorizer(Set.of(acl(ALLOW, "Group:a", "x"), acl(ALLOW, "Group:a", "y")), false);
        assertThat(new Access(Identity.of("ann", GROUPS), HOST, team)
                        .exposedIn("y")
                        .test("x"))
                .isFalse();
    }

    @Test
    void aRestoreFindsEachReaderWhoIsNewWithSomeGroups() {
        Seeds.range(500).forEach(seed -> {
            Random random = new Random(seed);
            Set<Acl> then = randomAcls(random);
            Set<Acl> now = then.stream()
                    .sorted(Comparator.comparing(Acl::toString))
                    .filter(acl -> random.nextInt(4) > 0)
                    .collect(Collectors.toSet());
            boolean isAnyNew = annWithEachChoiceOf(GROUPS).stream()
                    .anyMatch(ann -> new Access(ann, HOST, authorizer(now, false)).allows(READ, TOPIC, "x")
                            && !new Access(ann, HOST, authorizer(then, false)).allows(READ, TOPIC, "x"));

            Stream<String> found = new TopicReaders(image(now), "x").beyond(new TopicReaders(image(then), "x"), false);

            assertThat(found.findAny().isPresent() || !isAnyNew)
                    .as("seed %d", seed)
                    .isTrue();
            assertThat(new TopicReaders(image(then), "x").beyond(new TopicReaders(image(then), "x"), false))
                    .as("seed %d", seed)
                    .isEmpty();
        });
    }
}
