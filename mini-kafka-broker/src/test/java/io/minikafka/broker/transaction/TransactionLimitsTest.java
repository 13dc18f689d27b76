package io.minikafka.broker.transaction;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.security.Access;
import io.minikafka.common.error.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The expiry and eviction of transactional ids, and the limit on the partitions of open transactions. */
final class TransactionLimitsTest extends TransactionCoordinatorTestBase {
    @Test
    void idsThatNobodyUsesExpire() {
        init("old").join();
        begun("open");
        clock.advanceMs(Duration.ofDays(3).toMillis());
        init("used").join();

        clock.advanceMs(Duration.ofDays(4).plusHours(1).toMillis());

        assertThat(ids()).containsExactly("used");
        start();
        assertThat(refusal(coordinator.describe(Access.BROKER, "old"))).isEqualTo(ErrorCode.TRANSACTIONAL_ID_NOT_FOUND);
    }

    @Test
    void anIdOutlivesItsExpirationTimeByAtMostATenth() {
        expiration = Duration.ofSeconds(5);
        start();
        clock.advanceMs(1);
        init("old").join();

        clock.advanceMs(4_999);
        assertThat(ids()).containsExactly("old");
        clock.advanceMs(500);

        assertThat(ids()).isEmpty();
    }

    @Test
    void producersHaveTheWholeExpirationTimeToReturnAfterARestart() {
        expiration = Duration.ofSeconds(5);
        start();
        init("old").join();
        clock.advanceMs(4_000);
        start();

        clock.advanceMs(4_999);
        assertThat(ids()).containsExactly("old");
        clock.advanceMs(1);

        assertThat(ids()).isEmpty();
    }

    @Test
    void aNewIdTakesThePlaceOfTheOldestWithoutATransaction() {
        begun("open");
        clock.advanceMs(1);
        ProducerIdAndEpoch oldest = init("oldest").join();
        clock.advanceMs(1);
        init("other").join();

        init("new").join();

        assertThat(ids()).containsExactly("new", "open", "other");
        assertThat(ending(OUT, oldest)).as("its producer is forgotten, too").hasSize(1);
    }

    @Test
    void idsThatNobodyHasUsedTakeAtMostHalfOfTheTable() {
        coordinator.endTransaction(Access.BROKER, begun("used"), true).join();
        for (int i = 1; i <= 4; i++) {
            clock.advanceMs(1);
            init("new" + i).join();
        }
        assertThat(ids()).containsExactly("new3", "new4", "used");

        start();
        init("new0").join();

        assertThat(ids()).containsExactly("new0", "new4", "used");
    }

    @Test
    void aLongIdTakesThePlaceOfSeveral() {
        init("first").join();
        init("second").join();
        init("third").join();

        init("x".repeat(250)).join();

        assertThat(ids()).containsExactly("third", "x".repeat(250));
    }

    private List<String> ids() {
        return coordinator.list(Access.BROKER).join().stream()
                .map(TransactionDescription::transactionalId)
                .toList();
    }

    @Test
    void thePartitionsOfAllOpenTransactionsHaveALimit() {
        TransactionSender large = begun("large");
        assertThat(coordinator.join(Access.BROKER, large, partitions(1, MAX_OPEN_PARTITIONS)))
                .isCompleted();
        TransactionSender other = producer("other", init("other").join());
        assertThat(refusal(coordinator.join(Access.BROKER, other, List.of(OUT))))
                .isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);

        start();
        assertThat(refusal(coordinator.join(Access.BROKER, other, List.of(OUT))))
                .isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);
        coordinator.endTransaction(Access.BROKER, large, true);
        clock.advanceMs(100);

        assertThat(coordinator.join(Access.BROKER, other, List.of(OUT))).isCompleted();
    }

    @Test
    void aLargeTransactionIsNotAbortedForASmallerOne() {
        TransactionSender large = begun("large");
        coordinator.join(Access.BROKER, large, partitions(1, MAX_OPEN_PARTITIONS));
        clock.advanceMs(TIMEOUT_MS - 1);
        TransactionSender other = producer("other", init("other").join());

        assertThat(refusal(coordinator.join(Access.BROKER, other, List.of(OUT))))
                .isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);

        assertThat(state("large")).isEqualTo(TransactionState.ONGOING);
    }

    private static List<TransactionPartition> partitions(int from, int to) {
        return IntStream.range(from, to)
                .mapToObj(i -> new TransactionPartition("out", "id", i))
                .toList();
    }

    /** Flink stores the transaction in a checkpoint, and commits it after its recovery. */
    @Test
    void noTransactionIsAbortedForANewId() {
        TransactionSender oldest = begun("oldest");
        begun("second");
        begun("third");
        clock.advanceMs(TIMEOUT_MS - 1);

        assertThat(refusal(init("new"))).isEqualTo(ErrorCode.COORDINATOR_NOT_AVAILABLE);

        assertThat(coordinator.endTransaction(Access.BROKER, oldest, true)).isCompleted();
        assertThat(init("new")).isCompleted();
    }

    @Test
    void producersThatHaveJustStartedOutliveThoseThatFinishedLongAgo() {
        start(10);
        for (int i = 0; i < 10; i++) {
            coordinator.endTransaction(Access.BROKER, begun("old" + i), true).join();
        }

        List<TransactionSender> started = IntStream.range(0, 5)
                .mapToObj(i -> producer("new" + i, init("new" + i).join()))
                .toList();

        for (TransactionSender sender : started) {
            assertThat(coordinator.join(Access.BROKER, sender, List.of(OUT))).isCompleted();
        }
        assertThat(ids()).contains("old5").doesNotContain("old4");
    }

    @Test
    void aFencedProducerDoesNotComeBackWhenItsIdWasEvicted() {
        TransactionSender zombie = producer("copier", init("copier").join());
        init("copier").join();
        for (int i = 0; i < MAX_IDS; i++) {
            coordinator.endTransaction(Access.BROKER, begun("other" + i), true).join();
        }
        assertThat(ids()).doesNotContain("copier");

        assertThat(refusal(coordinator.initProducerId(Access.BROKER, zombie, TIMEOUT_MS)))
                .isEqualTo(ErrorCode.PRODUCER_FENCED);
        start();
        assertThat(refusal(coordinator.initProducerId(Access.BROKER, zombie, TIMEOUT_MS)))
                .isEqualTo(ErrorCode.PRODUCER_FENCED);

        clock.advanceMs(Duration.ofDays(8).toMillis());
        assertThat(coordinator.initProducerId(Access.BROKER, zombie, TIMEOUT_MS))
                .as("after the expiry, as in Kafka")
                .isCompleted();
    }
}
