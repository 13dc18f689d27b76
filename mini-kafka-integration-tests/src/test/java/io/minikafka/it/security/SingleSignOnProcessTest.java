package io.minikafka.it.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.BrokerProcess;
import io.minikafka.testing.Prerequisite;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Single sign-on with the packaged jars, or with the native executable in their place. */
@Timeout(180)
@Tag("process")
@Tag("black-box")
final class SingleSignOnProcessTest {
    private static final Path JAR = Path.of("../mini-kafka-broker/target/mini-kafka-broker.jar");
    private static final String PASSWORD = "admins password";

    @TempDir
    private Path folder;

    private BrokerProcess start(OpenIdProvider provider, String... more) throws IOException {
        Prerequisite.require(Files.exists(JAR), "mini-kafka-broker.jar is not built yet");
        List<String> settings = new ArrayList<>(provider.brokerSettings());
        settings.addAll(List.of("authentication=required", "admin.password=" + PASSWORD));
        for (String setting : more) {
            settings.removeIf(other -> other.startsWith(setting.split("=", 2)[0] + "="));
            settings.add(setting);
        }
        return BrokerProcess.start(
                List.of("-jar", JAR.toAbsolutePath().normalize().toString()),
                folder.resolve("data"),
                settings.stream()
                        .flatMap(setting -> Stream.of("--set", setting))
                        .toArray(String[]::new));
    }

    @Test
    void aUserSignsInWithEachKindOfKeyAndTheLogHasNoToken() throws Exception {
        try (OpenIdProvider provider = OpenIdProvider.withTls(folder);
                BrokerProcess broker = start(provider)) {
            LoginPage page = new LoginPage(broker.address());
            assertThat(page.signIn(provider).body()).isEmpty();
            assertThat(page.get("/session").body()).contains("User:ann", "Group:payments");

            provider.rotateKey();
            provider.groups = List.of("staff");
            assertThat(page.signIn(provider).body()).isEmpty();
            assertThat(page.get("/session").body()).contains("[\"Group:staff\"]");

            provider.changeClaims = claims -> claims.setAudience("other");
            assertThat(page.signIn(provider).message()).contains("audience: [other]");
            assertThat(page.finish(provider.respondTo(page.authorizationUrl()).replace("code=", "code=1"))
                            .message())
                    .contains("invalid_grant");

            provider.changeClaims = claims -> claims.setClaim("preferred_username", "ned");
            provider.groups = null;
            assertThat(page.signIn(provider).status()).isEqualTo(401);

            broker.terminate();
            assertThat(broker.out() + broker.err())
                    .contains("the ID token of \"ned\" is refused", "\"principal\":\"User:ned\"")
                    .contains("audience: [other]", "\"mechanism\":\"oidc\"")
                    .doesNotContain(provider.issued)
                    .doesNotContain(page.cookies.values())
                    .doesNotContain(OpenIdProvider.SECRET);
        }
    }

    @Test
    void anAnswerThatNeverEndsIsGivenUp() throws Exception {
        try (OpenIdProvider provider = OpenIdProvider.withoutTls();
                BrokerProcess broker = start(provider)) {
            provider.changeDiscovery =
                    document -> document.put("jwks_uri", provider.issuer().replace("staff", "endless"));

            assertThat(new LoginPage(broker.address()).signIn(provider).message())
                    .contains("does not answer");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "console.oidc.issuer=ISSUER/other, HTTP status 404, check console.oidc.issuer",
        "sasl.oauthbearer.truststore.location=, does not accept, in sasl.oauthbearer.truststore.location",
        "sasl.oauthbearer.truststore.location=missing.pem, TLS settings, correct sasl.oauthbearer.truststore.location"
    })
    void thePageTheLogAndDoctorSayWhichSettingIsWrong(String setting, String answer, String remedy) throws Exception {
        try (OpenIdProvider provider = OpenIdProvider.withTls(folder);
                BrokerProcess broker = start(provider, setting.replace("ISSUER", provider.issuer()))) {
            LoginPage page = new LoginPage(broker.address());

            assertThat(page.start().message()).contains(answer, remedy); // it waits for the check at startup

            page.post("/login", Map.of("user", "admin", "password", PASSWORD));
            assertThat(page.post("/rpc", Map.of("jsonrpc", "2.0", "id", 1, "method", "describeBroker"))
                            .json()
                            .at("/result/securityProblems")
                            .toString())
                    .contains(answer, remedy);
            broker.terminate();
            assertThat(broker.out() + broker.err()).contains("The console's single sign-on", answer, remedy);
        }
    }
}
