package io.minikafka.broker.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.ResourceType;
import java.time.Instant;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class ExposureTest {
    private static final long SEED = Long.getLong("minikafka.seed", 1);

    private final Random random = new Random(SEED);

    @SafeVarargs
    private <T> T any(T... choices) {
        return choices[random.nextInt(choices.length)];
    }

    @Test
    void aTopicThatExposesNothingHasNoReaderWhoMayNotReadTheSource() {
        int safeWithReaders = 0;
        for (int round = 0; round < 3_000; round++) {
            Set<Acl> acls = new HashSet<>();
            for (int i = random.nextInt(6); i > 0; i--) {
                acls.add(Acl.of(
                        any(AclPermission.ALLOW, AclPermission.ALLOW, AclPermission.DENY),
                        any("User:ann", "User:*", "Group:a", "Group:b"),
                        any("*", "*", "10.0.0.1"),
                        any(AclOperation.READ, AclOperation.ALL, AclOperation.WRITE),
                        ResourceType.TOPIC,
                        any("jobs", "dlq.jobs", "dlq.*", "j*", "*")));
            }
            AclAuthorizer authorizer =
                    new AclAuthorizer(Set.of(), random.nextBoolean(), new Audit(Instant::now, System::nanoTime));
            authorizer.update(new SecurityImage("", Map.of(), Map.of(), acls, Map.of()), Map.of());

            for (int user = 0; user < 20 && !authorizer.exposes("jobs", "dlq.jobs"); user++) {
                List<String> groups = any(List.of(), List.of("Group:a"), List.of("Group:a", "Group:b"));
                Access access = new Access(
                        new Identity(any("User:ann", "User:bob"), groups), any("10.0.0.1", "10.0.0.2"), authorizer);
                if (access.allows(AclOperation.READ, ResourceType.TOPIC, "dlq.jobs")) {
                    assertThat(access.allows(AclOperation.READ, ResourceType.TOPIC, "jobs"))
                            .as("seed %d: %s with %s", SEED, access.user(), acls)
                            .isTrue();
                    safeWithReaders++;
                }
            }
        }
        assertThat(safeWithReaders).isGreaterThan(1_000);
    }
}
