package io.minikafka.common.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.URI;
import java.util.Map;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HttpsProxyTest {
    /** Docker Compose gives such names to services, and {@link URI#getHost} is null for them. */
    @ParameterizedTest
    @CsvSource({
        "http://schema_registry:8081, '', '', false",
        "https://schema_registry:8081, '', '', false",
        "http://schema_registry:8081, proxy:3128, '', false",
        "https://schema_registry:8081, proxy:3128, '', true",
        "https://schema_registry:8081, proxy:3128, schema_registry, false",
        "https://ann@Schema_Registry:8081/a, proxy:3128, schema_registry:8081, false",
        "https://schema_registry:8081, proxy:3128, schema_registry:8082, true"
    })
    void aHostMayHaveAnUnderscore(String url, String proxy, String exempt, boolean applies) {
        HttpsProxy rule = new HttpsProxy(Map.of("HTTPS_PROXY", proxy, "NO_PROXY", exempt));

        assertThat(rule.appliesTo(URI.create(url))).isEqualTo(applies);
    }
}
