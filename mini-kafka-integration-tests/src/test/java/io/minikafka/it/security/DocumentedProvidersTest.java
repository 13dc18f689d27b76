package io.minikafka.it.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.text.UserText;
import io.minikafka.it.security.DocumentedProvider.Kind;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.assertj.core.api.SoftAssertions;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The rows of the manual's table with mocks of their providers. */
@Tag("keycloak")
@Timeout(180)
final class DocumentedProvidersTest extends ProviderTestBase {
    private static final String GROUPS = " [\"Group:payments\"]";
    private static final String AUDIENCE = "sasl.oauthbearer.expected.audience=";
    private static final List<Kind> TOKENS = List.of(Kind.PERSON, Kind.ID_TOKEN, Kind.APPLICATION);

    /** What the notes of the manual add. */
    private static String[] furtherSettings(String name, DocumentedProvider provider) {
        return switch (name) {
            case "Google" -> new String[] {AUDIENCE + "commands"};
            case "Authentik" ->
                new String[] {
                    "sasl.oauthbearer.expected.issuer=" + provider.issuer("commands") + ","
                            + provider.issuer("billing"),
                    "sasl.oauthbearer.issuer.prefixes=%s=,%s=,%s=apps"
                            .formatted(
                                    provider.issuer("console"), provider.issuer("commands"), provider.issuer("billing"))
                };
            default -> new String[0];
        };
    }

    private ProviderRow start(String name, DocumentedProvider provider) throws IOException {
        ProviderRow row = ProviderRow.of(name);
        startBroker(row, provider.issuer("console"), furtherSettings(name, provider));
        return row;
    }

    /** What {@code login} requests with the options of the row. */
    private static Map<String, String> requestOf(ProviderRow row) {
        List<String> options = row.loginOptions();
        return Stream.of("scope", "audience")
                .filter(field -> options.contains("--" + field))
                .collect(Collectors.toMap(field -> field, field -> options.get(options.indexOf("--" + field) + 1)));
    }

    @ParameterizedTest
    @CsvSource({
        "Okta, ann, billing",
        "Entra ID, 0a-1, 0b-2",
        "Auth0, auth0|ann, billing@clients",
        "Cognito, ann, billing",
        "Dex, hash-of-ann-at-github, hash-of-billing",
        "Authentik, ann, apps:ak-billing-client_credentials"
    })
    void aPersonHasOneNameAndApplicationsLogIn(String name, String person, String application) throws Exception {
        try (DocumentedProvider provider = new DocumentedProvider(name, keysFile())) {
            ProviderRow row = start(name, provider);

            assertThat(userOfConsole()).isEqualTo("User:" + person + GROUPS);
            assertThat(userOfCommands(provider.issuer("commands"), row.loginOptions()))
                    .isEqualTo("User:" + person + GROUPS);
            assertApplicationIs(application, row, provider.url() + "/token");
        }
    }

