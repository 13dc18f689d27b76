package io.minikafka.broker.config;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.broker.security.JaasFile;
import io.minikafka.broker.security.JwtConfig;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.tls.ProviderTls;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** From Kafka's settings for OAUTHBEARER to the provider of each listener. */
final class ListenerProviderTest {
    private static final String KAFKA = "org.apache.kafka.common.security.oauthbearer.";
    private static final String ALLOWED_URLS = "org.apache.kafka.sasl.oauthbearer.allowed.urls";
    private static final String EXT = "listener.name.ext.oauthbearer.";
    private static final String URL = "sasl.oauthbearer.jwks.endpoint.url";
    private static final String AUDIENCE = "sasl.oauthbearer.expected.audience";
    private static final String ISSUER = "sasl.oauthbearer.expected.issuer";
    private static final String PREFIXES = "sasl.oauthbearer.issuer.prefixes";

    private final Map<String, String> settings = new HashMap<>(Map.of(
            "broker.id", "1",
            "listeners", "EXT://localhost:1,INT://localhost:2",
            "inter.broker.listener.name", "INT",
            "listener.security.protocol.map", "EXT:SASL_SSL,INT:SASL_SSL",
            "tls", "auto"));

    ListenerProviderTest() {
        settings.put(EXT + URL, "https://id/keys");
        settings.put(EXT + AUDIENCE, "kafka");
        settings.put(EXT + ISSUER, "id");
    }

    @AfterEach
    void clearProperties() {
        System.clearProperty(JaasFile.PROPERTY);
        System.clearProperty(ALLOWED_URLS);
    }

    private Listeners listeners() {
        return BrokerConfig.of(settings).listeners();
    }

    private Optional<JwtConfig> provider(String listener) {
        return listeners().all().stream()
                .filter(each -> each.name().equals(listener))
                .findFirst()
                .flatMap(each -> each.sasl().provider());
    }

    @Test
    void eachSettingOfTheBrokerReachesAListenerWithoutItsOwn() {
        settings.putAll(Map.of(
                URL,
                "https://other/keys",
                AUDIENCE,
                "here,there",
                "sasl.oauthbearer.jwks.endpoint.refresh.ms",
                "1045",
                "sasl.oauthbearer.expected.issuer",
                "id",
                "sasl.oauthbearer.sub.claim.name",
                "name",
                "sasl.oauthbearer.groups.claim.name",
                "roles",
                "sasl.oauthbearer.clock.skew.seconds",
                "46",
                "sasl.oauthbearer.truststore.location",
                "ca.p12",
                "sasl.oauthbearer.truststore.password",
                "hush"));

        assertThat(provider("INT").orElseThrow())
                .hasToString("JwtConfig[keys=https://other/keys, refreshInterval=PT1.045S, issuers=[id], "
                        + "audience=[here, there], clients=[], claims=IdentityClaims[userClaims=[name], groupsClaim=Optional[roles], prefixes={}], clockSkewSeconds=46, "
                        + "tls=[ssl.truststore.location, ssl.truststore.password]]");
    }

    @Test
    void theMoreSpecificPrefixWins() {
        String claim = "sasl.oauthbearer.sub.claim.name";
        for (String prefix : new String[] {"", "listener.name.ext.", EXT}) {
            settings.put(prefix + claim, prefix + "claim");

            assertThat(provider("EXT").orElseThrow().claims().userClaims()).containsExactly(prefix + "claim");
        }
        assertThat(provider("INT")).isEmpty();
    }

