package io.minikafka.projects;

import static org.assertj.core.api.Assertions.assertThat;

import org.junit.jupiter.api.Test;
import org.junit.platform.engine.discovery.DiscoverySelectors;
import org.junit.platform.launcher.core.LauncherDiscoveryRequestBuilder;
import org.junit.platform.launcher.core.LauncherFactory;
import org.junit.platform.launcher.listeners.SummaryGeneratingListener;

class GlobalBrokerTest {
    @Test
    void aParameterOfJUnitStartsABrokerForAllTests() {
        SummaryGeneratingListener listener = new SummaryGeneratingListener();

        LauncherFactory.create()
                .execute(
                        LauncherDiscoveryRequestBuilder.request()
                                .configurationParameter("spring.kafka.global.embedded.enabled", "true")
                                .configurationParameter("spring.kafka.embedded.topics", "global")
                                .configurationParameter("spring.kafka.embedded.partitions", "4")
                                .selectors(DiscoverySelectors.selectClass(User.class))
                                .build(),
                        listener);

        assertThat(listener.getSummary().getFailures()).extracting(failure -> failure.getException()).isEmpty();
        assertThat(listener.getSummary().getTestsSucceededCount()).isEqualTo(1);
    }

    /** Only the test above runs it. */
    static class User {
        @Test
        void findsTheTopic() throws Exception {
            assertThat(Clients.partitions(System.getProperty("spring.embedded.kafka.brokers"), "global")).hasSize(4);
        }
    }
}
