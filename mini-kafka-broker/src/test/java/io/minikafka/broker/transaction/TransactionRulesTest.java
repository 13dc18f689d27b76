package io.minikafka.broker.transaction;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.stats.TransactionStats;
import io.minikafka.broker.transaction.TransactionRules.Moment;
import io.minikafka.broker.transaction.TransactionRules.Outcome;
import io.minikafka.broker.transaction.TransactionRules.Then;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;

final class TransactionRulesTest {
    private static final int TIMEOUT_MS = 60_000;
    private static final int MAX_EPOCH = 5;
    private static final TransactionPartition OUT = new TransactionPartition("out", "id", 0);
    private static final TransactionPartition OTHER = new TransactionPartition("other", "id", 3);

    private final TransactionRules rules =
            new TransactionRules(new TransactionConfig(TIMEOUT_MS, Duration.ofDays(7), 100, 1_000, MAX_EPOCH));
    private long spareProducerId = 7;
    private long nowMs = 1_000;
    private Optional<TransactionMetadata> state = Optional.empty();

    private Moment now() {
        return new Moment(++nowMs, spareProducerId);
    }

    private static TransactionSender v1(long producerId, int epoch) {
        return new TransactionSender(
                "copier", new ProducerIdAndEpoch(producerId, (short) epoch), TransactionVersion.V1);
    }

    private static TransactionSender v2(long producerId, int epoch) {
        return new TransactionSender(
                "copier", new ProducerIdAndEpoch(producerId, (short) epoch), TransactionVersion.V2);
    }

    private static final TransactionSender NEW =
            new TransactionSender("copier", ProducerIdAndEpoch.NONE, TransactionVersion.V2);

    private Outcome apply(Outcome outcome) {
        state = Optional.of(outcome.next());
        return outcome;
    }

    private ProducerIdAndEpoch init(TransactionSender sender) {
        return apply(rules.initProducerId(state, sender, TIMEOUT_MS, now())).answer();
    }

    private void join(TransactionSender sender, TransactionPartition partition) {
        apply(rules.join(state, sender, List.of(partition), now()));
    }

    private Outcome end(TransactionSender sender, boolean commit) {
        return apply(rules.end(state, sender, commit, now()));
    }

    private void markersWritten() {
        state = state.map(prepared -> prepared.completed(++nowMs));
    }

    private TransactionState stateNow() {
        return state.orElseThrow().state();
    }

    private static void assertRefused(ErrorCode code, ThrowingCallable request) {
        assertThatThrownBy(request)
                .isInstanceOfSatisfying(
                        BrokerException.class, e -> assertThat(e.code()).isEqualTo(code));
    }

    @Test
    void eachTransactionOfTheSecondVersionHasItsOwnEpoch() {
        assertThat(init(NEW)).isEqualTo(v2(7, 0).producer());
        join(v2(7, 0), OUT);
        join(v2(7, 0), OTHER);
        assertThat(state.orElseThrow().partitions()).containsExactly(OTHER, OUT);

        Outcome committed = end(v2(7, 0), true);

        assertThat(committed.then()).isEqualTo(Then.ANSWER_WHEN_COMPLETE);
        assertThat(committed.answer()).isEqualTo(v2(7, 1).producer());
        assertThat(stateNow()).isEqualTo(TransactionState.PREPARE_COMMIT);
        markersWritten();
        assertThat(stateNow()).isEqualTo(TransactionState.COMPLETE_COMMIT);
        assertThat(state.orElseThrow().partitions()).isEmpty();
    }

    @Test
    void aTransactionOfTheFirstVersionKeepsItsEpoch() {
        init(NEW);
        join(v1(7, 0), OUT);

        assertThat(end(v1(7, 0), true).answer()).isEqualTo(v1(7, 0).producer());

        markersWritten();
        assertThat(end(v1(7, 0), true).then()).as("repeated").isEqualTo(Then.ANSWER);
        assertRefused(ErrorCode.INVALID_TXN_STATE, () -> end(v1(7, 0), false));
    }

