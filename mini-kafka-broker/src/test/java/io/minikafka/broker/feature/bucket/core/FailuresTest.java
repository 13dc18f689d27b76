package io.minikafka.broker.feature.bucket.core;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.rpc.RpcError;
import org.junit.jupiter.api.Test;

final class FailuresTest {
    @Test
    void aFullStoreIsKnownByItsDetail() {
        BrokerException full =
                RpcError.of(Failures.full("file:///backup", "quota")).exception();
        BrokerException reworded = Failures.lasting("other words");
        full.details().forEach(reworded::with);

        assertThat(Failures.isFull(reworded)).isTrue();

        assertThat(Failures.isFull(Failures.lasting("other words"))).isFalse();
    }
}
