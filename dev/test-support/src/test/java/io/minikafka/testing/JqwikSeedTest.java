package io.minikafka.testing;

import static org.assertj.core.api.Assertions.assertThat;

import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.lifecycle.PerProperty;
import net.jqwik.api.lifecycle.PropertyExecutionResult;

final class JqwikSeedTest {
    @Property(tries = 1)
    @PerProperty(ExpectsConfiguredSeed.class)
    boolean aPropertyFailsWithTheConfiguredSeed(@ForAll long value) {
        return false; // only the result of a failure is passed to the lifecycle
    }

    static final class ExpectsConfiguredSeed implements PerProperty.Lifecycle {
        @Override
        public void onSuccess() {
            throw new AssertionError("the property did not fail");
        }

        @Override
        public PropertyExecutionResult onFailure(PropertyExecutionResult result) {
            assertThat(result.seed()).contains(Long.toString(Seeds.configured()));
            return result.mapToSuccessful();
        }
    }
}