    private Optional<TransactionStats.Outcome> outcomeOf(Runnable request) {
        TransactionMetadata before = state.orElseThrow();
        request.run();
        return state.orElseThrow().outcomeAfter(before);
    }

    @Test
    void theOutcomeOfATransactionIsToldOnce() {
        init(NEW);
        assertThat(outcomeOf(() -> join(v1(7, 0), OUT))).isEmpty();
        assertThat(outcomeOf(() -> end(v1(7, 0), false))).contains(TransactionStats.Outcome.ABORTED);
        assertThat(outcomeOf(() -> end(v1(7, 0), false))).isEmpty();
        markersWritten();
        join(v2(7, 0), OUT);
        assertThat(outcomeOf(() -> end(v2(7, 0), true))).contains(TransactionStats.Outcome.COMMITTED);
        markersWritten();
        join(v2(7, 1), OUT);
        assertThat(outcomeOf(() -> end(v2(7, 1), false))).contains(TransactionStats.Outcome.ABORTED);
        markersWritten();
        join(v2(7, 2), OUT);
        assertThat(outcomeOf(() -> init(NEW))).contains(TransactionStats.Outcome.FENCED);
    }

    @Test
    void aRepeatedEndGetsTheSameAnswer() {
        init(NEW);
        join(v2(7, 0), OUT);
        end(v2(7, 0), true);
        Optional<TransactionMetadata> prepared = state;

        assertThat(end(v2(7, 0), true).answer()).isEqualTo(v2(7, 1).producer());
        assertThat(state).isEqualTo(prepared);
        markersWritten();
        assertThat(end(v2(7, 0), true).answer()).isEqualTo(v2(7, 1).producer());
        assertRefused(ErrorCode.INVALID_TXN_STATE, () -> end(v2(7, 0), false));
    }

    @Test
    void theNextTransactionWaitsForTheMarkersOfTheOneBefore() {
        init(NEW);
        join(v2(7, 0), OUT);
        end(v2(7, 0), true);

        assertThat(rules.join(state, v2(7, 1), List.of(OUT), now()).then()).isEqualTo(Then.REPEAT_WHEN_COMPLETE);
        assertThat(rules.end(state, v2(7, 1), false, now()).then()).isEqualTo(Then.REPEAT_WHEN_COMPLETE);
        assertThat(rules.initProducerId(state, NEW, TIMEOUT_MS, now()).then()).isEqualTo(Then.REPEAT_WHEN_COMPLETE);
        assertRefused(ErrorCode.PRODUCER_FENCED, () -> join(v2(7, 0), OTHER));
    }

    @Test
    void aNewProducerFencesTheOneBeforeAndAbortsItsTransaction() {
        init(NEW);
        join(v2(7, 0), OUT);

        assertThat(apply(rules.initProducerId(state, NEW, TIMEOUT_MS, now())).then())
                .isEqualTo(Then.REPEAT_WHEN_COMPLETE);

        assertThat(stateNow()).isEqualTo(TransactionState.PREPARE_ABORT);
        assertRefused(ErrorCode.PRODUCER_FENCED, () -> end(v2(7, 0), true));
        markersWritten();
        assertThat(init(NEW)).isEqualTo(v2(7, 2).producer());
        assertRefused(ErrorCode.PRODUCER_FENCED, () -> join(v2(7, 0), OUT));
        assertRefused(ErrorCode.INVALID_PRODUCER_ID_MAPPING, () -> join(v2(8, 0), OUT));
    }

    @Test
    void aProducerRaisesItsOwnEpochOnce() {
        init(NEW);

        assertThat(init(v2(7, 0))).isEqualTo(v2(7, 1).producer());
        assertThat(init(v2(7, 0))).as("repeated").isEqualTo(v2(7, 1).producer());

        init(v2(7, 1));
        assertRefused(ErrorCode.PRODUCER_FENCED, () -> init(v2(7, 0)));
    }

