package io.minikafka.broker.http;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import io.netty.handler.codec.http.DefaultHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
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
        HttpCall call = new HttpCall(null, new DefaultHttpRequest(HttpVersion.HTTP_1_1, HttpMethod.GET, "/subjects"));

        HttpAnswer answer =
                RegistryOverHttp.refusalOf(new RpcError(error, "why")).answer(call);

        String body = answer.body().toString(StandardCharsets.UTF_8);
        answer.body().release();
        assertThat(answer.status().code()).isEqualTo(status);
        assertThat(body)
                .isEqualTo("{\"error_code\":" + code + ",\"message\":\""
                        + (code == 50003 ? "the schema registry has no leader: " : "") + "why\"}");
    }
}