    @ParameterizedTest
    @CsvSource({
        "Keycloak, service-account-billing, service-account-billing",
        "oidc-provider, billing, billing",
        "Okta, billing, billing",
        "Entra ID, 0b-2, 0b-2",
        "Auth0, billing@clients, billing@clients",
        "Cognito, billing, billing",
        "Google, billing@acme.iam.gserviceaccount.com, billing@acme.iam.gserviceaccount.com",
        "Dex, billing, hash-of-billing",
        "Authentik, ak-billing-client_credentials, apps:ak-billing-client_credentials"
    })
    void anUnrelatedClientIsRefusedAndNoPersonIsAnApplication(String name, String chosen, String application)
            throws Exception {
        try (DocumentedProvider provider = new DocumentedProvider(name, keysFile())) {
            Map<String, String> request = requestOf(start(name, provider));
            SoftAssertions softly = new SoftAssertions();
            String user = "User:" + application + " ";

            softly.assertThat(outcomeOf(provider.tokenOf(Kind.APPLICATION, "billing", request)))
                    .startsWith(user);
            for (Kind kind : TOKENS) {
                softly.assertThat(outcomeOf(provider.tokenOf(kind, DocumentedProvider.UNRELATED, request)))
                        .as("%s of the unrelated client", kind)
                        .contains("the token does not count here");
            }
            provider.person = chosen;
            softly.assertThat(userOfConsole()).as("in the console").doesNotStartWith(user);
            for (Kind kind : List.of(Kind.PERSON, Kind.ID_TOKEN)) {
                softly.assertThat(outcomeOf(provider.tokenOf(kind, "commands", request)))
                        .as("%s", kind)
                        .doesNotStartWith(user);
            }
            softly.assertAll();
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"Okta", "Cognito"})
    void aPersonIsNoApplicationThroughItsOwnClientEither(String name) throws Exception {
        try (DocumentedProvider provider = new DocumentedProvider(name, keysFile())) {
            start(name, provider);
            provider.person = "billing";

            assertThat(outcomeOf(provider.tokenOf(Kind.PERSON, "billing", Map.of())))
                    .contains("or of an application");
            assertThat(outcomeOf(provider.tokenOf(Kind.ID_TOKEN, "billing", Map.of())))
                    .contains("the token does not count here");
        }
    }

    @Test
    void namesakesAtTheConnectorsOfDexAreDifferentUsers() throws Exception {
        try (DocumentedProvider provider = new DocumentedProvider("Dex", keysFile())) {
            start("Dex", provider);
            List<String> users = new ArrayList<>();

            for (String connector : List.of("github", "ldap", "saml")) {
                provider.connector = connector;
                users.add(userOfConsole());
            }

            assertThat(users).doesNotHaveDuplicates().allMatch(user -> user.startsWith("User:"));
        }
    }

    @Test
    void commandsSendGoogleTheirSecretAlsoToRenew() throws Exception {
        try (DocumentedProvider provider = new DocumentedProvider("Google", keysFile())) {
            provider.person = "ann@example.com";
            Path secret = Files.writeString(folder.resolve("secret"), DocumentedProvider.SECRET + "\n");
            List<String> options = new ArrayList<>(start("Google", provider).loginOptions());
            options.set(options.indexOf("FILE"), secret.toString());

            String user = userOfCommands(provider.issuer("commands"), options);

            assertThat(user).startsWith("User:ann@example.com ").isEqualTo(userOfConsole());
            assertThat(said()).doesNotContain("client_secret");
            Files.delete(secret);
            renew();
            assertThat(userOfSavedToken()).isEqualTo(user);
        }
    }

    @Test
    void commandsSendOktaAStateWithoutTheDeviceFlow() throws Exception {
        try (DocumentedProvider provider = new DocumentedProvider("Okta", keysFile())) {
            start("Okta", provider);

            assertThat(userOfCommands(provider.issuer("commands"), List.of("--no-device-flow")))
                    .isEqualTo("User:ann" + GROUPS);
            assertThat(said()).contains("Paste its whole address");
        }
    }

    @Test
    void commandsUseTheIdTokenUntilItExpiresIfTheAccessTokenIsOpaque() throws Exception {
        try (DocumentedProvider provider = new DocumentedProvider("Auth0", keysFile())) {
            provider.pageField = "verification_url";
            startBroker(ProviderRow.of("Auth0"), provider.issuer("console"), AUDIENCE + "commands");

            assertThat(userOfCommands(provider.issuer("commands"), List.of())).isEqualTo("User:auth0|ann" + GROUPS);
            long expiresMs =
                    Long.parseLong(UserText.readSettings(saved(".grant")).getProperty("expires.ms"));
            assertThat(Duration.between(Instant.now(), Instant.ofEpochMilli(expiresMs)))
                    .isBetween(Duration.ofMinutes(50), Duration.ofMinutes(61));
        }
    }
}
