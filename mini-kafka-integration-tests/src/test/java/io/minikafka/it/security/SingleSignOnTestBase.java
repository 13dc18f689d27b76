package io.minikafka.it.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.Broker;
import io.minikafka.doubles.RawHttp;
import io.minikafka.it.TestBroker;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.io.TempDir;

/** A broker with single sign-on at a mock provider, and its login page as a browser would use it. */
abstract class SingleSignOnTestBase {
    static final String PASSWORD = "admins password";

    @TempDir
    static Path folder;

    static OpenIdProvider provider;
    static Broker broker;

    LoginPage page;

    @BeforeAll
    static void startBoth() throws Exception {
        provider = OpenIdProvider.withoutTls();
        broker = start("shared");
    }

    @AfterAll
    static void stopBoth() {
        broker.close();
        provider.close();
    }

    @BeforeEach
    void openPage() {
        provider.reset();
        page = new LoginPage(broker.address());
    }

    static String[] settings(String... more) {
        List<String> all = new ArrayList<>(provider.brokerSettings());
        all.addAll(List.of(
                "authentication=required",
                "authorization=acl",
                "admin.password=" + PASSWORD,
                "offsets.topic.num.partitions=1"));
        all.addAll(List.of(more));
        return all.toArray(String[]::new);
    }

    static Map<String, String> asMap(String... settings) {
        Map<String, String> all = new HashMap<>();
        Stream.of(settings).map(setting -> setting.split("=", 2)).forEach(pair -> all.put(pair[0], pair[1]));
        return all;
    }

    static Broker start(String name, String... more) throws IOException {
        return TestBroker.start(folder.resolve(name), settings(more));
    }

    void assertRefused(RawHttp.Response response, String... words) throws IOException {
        assertThat(response.status()).as(response.body()).isEqualTo(401);
        assertThat(response.message())
                .contains(words)
                .doesNotContain(provider.issued)
                .doesNotContain(OpenIdProvider.SECRET);
        assertThat(page.get("/session").status()).isEqualTo(401);
    }

    RawHttp.Response logInAsAdmin() throws IOException {
        return page.post("/login", Map.of("user", "admin", "password", PASSWORD));
    }
}
