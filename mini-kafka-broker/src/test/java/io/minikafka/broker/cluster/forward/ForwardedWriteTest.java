package io.minikafka.broker.cluster.forward;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.rpc.JsonObject;
import java.util.List;
import org.junit.jupiter.api.Test;

final class ForwardedWriteTest {
    @Test
    void aRetryKeepsTheOrderWithinAPartition() {
        List<JsonObject> answers = List.of(unwritten(0), unwritten(1), other(0), unwritten(1), other(-1));

        assertThat(ForwardedWrite.repeatable(answers)).containsExactly(1, 3);
    }

    private static JsonObject unwritten(long partition) {
        return other(partition).with("unwritten", true);
    }

    private static JsonObject other(long partition) {
        return JsonObject.EMPTY.with("topic", "orders").with("partition", partition);
    }
}
