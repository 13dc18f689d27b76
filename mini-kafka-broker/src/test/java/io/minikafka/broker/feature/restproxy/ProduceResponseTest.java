package io.minikafka.broker.feature.restproxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.Produce;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.RpcError;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ProduceResponseTest {
    private static Produce.Written failed(ErrorCode code) {
        return new Produce.Written(new TopicPartition("orders", 0), -1, 0, -1, Optional.of(new RpcError(code, "why")));
    }

    @ParameterizedTest
    @CsvSource({
        "INVALID_RECORD, MESSAGE_TOO_LARGE, 40002",
        "INVALID_TIMESTAMP, POLICY_VIOLATION, 40002",
        "INVALID_RECORD, NOT_ENOUGH_REPLICAS, 50003",
        "INVALID_RECORD, INTERNAL_ERROR, 50002",
        "TOPIC_AUTHORIZATION_FAILED, TOPIC_AUTHORIZATION_FAILED, 40301"
    })
    void theClientIsBlamedOnlyIfNoRecordFailedBecauseOfTheBroker(ErrorCode first, ErrorCode second, int code) {
        Step.Respond response =
                (Step.Respond) new ProduceResponse(List.of(failed(first), failed(second)), new int[] {0, 1}).step();

        assertThat(response.status().code()).isEqualTo(code / 100);
        assertThat(Json.text(response.body())).startsWith("{\"error_code\":" + code);
    }
}