    @Test
    void theIssuerCanStayUnverifiedOnRequestButNotWithPrefixes() {
        settings.remove(EXT + ISSUER);
        settings.put("sasl.oauthbearer.allow.unverified.issuer", "true");
        assertThat(provider("EXT").orElseThrow().issuers()).isEmpty();

        settings.put(PREFIXES, "id=staff");
        assertThatThrownBy(this::listeners).hasMessageContaining("needs " + ISSUER);
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            listener.name.ext.oauthbearer.sasl.oauthbearer.expected.issuer | id,https://other
            listener.name.int.sasl.oauthbearer.jwks.endpoint.url           | https://other/keys
            console.oidc.issuer                                            | https://other
            """)
    void eachOfSeveralIssuersNeedsAPrefix(String name, String value) {
        settings.putAll(Map.of(name, value, ISSUER, "https://other", AUDIENCE, "kafka", PREFIXES, "id="));
        settings.putAll(Map.of("console.oidc.client.id", "console", "console.oidc.client.secret", "hush"));
        assertThatThrownBy(this::listeners).hasMessageContaining(PREFIXES + " lacks https://other; allowed");

        settings.put(PREFIXES, "id=,https://other=partners");
        assertThat(provider("EXT").orElseThrow().claims().prefixes())
                .isEqualTo(Map.of("id", "", "https://other", "partners:"));

        settings.put(PREFIXES, "id=,https://other=a:b");
        assertThatThrownBy(this::listeners).hasMessageContaining("ISSUER= or ISSUER=PREFIX");
    }

    @Test
    void kafkasUsualSettingsAreAcceptedAndThoseWithoutEffectAreNamed() {
        settings.put("listener.name.ext.sasl.enabled.mechanisms", "OAUTHBEARER");
        settings.put(EXT + "sasl.server.callback.handler.class", KAFKA + "OAuthBearerValidatorCallbackHandler");
        settings.put(EXT + "sasl.login.callback.handler.class", KAFKA + "OAuthBearerLoginCallbackHandler");
        settings.put(
                EXT + "sasl.jaas.config",
                KAFKA + "OAuthBearerLoginModule required unsecuredLoginStringClaim_sub=\"unused\" clientSecret=\"hush\""
                        + " ssl.truststore.location=\"/ca.pem\" ssl.trusstore.type=\"hush\";");

        assertThat(provider("EXT").orElseThrow().tls())
                .isEqualTo(new ProviderTls(Map.of("ssl.truststore.location", "/ca.pem")));
        assertThat(listeners().warnings())
                .containsExactly(
                        "These settings have no effect on the listener EXT: oauthbearer.sasl.login.callback.handler.class",
                        "These options of OAuthBearerLoginModule have no effect on the listener EXT: ssl.trusstore.type");
    }

    @Test
    void aProviderThatNoListenerUsesIsNotIgnoredSilently() {
        settings.keySet().removeIf(name -> name.startsWith(EXT));
        settings.putAll(Map.of(URL, "https://id/keys", AUDIENCE, "kafka", "sasl.enabled.mechanisms", "SCRAM-SHA-512"));

        assertThat(listeners().warnings()).singleElement().asString().contains(URL, "lacks OAUTHBEARER");
    }

    @Test
    void theTruststoreMayBeInTheJaasFile(@TempDir Path folder) throws IOException {
        Path file = Files.writeString(
                folder.resolve("jaas.conf"),
                "ext.KafkaServer { " + KAFKA
                        + "OAuthBearerLoginModule required ssl.truststore.location=\"/ca.pem\"; };");
        System.setProperty(JaasFile.PROPERTY, file.toString());
        settings.put("sasl.oauthbearer.truststore.location", "/other.pem");

        assertThat(provider("EXT").orElseThrow().tls())
                .isEqualTo(new ProviderTls(Map.of("ssl.truststore.location", "/ca.pem")));
    }

    @Test
    void aListenerWhoseMechanismsLeaveOutOauthbearerHasNoProvider() {
        settings.put("sasl.enabled.mechanisms", "PLAIN");

        assertThat(provider("EXT")).isEmpty();
        assertThat(listeners().warnings()).singleElement().asString().contains("no effect on the listener EXT");
    }

    @Test
    void keysComeWithoutTlsOnlyFromAUrlThatKafkasPropertyLists() {
        settings.put(EXT + URL, "http://id/keys");
        System.setProperty(ALLOWED_URLS, "http://id/token");
        assertThatThrownBy(this::listeners).hasMessageContaining(ALLOWED_URLS);

        System.setProperty(ALLOWED_URLS, "http://id/token, http://id/keys");
        assertThat(listeners().warnings()).singleElement().asString().contains("are read without TLS");
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            sasl.server.callback.handler.class   | com.example.Handler            | loads no plugins
            sasl.oauthbearer.jwt.validator.class | com.example.Validator          | loads no plugins
            sasl.jaas.config                     | com.example.Module required;   | OAuthBearerLoginModule required
            sasl.oauthbearer.expected.audience   | ''                             | allow.unverified.audience=true
            sasl.oauthbearer.expected.issuer     | ''                             | needs sasl.oauthbearer.expected.issuer
            sasl.oauthbearer.issuer.prefixes     | id=                            | cannot be obeyed
            sasl.oauthbearer.expected.isuer      | id                             | cannot be obeyed
            sasl.oauthbearer.jwks.endpoint.url   | https://id/my keys             | Illegal character
            """)
    void whatCannotBeObeyedStopsTheBroker(String name, String value, String reason) {
        settings.put(EXT + name, value);

        assertThatThrownBy(this::listeners).isInstanceOf(ConfigException.class).hasMessageContaining(reason);
    }
}
