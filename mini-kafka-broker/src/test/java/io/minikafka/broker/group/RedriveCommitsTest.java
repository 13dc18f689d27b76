package io.minikafka.broker.group;

import static io.minikafka.broker.group.GroupHarness.order;
import static io.minikafka.broker.group.GroupHarness.outcome;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.security.Access;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.api.OffsetFetch;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RedriveCommitsTest {
    private final GroupHarness harness = new GroupHarness();

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "pay.redrive | 14 | 3 settled:7,12-13",
                "pay.redrive |  2 | 2 settled:",
                "pay         | 14 | 3 settled:7,12-15"
            })
    void lostDeadLettersLeaveTheListOfARedrive(String groupId, long end, String expected) {
        OffsetCommit.Partition position = new OffsetCommit.Partition(order(0), Optional.empty(), 3, "settled:7,12-15");
        harness.commit(new OffsetCommit.Request(groupId, "", -1, List.of(position)));

        harness.endsAfterLoss.put(order(0), end);
        harness.restart();

        OffsetFetch.Committed commit = outcome(
                        harness.coordinator.fetch(Access.BROKER, new OffsetFetch.Request(groupId, Optional.empty())))
                .partitions
                .get(0);
        assertThat(commit.offset + " " + commit.metadata).isEqualTo(expected);
    }
}
