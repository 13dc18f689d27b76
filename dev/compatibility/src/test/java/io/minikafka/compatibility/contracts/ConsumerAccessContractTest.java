package io.minikafka.compatibility.contracts;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import java.util.List;
import java.util.Map;
import java.util.Set;
import org.apache.kafka.common.acl.AccessControlEntry;
import org.apache.kafka.common.acl.AclBinding;
import org.apache.kafka.common.acl.AclOperation;
import org.apache.kafka.common.acl.AclPermissionType;
import org.apache.kafka.common.errors.GroupAuthorizationException;
import org.apache.kafka.common.errors.TopicAuthorizationException;
import org.apache.kafka.common.resource.PatternType;
import org.apache.kafka.common.resource.ResourcePattern;
import org.apache.kafka.common.resource.ResourceType;
import org.junit.jupiter.api.Test;

/** What a consumer throws without a permission, and that it continues when it has the permission. */
final class ConsumerAccessContractTest extends ConsumerContract {
    @Override
    Map<String, String> brokerSettings() {
        return Map.of("authorization", "acl", "allow.everyone.if.no.acl.found", "true");
    }

    /** The first ACL of a resource excludes all other users. */
    private void allow(String user, ResourceType type, String name) throws Exception {
        AccessControlEntry entry =
                new AccessControlEntry("User:" + user, "*", AclOperation.READ, AclPermissionType.ALLOW);
        admin().createAcls(List.of(new AclBinding(new ResourcePattern(type, name, PatternType.LITERAL), entry)))
                .all()
                .get();
    }

    @Test
    void aConsumerJoinsWhenItGetsAccessToItsGroup() throws Exception {
        allow("other", ResourceType.GROUP, group());
        var consumer = subscribed("group.protocol", "classic"); // Kafka's default, and the one that recovers
        assertAllThrow(GroupAuthorizationException.class, () -> consumer.poll(LONG));

        allow("ANONYMOUS", ResourceType.GROUP, group());

        await().pollInSameThread()
                .ignoreException(GroupAuthorizationException.class)
                .until(() -> !consumer.poll(SHORT).isEmpty());
    }

    @Test
    void callsForAForbiddenTopicThrow() throws Exception {
        allow("other", ResourceType.TOPIC, topic);

        assertAllThrow(
                TopicAuthorizationException.class,
                () -> consumer().partitionsFor(topic),
                () -> consumer().endOffsets(List.of(partition)),
                () -> consumer().committed(Set.of(partition)),
                () -> consumer().commitSync(at(1)),
                () -> read(assigned()::poll, 1),
                () -> read(subscribed()::poll, 1));
        assertThat(consumer().listTopics()).doesNotContainKey(topic);
    }
}
