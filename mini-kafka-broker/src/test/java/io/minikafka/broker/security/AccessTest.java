package io.minikafka.broker.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class AccessTest {
    private final Topics authorizer = new Topics();
    private final Access access = new Access("User:ann", "127.0.0.1", authorizer);

    /** Allows to read some topics, and counts how often it is asked. */
    private static final class Topics implements Authorizer {
        private final Set<String> readable = new HashSet<>();
        private long version;
        private int asked;

        @Override
        public boolean allows(String principal, String host, AclOperation operation, ResourceType type, String name) {
            asked++;
            return operation == AclOperation.READ && readable.contains(name);
        }

        @Override
        public boolean allowsAny(String principal, String host, AclOperation operation, ResourceType type) {
            return !readable.isEmpty();
        }

        @Override
        public void refused(String principal, String host, AclOperation operation, ResourceType type, String name) {}

        @Override
        public long version() {
            return version;
        }
    }

    private boolean reads(String topic) {
        return access.allows(AclOperation.READ, ResourceType.TOPIC, topic);
    }

    @Test
    void whatIsAllowedWithATopicIsRememberedUntilThePermissionsChange() {
        authorizer.readable.add("orders");
        assertThat(reads("orders")).isTrue();
        authorizer.readable.remove("orders");
        assertThat(reads("orders")).isTrue();
        assertThat(authorizer.asked).isEqualTo(1);

        authorizer.version++;

        assertThat(reads("orders")).isFalse();
        assertThat(access.allows(AclOperation.WRITE, ResourceType.TOPIC, "orders"))
                .isFalse();
    }

    @Test
    void withoutAclsNoUserIsRestrictedAlsoInAClusterWithAKey() {
        assertThat(new Access("User:ann", "127.0.0.1", new UsersOnly(Authorizer.OFF)).isUnrestricted())
                .isTrue();
        assertThat(new Access("User:ann", "127.0.0.1", new UsersOnly(authorizer)).isUnrestricted())
                .isFalse();
    }

    @Test
    void aClientCannotFillTheMemoryWithDecisions() {
        authorizer.readable.add("orders");
        for (int i = 0; i < 1000; i++) {
            assertThat(reads("topic" + i)).isFalse();
            assertThat(reads("orders")).isTrue();
        }

        assertThat(authorizer.asked).isEqualTo(1001);
    }

    @Test
    void refusedElementsFailAloneAndInTheirPlaces() {
        authorizer.readable.addAll(List.of("b", "d"));
        List<String> topics = List.of("a", "b", "c", "d", "e");

        Permitted<String> permitted = access.permitted(AclOperation.READ, ResourceType.TOPIC, topics, topic -> topic);

        assertThat(permitted.elements()).containsExactly("b", "d");
        assertThat(permitted.complete(List.of("B", "D"), (topic, error) -> topic + error.code.number()))
                .containsExactly("a29", "B", "c29", "D", "e29");
    }

    @Test
    void onlyWhoMayDoItWithTheClusterGetsAccessToEverything() {
        assertThatThrownBy(() -> access.ofCluster(AclOperation.ALTER))
                .isInstanceOfSatisfying(
                        BrokerException.class,
                        refusal -> assertThat(refusal.code()).isEqualTo(ErrorCode.CLUSTER_AUTHORIZATION_FAILED))
                .hasMessage("User:ann has no permission to alter cluster kafka-cluster");
    }
}
