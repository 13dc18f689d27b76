package io.minikafka.s3;

import static io.minikafka.s3.S3StoreTest.assertFails;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.feature.bucket.store.ObjectStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.time.Duration;
import java.util.HexFormat;
import java.util.Map;
import java.util.Properties;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.condition.DisabledIfEnvironmentVariable;
import org.junit.jupiter.api.condition.DisabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProviderChain;
import software.amazon.awssdk.auth.credentials.ProfileCredentialsProvider;

/** The SDK's own code for profiles, with one server on loopback as STS, SSO and S3. */
@Timeout(60)
final class ProfilesTest {
    private static final String PROFILES = """
            [profile keys]
            aws_access_key_id = dummy-key
            aws_secret_access_key = dummy-secret
            [profile role]
            role_arn = arn:aws:iam::000000000000:role/backup
            source_profile = keys
            region = us-east-1
            [profile process]
            credential_process = exit 1
            [profile sso]
            sso_session = mini-kafka-test
            sso_account_id = 000000000000
            sso_role_name = backup
            [sso-session mini-kafka-test]
            sso_region = us-east-1
            sso_start_url = http://127.0.0.1/start
            """;

    /** One for all tests, because the SDK reads the home directory once. */
    @TempDir
    private static Path home;

    private final Properties before = (Properties) System.getProperties().clone();
    private volatile MockS3.Script issuer;
    private MockS3 server;

    @BeforeEach
    void start() throws IOException {
        server = MockS3.start(exchange -> {
            if (exchange.line().contains("/acme/")) {
                exchange.respond(200, "");
            } else {
                issuer.serve(exchange);
            }
        });
        System.getProperties()
                .putAll(Map.of(
                        "aws.configFile",
                        Files.writeString(home.resolve("config"), PROFILES).toString(),
                        "aws.sharedCredentialsFile",
                        home.resolve("none").toString(),
                        "aws.endpointUrl",
                        "http://" + server.address(),
                        "aws.disableEc2Metadata",
                        "true",
                        "aws.maxAttempts",
                        "1",
                        "aws.region",
                        "us-east-1",
                        // No request leaves this machine, even if the SDK ignores the endpoint.
                        "https.proxyHost",
                        "127.0.0.1",
                        "https.proxyPort",
                        server.address().split(":", -1)[1],
                        "user.home",
                        home.toString(),
                        "software.amazon.awssdk.http.service.impl",
                        TransportService.class.getName()));
    }

    @AfterEach
    void stop() throws IOException {
        System.setProperties(before);
        server.close();
    }

    @ParameterizedTest
    @CsvSource({"403, true, STS refuses.*trust policy", "503, false, STS cannot issue credentials now"})
    void aRoleThatStsDoesNotGiveIsNamedAsTheCause(int status, boolean isLasting, String message) {
        issuer = exchange ->
                exchange.respond(status, "<ErrorResponse><Error><Message>dummy</Message></Error></ErrorResponse>");

        assertFails(() -> get("role"), isLasting, message);
    }

    @Test
    void anStsThatDoesNotAnswerMayDoSoLater() {
        issuer = exchange -> exchange.socket().close();

        assertFails(() -> get("role"), false, "STS or SSO.*cannot be reached");
    }

    @Test
    void aFailingProcessIsNamedAsTheCause() {
        assertFails(() -> get("process"), false, "the credential_process of the profile has failed");
    }

    @Test
    @DisabledIfEnvironmentVariable(
            named = "HOME",
            matches = ".*",
            disabledReason = "it overrides user.home; Maven unsets it")
    @DisabledOnOs(value = OS.WINDOWS, disabledReason = "USERPROFILE overrides user.home")
    void anSsoProfileWorksAfterALogin() throws Exception {
        assertFails(() -> get("sso"), true, "SSO session.*aws sso login");
        logInUntil("2001-01-01T00:00:00Z");
        assertFails(() -> get("sso"), true, "SSO session.*aws sso login");

        logInUntil("2101-01-01T00:00:00Z");
        issuer = exchange -> exchange.respond(403, "{\"message\":\"dummy\"}");
        assertFails(() -> get("sso"), true, "SSO refuses.*sso_role_name");

        issuer = exchange -> exchange.respond(200, """
                {"roleCredentials":{"accessKeyId":"dummy-of-sso","secretAccessKey":"s","sessionToken":"t","expiration":4133980800000}}""");
        get("sso");
        assertThat(server.requests.get(server.requests.size() - 1).headers().get("Authorization"))
                .contains("dummy-of-sso");
    }

    private static void logInUntil(String time) throws Exception {
        byte[] name = MessageDigest.getInstance("SHA-1").digest("mini-kafka-test".getBytes(StandardCharsets.UTF_8));
        Files.writeString(
                Files.createDirectories(home.resolve(".aws/sso/cache"))
                        .resolve(HexFormat.of().formatHex(name) + ".json"),
                "{\"accessToken\":\"dummy\",\"expiresAt\":\"" + time + "\"}");
    }

    private void get(String profile) throws IOException {
        try (ObjectStore store = server.open(
                AwsCredentialsProviderChain.of(ProfileCredentialsProvider.create(profile)), Duration.ofSeconds(30))) {
            store.get("k");
        }
    }
}
