package io.minikafka.broker.group;

import static io.minikafka.broker.group.GroupHarness.orders;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;

/** A group of the classic protocol whose clock stands still until a test moves it. */
abstract class ClassicTestBase {
    GroupHarness harness = new GroupHarness();

    ClassicTestMember member() {
        return new ClassicTestMember(harness);
    }

    ClassicTestMember staticMember(String instanceId) {
        ClassicTestMember member = member();
        member.instanceId = Optional.of(instanceId);
        return member;
    }

    /** A group with these members, of which the first is the leader. */
    void stable(ClassicTestMember... members) {
        for (ClassicTestMember member : members) {
            member.join();
        }
        harness.clock.advanceMs(100);
        for (ClassicTestMember member : members) {
            member.joined();
        }
        assign(members);
    }

    /** Two partitions for each, and everybody fetches its part. */
    static void assign(ClassicTestMember... members) {
        Map<String, List<TopicPartition>> assignment = new java.util.HashMap<>();
        for (int i = 0; i < members.length; i++) {
            assignment.put(members[i].id, orders(2 * i, 2 * i + 1));
        }
        members[0].sync(assignment);
        for (int i = 1; i < members.length; i++) {
            members[i].sync();
        }
        for (ClassicTestMember member : members) {
            member.synced();
        }
    }

    static void assertRefused(ErrorCode code, ThrowingCallable call) {
        assertThatThrownBy(call)
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(code));
    }
}
