package io.minikafka.benchmarks.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;

final class ResetsTest {
    /** The compiler does not check these calls, because they use reflection. */
    @Test
    void theTestKitHasTheMethodsThatAreMeasured() throws ReflectiveOperationException {
        assertThat(Resets.measureMs()).isNotEmpty().doesNotContain(0.0);
    }
}
