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

final class ListenerCommitsTest {
    private final GroupHarness harness = new GroupHarness();

    @ParameterizedTest
    @CsvSource({"0, listener/1, ''", "1, listener/1, listener/1", "0, a note, a note"})
    void finishedRangesEndWhenTheirLogMayHaveLostRecords(int shortened, String metadata, String expected) {
        OffsetCommit.Partition position = new OffsetCommit.Partition(order(0), Optional.empty(), 3, metadata);
        harness.commit(new OffsetCommit.Request("pay", "", -1, List.of(position)));

        harness.endsAfterLoss.put(order(shortened), 5L);
        harness.restart();

        OffsetFetch.Committed commit = outcome(
                        harness.coordinator.fetch(Access.BROKER, new OffsetFetch.Request("pay", Optional.empty())))
                .partitions
                .get(0);
        assertThat(commit.offset).isEqualTo(3);
        assertThat(commit.metadata).isEqualTo(expected);
    }
}
