package io.minikafka.broker.kafka;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.request.MethodPolicy;
import io.minikafka.common.api.ApiMethod;
import java.util.Arrays;
import org.junit.jupiter.api.Test;

final class KafkaApiPolicyTest {
    /** Otherwise a client could avoid a quota or the login by its choice of protocol. */
    @Test
    void anApiIsThrottledAndServedAsTheMethodOfTheSameName() {
        assertThat(Arrays.stream(KafkaApi.values())
                        .filter(api -> ApiMethod.of(api.methodName()).isPresent()))
                .contains(KafkaApi.PRODUCE, KafkaApi.FETCH)
                .allSatisfy(api -> {
                    MethodPolicy method =
                            MethodPolicy.of(ApiMethod.of(api.methodName()).orElseThrow());
                    assertThat(api.throttling).isEqualTo(method.throttling());
                    assertThat(api.whenServed).isEqualTo(method.whenServed());
                });
    }
}
