package io.minikafka.broker.topic.config;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;

final class TopicConfigTest {
    @Test
    void aDefaultThatHasChangedCompactsNoDeadLetters() {
        Map<String, String> defaults = TopicConfig.defaults(Map.of("log.cleanup.policy", "compact"));
        Map<String, String> deadLetters = Map.of("errors.deadletterqueue.group.enable", "true");

        assertThat(TopicConfig.ofStored(Map.of(), defaults, false).log().compaction())
                .isPresent();
        assertThat(TopicConfig.ofStored(deadLetters, defaults, false).log().compaction())
                .isEmpty();
    }
}
