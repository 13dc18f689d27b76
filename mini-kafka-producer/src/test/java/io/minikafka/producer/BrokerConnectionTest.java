package io.minikafka.producer;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class BrokerConnectionTest {
    private static final int SMALL = 100;
    private static final int LARGE = 100_000;
    private static final long NEAR_NANOS = 100_000;
    private static final long DISTANT_NANOS = 80_000_000;

    private static BrokerConnection connectionWith(int maxInFlight) {
        return new BrokerConnection(
                1, null, new RetryState(null), maxInFlight, System::nanoTime, () -> {}); // nothing connects here
    }

    @ParameterizedTest
    @CsvSource({"1, 0", "2, 1", "5, 2", "6, 3"})
    void onceAllAreUnansweredHalfIsAwaitedBeforeTheNextSmallOne(int maxInFlight, int refilledAt) {
        BrokerConnection connection = connectionWith(maxInFlight);
        for (int i = 0; i < maxInFlight; i++) {
            assertThat(connection.canSendMore()).isTrue();
            connection.requestSent(SMALL, () -> 0, 0);
        }

        for (int inFlight = maxInFlight; inFlight > refilledAt; inFlight--) {
            assertThat(connection.canSendMore()).as("with " + inFlight).isFalse();
            connection.requestCompleted(NEAR_NANOS);
        }

        assertThat(connection.canSendMore()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {4, 5, 9})
    void aLargeOneGoesAsSoonAsOneIsAnswered(int maxInFlight) {
        BrokerConnection connection = connectionWith(maxInFlight);
        for (int i = 0; i < maxInFlight; i++) {
            assertThat(connection.canSendMore()).isTrue();
            connection.requestSent(LARGE, () -> 0, 0);
        }
        assertThat(connection.canSendMore()).isFalse();

        connection.requestCompleted(NEAR_NANOS);

        assertThat(connection.canSendMore()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 5, 100})
    void overALongRoundTripEachAnswerMakesRoomForASmallOne(int maxInFlight) {
        BrokerConnection connection = connectionWith(maxInFlight);
        for (int i = 0; i < maxInFlight; i++) {
            connection.requestSent(SMALL, () -> 0, 0);
        }

        for (int i = 0; i < 3 * maxInFlight; i++) {
            assertThat(connection.canSendMore()).isFalse();
            connection.requestCompleted(DISTANT_NANOS);
            assertThat(connection.canSendMore()).isTrue();
            connection.requestSent(SMALL, () -> 0, 0);
        }
    }

    @Test
    void withFewerUnansweredTheNextGoesAtOnce() {
        BrokerConnection connection = connectionWith(5);
        for (int i = 0; i < 100; i++) {
            for (int sent = 0; sent < 4; sent++) {
                assertThat(connection.canSendMore()).isTrue();
                connection.requestSent(SMALL, () -> 0, 0);
            }
            for (int over = 0; over < 4; over++) {
                connection.requestCompleted(NEAR_NANOS);
                assertThat(connection.canSendMore()).isTrue();
            }
        }
    }
}
