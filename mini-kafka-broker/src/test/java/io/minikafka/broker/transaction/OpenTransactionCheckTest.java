package io.minikafka.broker.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.log.producer.TransactionMarker;
import io.minikafka.broker.security.Access;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How a transaction ends that has been open in a partition for long. */
final class OpenTransactionCheckTest extends TransactionCoordinatorTestBase {
    @Test
    void whatIsOpenInAPartitionEndsAsItsCoordinatorSays() {
        TransactionSender committed = begun("committed");
        coordinator.endTransaction(Access.BROKER, committed, true).join();
        TransactionSender open = begun("open");
        TransactionPartition elsewhere = new TransactionPartition("elsewhere", "id", 0);

        assertThat(ending(OUT, committed.producer())).containsExactly(new TransactionMarker(7, (short) 1, true, 4, 2));
        assertThat(ending(OUT, new ProducerIdAndEpoch(99, (short) 3)))
                .containsExactly(new TransactionMarker(99, (short) 4, false, 4, 2));
        assertThat(ending(OUT, open.producer())).isEmpty();
        assertThat(state("open")).isEqualTo(TransactionState.ONGOING);
        markers.clear();
        assertThat(ending(elsewhere, open.producer())).isEmpty();

        assertThat(state("open")).as("it may have lost more").isEqualTo(TransactionState.COMPLETE_ABORT);
        assertThat(markers).as("one for each partition").hasSize(2);
    }

    /** The check has read the log before the older transaction ended. With V1, both have one epoch. */
    @Test
    void anOlderTransactionOfTheSameEpochDoesNotAbortTheCurrentOne() {
        TransactionSender sender =
                new TransactionSender("copier", init("copier").join(), TransactionVersion.V1);
        clock.advanceMs(1);
        coordinator.join(Access.BROKER, sender, List.of(OUT)).join();

        assertThat(ending(new TransactionPartition("before", "id", 0), sender.producer()))
                .isEmpty();

        assertThat(state("copier")).isEqualTo(TransactionState.ONGOING);
    }

    /** All transactions that are open for long are checked once a minute. */
    @Test
    void theIdOfAProducerIsFoundFasterThanItWasMade() {
        int count = 10_000;
        start(count);
        long startNanos = System.nanoTime();
        List<ProducerIdAndEpoch> producers =
                IntStream.range(0, count).mapToObj(i -> init("id-" + i).join()).toList();
        long makingNanos = System.nanoTime() - startNanos;

        long findingNanos = Long.MAX_VALUE;
        for (int run = 0; run < 10 && findingNanos >= makingNanos; run++) { // a pause of the machine may hit one
            long runNanos = System.nanoTime();
            producers.forEach(
                    producer -> coordinator.markerFor(found(OUT, producer)).join());
            findingNanos = System.nanoTime() - runNanos;
        }

        assertThat(findingNanos).isLessThan(makingNanos);
    }
}
