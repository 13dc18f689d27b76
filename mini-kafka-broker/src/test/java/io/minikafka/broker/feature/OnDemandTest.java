package io.minikafka.broker.feature;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.error.BrokerException;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

final class OnDemandTest {

    private final AtomicInteger builds = new AtomicInteger();
    private final OnDemand<Integer> value = new OnDemand<>(builds::incrementAndGet);

    @Test
    void theFirstRequestBuildsTheValueForAllThreads() {
        assertThat(value.ifBuilt()).isEmpty();

        assertThat(IntStream.range(0, 1_000).parallel().map(i -> value.get())).containsOnly(1);

        assertThat(value.ifBuilt()).contains(1);
    }

    @Test
    void nothingIsBuiltAfterTheClose() {
        assertThat(value.close()).isEmpty();

        value.ifOpen(builds::addAndGet);

        assertThatThrownBy(value::get).isInstanceOf(BrokerException.class);
        assertThat(builds).hasValue(0);
    }

    @Test
    void theCloseHandsOverTheValueAndRefusesLaterRequests() {
        value.ifOpen(built -> {});

        assertThat(value.close()).contains(1);

        assertThatThrownBy(value::get).isInstanceOf(BrokerException.class);
    }
}
