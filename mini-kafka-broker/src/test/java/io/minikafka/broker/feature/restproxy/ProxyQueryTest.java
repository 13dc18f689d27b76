package io.minikafka.broker.feature.restproxy;

import static org.assertj.core.api.Assertions.assertThat;

import io.netty.handler.codec.http.HttpMethod;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ProxyQueryTest {
    @ParameterizedTest
    @CsvSource({"GET, /topics", "HEAD, /topics/a", "GET, /topics/a/partitions", "GET, /topics/a/partitions/0/offsets"})
    void aRequestThatOnlyReadsIgnoresItsQuery(String method, String path) {
        ProxyRequest plain = new ProxyRequest(HttpMethod.valueOf(method), path, Set.of(), "", "", "");
        ProxyRequest withQuery = new ProxyRequest(HttpMethod.valueOf(method), path, Set.of("_"), "", "", "");

        assertThat(withQuery.firstStep(0).request())
                .usingRecursiveComparison()
                .isEqualTo(plain.firstStep(0).request());
    }
}
