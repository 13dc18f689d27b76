package io.minikafka.broker.feature.flow;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.stats.Writers;
import org.junit.jupiter.api.Test;

final class WriterFlowsTest {
    private final Writers writers = new Writers();
    private final WriterFlows flows = new WriterFlows(writers);
    private final Rate.Window window = new Rate.Window();
    private long nowMs = 1_800_000_000_000L;

    /** One client writes 10 records before each sample. */
    private void pass(int seconds) {
        for (int i = 0; i < seconds; i += 5) {
            writers.wrote("orders", "steady", "User:ann", "::1", 10);
            nowMs += 5_000;
            window.advance(nowMs);
            flows.sample(window, topic -> !topic.equals("deleted"), (topic, records) -> {});
        }
    }

    @Test
    void aFloodOfClientIdsIsBoundedAndForgotten() {
        pass(10);
        for (int i = 0; i < 3 * Writers.MAX_PAIRS; i++) {
            writers.wrote("orders", "client" + i, "User:ann", "::1", 1);
        }
        assertThat(writers.counts()).hasSize(Writers.MAX_PAIRS);
        assertThat(flows.isFull()).isTrue();

        pass(70);

        assertThat(writers.counts()).hasSize(1);
        assertThat(flows.links(window, topic -> true))
                .singleElement()
                .matches(link -> link.name.equals("steady") && link.user.equals("ann") && link.perMinute == 120);
    }

    @Test
    void aClientThatHasStoppedStaysForAnHourAndOneOfADeletedTopicDoesNot() {
        pass(10);
        writers.wrote("orders", "nightly", "User:ann", "::1", 1);
        writers.wrote("deleted", "nightly", "User:ann", "::1", 1);

        pass(3_500);
        assertThat(flows.links(window, topic -> true))
                .map(link -> link.topic + " " + link.name + " " + link.perMinute)
                .containsExactlyInAnyOrder("orders steady 120", "orders nightly 0");

        pass(200);
        assertThat(writers.counts()).hasSize(1);
    }
}
