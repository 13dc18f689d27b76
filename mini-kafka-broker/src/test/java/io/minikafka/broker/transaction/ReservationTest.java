package io.minikafka.broker.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.broker.security.Access;
import java.util.List;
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
    void nothingIsReservedWhileAnOlderReleaseCouldReadIt() {
        allowsReservations = false;

        begunAgain();

        assertThat(stored().state()).isEqualTo(TransactionState.ONGOING);
        assertThat(stored().reserved()).isEqualTo(Reservation.NONE);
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

    /** A restore takes a stored decision for that of the records that are open. */
    @Test
    void aBackupFindsTheOpenTransactionInTheLog() {
        begunAgain();

        coordinator
                .occupy(() -> assertThat(stored().state()).isEqualTo(TransactionState.ONGOING))
                .join();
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
    void itsTimeoutBeginsWhenTheCheckFindsIt() {
        TransactionSender sender = begunAgain();
        start(MAX_IDS);
        clock.advanceMs(10_000);
        markers.clear();

        assertThat(ending(OUT, sender.producer())).isEmpty();
        assertThat(state("a")).isEqualTo(TransactionState.ONGOING);
        clock.advanceMs(TIMEOUT_MS);

        assertThat(markers).extracting(TransactionMarker::committed).containsExactly(false);
    }
}
