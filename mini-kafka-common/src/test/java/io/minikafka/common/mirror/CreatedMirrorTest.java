package io.minikafka.common.mirror;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Test;

final class CreatedMirrorTest {
    @Test
    void theShortConstructorSkipsNoTopics() {
        CreatedMirror created = new CreatedMirror(List.of("orders"), List.of("late"));

        assertThat(created.topics).containsExactly("orders");
        assertThat(created.skippedTopics).isEmpty();
        assertThat(created.warnings).containsExactly("late");
    }
}
