package io.minikafka.broker.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.broker.security.Access;
import io.minikafka.common.error.ErrorCode;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** What the log holds while partitions are reserved, and what the next coordinator makes of it. */
final class ReservationTest extends TransactionCoordinatorTestBase {
    @BeforeEach
    void withSyncs() {
        syncs = true;
    }

    private TransactionSender commit(TransactionSender sender) {
        return producer(
                "a", coordinator.endTransaction(Access.BROKER, sender, true).join());
    }

    /** A producer in its second transaction. */
    private TransactionSender begunAgain() {
        TransactionSender sender = commit(begun("a"));
        coordinator.join(Access.BROKER, sender, List.of(OUT)).join();
        return sender;
    }

    private TransactionMetadata stored() {
        return TransactionRecords.metadata(
                records.get(records.size() - 1).value().orElseThrow());
    }

    @Test
    void aShortTransactionInTheSamePartitionsWritesOnlyItsDecision() {
        TransactionSender sender = commit(begun("a"));
        int before = records.size();

        coordinator.join(Access.BROKER, sender, List.of(OUT)).join();
        commit(sender);

        assertThat(records).hasSize(before + 1);
    }

    @Test
    void tooManyPartitionsAreNotReserved() {
        TransactionSender sender = begun("a");
        coordinator
                .join(
                        Access.BROKER,
                        sender,
                        IntStream.rangeClosed(1, Reservation.MAX_PARTITIONS)
                                .mapToObj(number -> new TransactionPartition("out", "id", number))
                                .toList())
                .join();

        coordinator.endTransaction(Access.BROKER, sender, true);

        assertThat(stored().state()).isEqualTo(TransactionState.PREPARE_COMMIT);
        assertThat(stored().reserved()).isEqualTo(Reservation.NONE);
    }

    @Test
    void aLongTransactionIsStoredAndAnIdleProducerLosesItsReservation() {
        TransactionSender sender = begunAgain();

        clock.advanceMs(100);
        assertThat(stored().state()).isEqualTo(TransactionState.ONGOING);

        commit(sender);
        clock.advanceMs(5_000);
        assertThat(stored().state()).isEqualTo(TransactionState.COMPLETE_COMMIT);
        assertThat(stored().reserved()).isEqualTo(Reservation.NONE);
    }

    @Test
    void afterALossTheTransactionIsAbortedAndItsProducerGoesOn() {
        TransactionSender sender = begunAgain();
        int kept = records.size();
        coordinator
                .join(Access.BROKER, sender, List.of(new TransactionPartition("out", "id", 1)))
                .join();
        records.subList(kept, records.size()).clear();
        hasLostRecords = true;
        start(MAX_IDS);
        hasLostRecords = false;
        start(MAX_IDS); // only the first coordinator is told of the loss
        markers.clear();

        assertThat(refusal(coordinator.endTransaction(Access.BROKER, sender, true)))
                .isEqualTo(ErrorCode.TRANSACTION_ABORTABLE);

        assertThat(markers).extracting(TransactionMarker::committed).containsExactly(false);
        assertThat(coordinator.endTransaction(Access.BROKER, sender, false)).isCompleted();
    }

    @Test
    void afterALossTheCheckAbortsTheTransactionAtOnce() {
        TransactionSender sender = begunAgain();
        hasLostRecords = true;
        start(MAX_IDS);

        ending(OUT, sender.producer());

        assertThat(state("a")).isEqualTo(TransactionState.COMPLETE_ABORT);
    }

    @Test
    void aRestoreTellsTheDecidedTransactionFromTheNextOne() {
        ProducerIdAndEpoch next = begunAgain().producer();
        DecidedCommits commits = new DecidedCommits();

        records.forEach(record -> commits.replay(record.key(), record.value().orElseThrow()));

        assertThat(commits.epochs()).isEqualTo(Map.of(next.producerId(), next.producerEpoch() - 1));
    }

    @Test
    void theCheckRepeatsALostCommitMarker() {
        TransactionSender sender = begun("a");
        commit(sender);
        start(MAX_IDS);

        assertThat(ending(OUT, sender.producer()))
                .extracting(TransactionMarker::committed)
                .containsExactly(true);
    }

    @Test
    void inAClusterTheResponseWaitsForTheMarkers() {
        isReplicated = true;
        markerWritten = new CompletableFuture<>();

        CompletableFuture<?> response = coordinator.endTransaction(Access.BROKER, begun("a"), true);

        assertThat(response).isNotDone();
        markerWritten.complete(null);
        assertThat(response).isCompleted();
    }

    @Test
    void reservationsCountAsHeapUntilTheyEndOrExpire() {
        init("a").join();
        long ofId = coordinator.stats().heapBytes();
        commit(begun("a"));
        assertThat(coordinator.stats().heapBytes()).isGreaterThan(ofId);
        clock.advanceMs(5_000);
        assertThat(coordinator.stats().heapBytes()).isEqualTo(ofId);

        commit(begun("a"));
        start(MAX_IDS);
        assertThat(coordinator.stats().heapBytes()).isGreaterThan(ofId);
        clock.advanceMs(2 * expiration.toMillis());
        assertThat(coordinator.stats().heapBytes()).isZero();
    }

    @Test
    void anIdIsNotEvictedBeforeTheCheckCanFindItsTransaction() {
        begunAgain();
        start(1);

        assertThat(refusal(init("b"))).isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        clock.advanceMs(60_000);
        assertThat(init("b")).isCompleted();
    }

    @Test
    void theNextCoordinatorAbortsATransactionWithoutRecordForANewProducer() {
        short epoch = begunAgain().producer().producerEpoch();
        start(MAX_IDS);
        markers.clear();

        init("a").join();

        assertThat(markers).singleElement().matches(marker -> !marker.committed() && marker.ends(epoch));
    }

    @Test
    void itsTimeoutCountsFromItsFirstRecord() {
        TransactionSender sender = begunAgain();
        start(MAX_IDS);
        clock.advanceMs(10_000);
        markers.clear();

        assertThat(ending(OUT, sender.producer())).isEmpty();
        assertThat(state("a")).isEqualTo(TransactionState.ONGOING);
        clock.advanceMs(TIMEOUT_MS - 10_000);

        assertThat(markers).extracting(TransactionMarker::committed).containsExactly(false);
    }
}
