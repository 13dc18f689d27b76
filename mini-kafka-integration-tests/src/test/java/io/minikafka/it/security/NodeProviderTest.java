package io.minikafka.it.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.testing.Prerequisite;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The real provider of npm's package {@code oidc-provider}. It has the groups of the console's user only in UserInfo. */
@Tag("keycloak")
@Timeout(180)
final class NodeProviderTest extends ProviderTestBase {
    private static final String ANN = "User:ann [\"Group:payments\"]";

    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void consoleCommandsAndApplicationsWorkTogether(boolean hasDeviceFlow) throws Exception {
        Prerequisite.require(
                Files.exists(Path.of(System.getenv().getOrDefault("NODE_PATH", ""), "oidc-provider")),
                "NODE_PATH does not have oidc-provider");
        Path script = folder.resolve("oidc_provider.cjs");
        try (InputStream in = NodeProviderTest.class.getResourceAsStream("oidc_provider.cjs")) {
            Files.copy(in, script);
        }
        Process node = new ProcessBuilder("node", script.toString(), keysFile().toString(), "" + hasDeviceFlow)
                .redirectError(ProcessBuilder.Redirect.INHERIT)
                .start();
        try {
            String issuer = node.inputReader(UTF_8)
                    .lines()
                    .filter(line -> line.startsWith("issuer "))
                    .findFirst()
                    .orElseThrow()
                    .substring("issuer ".length());
            ProviderRow row = ProviderRow.of("oidc-provider");
            startBroker(row, issuer);

            assertThat(userOfConsole()).isEqualTo(ANN);
            assertThat(userOfCommands(issuer, row.loginOptions())).isEqualTo(ANN);
            assertApplicationIs("billing", row, issuer + "/token");

            renew();
            assertThat(userOfSavedToken()).isEqualTo(ANN);
        } finally {
            node.destroyForcibly().waitFor();
        }
    }
}
