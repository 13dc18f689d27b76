package io.minikafka.broker.group;

import static io.minikafka.broker.group.GroupHarness.order;
import static io.minikafka.broker.group.GroupHarness.outcome;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.security.Access;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** A broker of an earlier release would not protect a list of settled dead letters, so none is stored while there is one. */
final class SettledListUpgradeTest {
    private final GroupHarness harness = new GroupHarness(new GroupHarness().config.with(new LiveSettings() {
        @Override
        public void requireSettledLists() {
            throw new BrokerException(ErrorCode.UNSUPPORTED_VERSION, "the brokers [2] have to be upgraded");
        }
    }));

    private static OffsetCommit.Request request(String groupId, String metadata) {
        return new OffsetCommit.Request(
                groupId, "", -1, List.of(new OffsetCommit.Partition(order(0), Optional.empty(), 1, metadata)));
    }

    @Test
    void aListWaitsForTheUpgrade() {
        OffsetCommit.Request listing = request("mailers.redrive", "settled:7");

        assertThatThrownBy(() -> harness.commit(listing)).hasMessageContaining("upgraded");
        assertThatThrownBy(() -> outcome(harness.coordinator.commitInTransaction(
                        Access.BROKER,
                        listing,
                        7,
                        (short) 0,
                        harness.coordinator.transactionGuard(7),
                        Optional.empty())))
                .hasMessageContaining("upgraded");
        assertThat(harness.store.lines()).noneMatch(line -> line.contains("settled"));
    }

    @Test
    void aRedriveInOrderAndOtherGroupsDoNot() {
        assertThat(harness.commit(request("mailers.redrive", "settled:"))).containsExactly(Optional.empty());
        assertThat(harness.commit(request("billing", "settled:7"))).containsExactly(Optional.empty());
    }
}
