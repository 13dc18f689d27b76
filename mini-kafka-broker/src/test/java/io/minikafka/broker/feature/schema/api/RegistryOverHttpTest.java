package io.minikafka.broker.feature.schema.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.http.HttpAnswer;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RegistryOverHttpTest {
    @ParameterizedTest
    @CsvSource({
        "THROTTLING_QUOTA_EXCEEDED, 503, 503",
        "NOT_COORDINATOR, 500, 50003",
        "COORDINATOR_NOT_AVAILABLE, 500, 50003",
        "NETWORK_EXCEPTION, 500, 50003",
        "REQUEST_TIMED_OUT, 500, 50002",
        "KAFKA_STORAGE_ERROR, 500, 50001",
        "INTERNAL_ERROR, 500, 50001",
        "MESSAGE_TOO_LARGE, 422, 42209"
    })
    void aFailureOfTheBrokerGetsACodeOfTheRegistry(ErrorCode error, int status, int code) {
        HttpAnswer answer = new RegistryApi().refusal(RegistryOverHttp.refusalOf(new RpcError(error, "why")));

        String body = answer.body().toString(StandardCharsets.UTF_8);
        answer.body().release();
        assertThat(answer.status().code()).isEqualTo(status);
        assertThat(body)
                .isEqualTo("{\"error_code\":" + code + ",\"message\":\""
                        + (code == 50003 ? "the schema registry has no leader: " : "") + "why\"}");
    }
}
