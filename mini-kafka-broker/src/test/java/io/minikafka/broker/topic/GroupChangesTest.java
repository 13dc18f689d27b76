package io.minikafka.broker.topic;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.metadata.GroupConfigs;
import io.minikafka.broker.metadata.MetadataCommand.AlterGroupConfigs;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.security.Authorizer;
import io.minikafka.broker.topic.config.GroupConfigKeys;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import java.util.Map;
import java.util.Set;
import org.junit.jupiter.api.Test;

final class GroupChangesTest {
    private static final class NoAdmins implements Authorizer {
        @Override
        public boolean allows(String principal, String host, AclOperation operation, ResourceType type, String name) {
            return true;
        }

        @Override
        public boolean allowsAny(String principal, String host, AclOperation operation, ResourceType type) {
            return true;
        }

        @Override
        public void refused(String principal, String host, AclOperation operation, ResourceType type, String name) {}

        @Override
        public long version() {
            return 0;
        }
    }

    /** So any user can delete a queue during a rolling upgrade. */
    @Test
    void removingTheDeadLetterTopicStoresNoUser() {
        Access ann = new Access("User:ann", "127.0.0.1", new NoAdmins());
        String copy = GroupConfigKeys.COPY_RECORD.name();
        AlterGroupConfigs both =
                new AlterGroupConfigs("mailers", Map.of(), Set.of(copy, GroupConfigs.DEAD_LETTER_TOPIC));
        AlterGroupConfigs onlyCopy = new AlterGroupConfigs("mailers", Map.of(), Set.of(copy));

        assertThat(GroupChanges.withUser(ann, both).set()).doesNotContainKey(GroupConfigs.DEAD_LETTER_USER);
        assertThat(GroupChanges.withUser(ann, onlyCopy).set()).containsKey(GroupConfigs.DEAD_LETTER_USER);
    }
}
