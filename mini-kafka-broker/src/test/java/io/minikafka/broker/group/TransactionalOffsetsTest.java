package io.minikafka.broker.group;

import static io.minikafka.broker.group.GroupHarness.GROUP;
import static io.minikafka.broker.group.GroupHarness.order;
import static io.minikafka.broker.group.GroupHarness.orders;
import static io.minikafka.broker.group.GroupHarness.outcome;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.coordinator.CoordinatorRuntime;
import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.broker.log.segment.OpenTransaction;
import io.minikafka.broker.security.Access;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.api.OffsetFetch;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Offsets that a transaction commits when it ends. */
final class TransactionalOffsetsTest {
    private static final long PRODUCER = 7;

    private final GroupHarness harness = new GroupHarness();

    private void commit(int epoch, long offset, int... partitions) {
        commitWith(harness.coordinator.transactions.guard(PRODUCER), epoch, offset, partitions);
    }

    private void commitWith(long guard, int epoch, long offset, int... partitions) {
        List<OffsetCommit.Partition> elements = orders(partitions).stream()
                .map(partition -> new OffsetCommit.Partition(partition, Optional.empty(), offset, ""))
                .toList();
        outcome(harness.coordinator.transactions.commit(
                Access.BROKER,
                new OffsetCommit.Request(GROUP, "", -1, elements),
                PRODUCER,
                (short) epoch,
                guard,
                Optional.empty()));
    }

    /** As the coordinator ends the transaction of the epoch before. */
    private void end(int epoch, boolean committed) {
        outcome(harness.coordinator.transactions.end(
                CoordinatorRuntime.partitionOf(GROUP, harness.store.partitionCount()),
                new TransactionMarker(PRODUCER, (short) epoch, committed, 0, 2)));
    }

    private Optional<ErrorCode> stableError(int partition) {
        return outcome(harness.coordinator.fetch(
                        Access.BROKER, new OffsetFetch.Request(GROUP, Optional.of(orders(partition)), true)))
                .partitions
                .get(0)
                .error
                .map(error -> error.code);
    }

    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void theyCountWhenTheTransactionIsCommittedAlsoAfterARestart(boolean restarts) {
        harness.commit("", -1, 5, order(0));
        commit(0, 10, 0, 1);
        commit(0, 11, 0);
        if (restarts) {
            harness.restart();
        }
        assertThat(harness.committed(order(0))).isEqualTo(5);
        assertThat(stableError(0)).contains(ErrorCode.UNSTABLE_OFFSET_COMMIT);
        assertThat(stableError(2)).isEmpty();

        end(1, true);
        if (restarts) {
            harness.restart();
        }

        assertThat(harness.committed(order(0))).isEqualTo(11);
        assertThat(harness.committed(order(1))).isEqualTo(10);
        assertThat(stableError(0)).isEmpty();
    }

    @Test
    void anAbortedTransactionLeavesTheOffsetsAsTheyWere() {
        harness.commit("", -1, 5, order(0));
        commit(0, 10, 0, 1);

        end(1, false);
        harness.restart();

        assertThat(harness.committed(order(0))).isEqualTo(5);
        assertThat(harness.committed(order(1))).isEqualTo(-1);
        assertThat(stableError(0)).isEmpty();
    }

    /** A coordinator that has been replaced cannot commit this write, and so does not confirm what its successor has to end. */
    @Test
    void inAClusterTheEndOfATransactionWithoutOffsetsIsWrittenToo() {
        end(1, true);
        assertThat(harness.store.records()).isEmpty();
        harness.store.replicate();

        end(2, true);

        assertThat(harness.store.records()).hasSize(1);
        harness.restart();
        assertThat(harness.store.records()).hasSize(1);
    }

    @Test
    void aLateMarkerDoesNotEndTheNextTransaction() {
        commit(1, 10, 0);

        end(1, true);

        assertThat(harness.committed(order(0))).isEqualTo(-1);
        assertThat(stableError(0)).contains(ErrorCode.UNSTABLE_OFFSET_COMMIT);
    }

    @Test
    void theCommitOfALaterTransactionDoesNotCommitOffsetsThatHaveLostTheirMarker() {
        commit(0, 10, 0);

        end(2, true);

        assertThat(harness.committed(order(0))).isEqualTo(-1);
        assertThat(stableError(0)).contains(ErrorCode.UNSTABLE_OFFSET_COMMIT);
    }

    @Test
    void offsetsThatComeBehindTheEndOfTheirTransactionAreRefused() {
        long guard = harness.coordinator.transactions.guard(PRODUCER);
        end(1, false);

        assertThatThrownBy(() -> commitWith(guard, 0, 10, 0))
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(ErrorCode.CONCURRENT_TRANSACTIONS));

        assertThat(stableError(0)).isEmpty();
    }

    /** Older producers of Kafka do not say for which member they commit. */
    @Test
    void aProducerWithoutMemberIdMayCommitForAGroupWithMembers() {
        harness.joined("A");

        commit(0, 10, 0);
        end(1, true);

        assertThat(harness.committed(order(0))).isEqualTo(10);
    }

    @Test
    void theGroupCannotBeDeletedBefore() {
        commit(0, 10, 0);
        assertThat(harness.delete(GROUP)).contains(ErrorCode.UNSTABLE_OFFSET_COMMIT);

        end(1, true);

        assertThat(harness.delete(GROUP)).isEmpty();
    }

    @Test
    void theCheckOfOpenTransactionsFindsOldOnesAlsoAfterARestart() {
        commit(3, 10, 0);
        assertThat(openTransactions()).isEmpty();
        harness.restartAfterMs(10_000);

        assertThat(openTransactions()).singleElement().satisfies(open -> {
            assertThat(open.producerId()).isEqualTo(PRODUCER);
            assertThat(open.producerEpoch()).isEqualTo((short) 3);
        });
        end(4, false);
        assertThat(openTransactions()).isEmpty();
    }

    /** Older producers of Kafka use one epoch for all their transactions. */
    @Test
    void theCheckDoesNotEndTheNextTransactionOfTheSameEpoch() {
        commit(3, 10, 0);
        harness.restartAfterMs(10_000);
        OpenTransaction found = openTransactions().get(0);
        end(4, true);
        commit(3, 11, 0);

        outcome(harness.coordinator.transactions.end(
                CoordinatorRuntime.partitionOf(GROUP, harness.store.partitionCount()),
                found,
                new TransactionMarker(PRODUCER, (short) 3, false, 0, 1)));

        end(4, true);
        assertThat(harness.committed(order(0))).isEqualTo(11);
    }

    @Test
    void aRefusedCommitOfTheNextEpochLeavesNothingToEnd() {
        commit(3, 10, 0);
        long guard = harness.coordinator.transactions.guard(PRODUCER);
        OffsetCommit.Request ofNobody = new OffsetCommit.Request(
                GROUP, "unknown", 1, List.of(new OffsetCommit.Partition(order(0), Optional.empty(), 11, "")));

        outcome(harness.coordinator.transactions.commit(
                Access.BROKER, ofNobody, PRODUCER, (short) 4, guard, Optional.empty()));

        assertThat(openTransactions()).isEmpty();
        end(5, true);
        assertThat(harness.committed(order(0))).isEqualTo(-1);
    }

    private List<OpenTransaction> openTransactions() {
        return outcome(harness.coordinator.transactions.open(Duration.ofSeconds(10))).values().stream()
                .flatMap(List::stream)
                .toList();
    }
}