    @Test
    void afterATimeoutTheProducerAbortsTooAndGoesOn() {
        init(NEW);
        join(v2(7, 0), OUT);
        state = state.map(ongoing -> rules.timedOut(ongoing, now()));

        assertRefused(ErrorCode.TRANSACTION_ABORTABLE, () -> end(v2(7, 0), true));
        assertRefused(ErrorCode.TRANSACTION_ABORTABLE, () -> join(v2(7, 0), OTHER));
        assertThat(end(v2(7, 0), false).answer()).isEqualTo(v2(7, 1).producer());
    }

    @Test
    void anAbortWithoutATransactionFencesLateRequests() {
        init(NEW);

        assertThat(end(v2(7, 0), false).answer()).isEqualTo(v2(7, 1).producer());

        assertThat(stateNow()).isEqualTo(TransactionState.COMPLETE_ABORT);
        assertRefused(ErrorCode.INVALID_TXN_STATE, () -> end(v2(7, 1), true));
        assertRefused(ErrorCode.INVALID_TXN_STATE, () -> end(v1(7, 1), false));
    }

    @Test
    void afterTheLastEpochComesAnotherProducerId() {
        init(NEW);
        spareProducerId = 8;
        for (int epoch = 0; epoch <= MAX_EPOCH; epoch++) {
            join(v2(7, epoch), OUT);
            end(v2(7, epoch), true);
            assertThat(state.orElseThrow().epochs().current())
                    .as("of the markers")
                    .isEqualTo(v2(7, epoch + 1).producer());
            markersWritten();
        }

        assertThat(end(v2(7, MAX_EPOCH), true).answer()).as("repeated").isEqualTo(v2(8, 0).producer());
        join(v2(8, 0), OUT);
        assertRefused(ErrorCode.PRODUCER_FENCED, () -> join(v2(7, MAX_EPOCH), OUT));
    }

    @Test
    void aProducerOfTheFirstVersionWritesOnlyWhereItSaidSo() {
        init(NEW);
        join(v1(7, 0), OUT);

        rules.check(state, v1(7, 0), List.of(OUT), new Moment(0, 9));

        assertRefused(
                ErrorCode.TRANSACTION_ABORTABLE, () -> rules.check(state, v1(7, 0), List.of(OTHER), new Moment(0, 9)));
    }

    @Test
    void timeoutsHaveALimit() {
        assertRefused(
                ErrorCode.INVALID_TRANSACTION_TIMEOUT, () -> rules.initProducerId(state, NEW, TIMEOUT_MS + 1, now()));
        assertRefused(ErrorCode.INVALID_TRANSACTION_TIMEOUT, () -> rules.initProducerId(state, NEW, 0, now()));
    }

    @Test
    void whereEpochsWereLostTheNextProducerGetsAnotherId() {
        init(NEW);
        join(v2(7, 0), OUT);
        spareProducerId = 8;

        state = state.map(ongoing -> ongoing.withLostEnd(++nowMs));

        assertThat(stateNow()).isEqualTo(TransactionState.PREPARE_ABORT);
        assertRefused(ErrorCode.PRODUCER_FENCED, () -> end(v2(7, 0), true));
        markersWritten();
        assertThat(init(NEW)).isEqualTo(v2(8, 0).producer());
    }

    @Test
    void aRecordSaysAll() {
        init(NEW);
        join(v2(7, 0), OUT);
        join(v2(7, 0), OTHER);
        assertStored();
        spareProducerId = 8;
        for (int epoch = 0; epoch <= MAX_EPOCH; epoch++) {
            join(v2(7, epoch), OUT);
            end(v2(7, epoch), epoch % 2 == 0);
            assertStored();
            markersWritten();
            assertStored();
        }
        state = state.map(metadata -> metadata.withLostEnd(++nowMs));
        assertStored();
    }

    private void assertStored() {
        byte[] value = TransactionRecords.value(state.orElseThrow());
        assertThat(TransactionRecords.metadata(value)).isEqualTo(state.orElseThrow());
    }
}
