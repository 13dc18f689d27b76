package io.minikafka.it.bucket;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.Headers;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.minikafka.doubles.BrokerProcess;
import io.minikafka.doubles.RawClient;
import io.minikafka.doubles.SeaweedFs;
import io.minikafka.it.BrokerTestBase;
import io.minikafka.testing.Prerequisite;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** The packaged jars with a real S3 store. Each broker logs at the level DEBUG, and has only the environment that the test gives it. */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
@Tag("foreign")
@Tag("black-box")
final class S3BucketTest {
    private static final Path JAR = Path.of("../mini-kafka-broker/target/mini-kafka-broker.jar");
    private static final String ACCESS_KEY = "AWS_ACCESS_KEY_ID=" + SeaweedFs.ACCESS_KEY;
    private static final List<String> LOGIN = List.of(ACCESS_KEY, "AWS_SECRET_ACCESS_KEY=" + SeaweedFs.SECRET_KEY);

    private static final String ROLE = """
            <AssumeRoleWithWebIdentityResponse><AssumeRoleWithWebIdentityResult><Credentials>
            <AccessKeyId>dummy-role-key</AccessKeyId><SecretAccessKey>dummy-role-secret</SecretAccessKey>
            <SessionToken>dummy-role-token</SessionToken><Expiration>2200-01-01T00:00:00Z</Expiration>
            </Credentials></AssumeRoleWithWebIdentityResult></AssumeRoleWithWebIdentityResponse>
            """;

    private static SeaweedFs store;

    @TempDir
    private Path folder;

    private String endpoint = store.endpoint().toString();

    @BeforeAll
    static void startStore(@TempDir Path storeFolder) throws IOException {
        Prerequisite.require(Files.exists(JAR), "mini-kafka-broker.jar is not built yet");
        store = SeaweedFs.start(storeFolder);
    }

    @AfterAll
    static void stopStore() {
        if (store != null) {
            store.close();
        }
    }

    @Test
    void aBrokerThatHasLostItsDirectoryIsRestoredAndReadsOldRecordsFromTheStore() throws IOException {
        String url = "s3://" + SeaweedFs.BUCKET + "/brokers/first";
        List<String> values = List.of("first", "x".repeat(300_000), "last");
        try (BrokerProcess broker = launch(LOGIN, url)) {
            broker.awaitReady();
            try (RawClient client = broker.connect()) {
                client.call(
                        "createTopics",
                        "{topics:[{name:'orders',partitions:1,configs:{'remote.storage.enable':'true','segment.ms':'1'}}]}");
                for (String value : values) {
                    BrokerTestBase.produceJson(client, "orders", 0, value);
                    client.call("saveBucket", "{}"); // this takes long enough for the next record to begin a segment
                }
                assertThat(client.call("saveBucket", "{}")
                                .result()
                                .get("savedUpToMs")
                                .asLong())
                        .isPositive();
            }
            broker.kill();
            assertShowsNoCredential(broker);
        }
        Files.move(folder.resolve("data"), folder.resolve("lost"));

        try (BrokerProcess restore = launch(LOGIN, url, "restore", "--take-over")) {
            assertThat(restore.awaitEnd()).as(restore::err).isZero();
            assertShowsNoCredential(restore);
            assertThat(folder.resolve("data/orders-0/00000000000000000000.log")).doesNotExist();
        }

        try (BrokerProcess broker = launch(LOGIN, url)) {
            broker.awaitReady();
            try (RawClient client = broker.connect()) {
                assertThat(BrokerTestBase.latestOffset(client, "orders", 0)).isEqualTo(values.size());
                for (int offset = 0; offset < values.size(); offset++) {
                    assertThat(BrokerTestBase.values(BrokerTestBase.fetchJson(client, "orders", 0, offset)))
                            .startsWith(values.get(offset));
                }
            }
        }
    }

    @Test
    void aWrongSecretIsReportedAtTheStart() throws IOException {
        assertRefused(
                List.of(ACCESS_KEY, "AWS_SECRET_ACCESS_KEY=dummy-wrong-secret"),
                "s3://" + SeaweedFs.BUCKET,
                "the secret key does not match the access key");
    }

    /** The SDK would log the token with each signature. */
    @Test
    void aWrongSessionTokenIsReportedAtTheStart() throws IOException {
        List<String> login = new ArrayList<>(LOGIN);
        login.add("AWS_SESSION_TOKEN=dummy-session-token");

        assertRefused(login, "s3://" + SeaweedFs.BUCKET, "s3://" + SeaweedFs.BUCKET + " cannot be used");
    }

    @Test
    void aMissingBucketIsReportedAtTheStart() throws IOException {
        assertRefused(LOGIN, "s3://missing/kafka", "the bucket missing does not exist");
    }

    @Test
    void anErrorInAProfileIsReportedWithItsLine() throws IOException {
        Files.writeString(
                Files.createDirectory(folder.resolve(".aws")).resolve("credentials"), "[default]\ndummy-secret\n");

        assertRefused(LOGIN, "s3://" + SeaweedFs.BUCKET, "a profile file has an error on line 2");
    }

    /** SeaweedFS knows no session token of another issuer, so one mock plays both STS and a store without the bucket. */
    @Test
    void aWebIdentityIsExchangedForTheCredentialsOfItsRole() throws IOException {
        List<String> toSts = new CopyOnWriteArrayList<>();
        List<Headers> toStore = new CopyOnWriteArrayList<>();
        HttpServer mock = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        mock.createContext("/", exchange -> {
            toSts.add(new String(exchange.getRequestBody().readAllBytes(), UTF_8));
            respond(exchange, 200, ROLE);
        });
        mock.createContext("/missing", exchange -> {
            toStore.add(exchange.getRequestHeaders());
            respond(exchange, 404, "<Error><Code>NoSuchBucket</Code></Error>");
        });
        endpoint = "http://127.0.0.1:" + mock.getAddress().getPort();
        List<String> login = List.of(
                "AWS_ENDPOINT_URL_STS=" + endpoint,
                "AWS_ROLE_ARN=arn:aws:iam::000000000000:role/backup",
                "AWS_WEB_IDENTITY_TOKEN_FILE=" + Files.writeString(folder.resolve("token"), "dummy-identity"));

        mock.start();
        try {
            assertRefused(login, "s3://missing", "the bucket missing does not exist");
        } finally {
            mock.stop(0);
        }

        assertThat(toSts)
                .singleElement()
                .asString()
                .contains("Action=AssumeRoleWithWebIdentity", "role%2Fbackup", "WebIdentityToken=dummy-identity");
        assertThat(toStore).isNotEmpty().allSatisfy(headers -> {
            assertThat(headers.getFirst("Authorization")).contains("Credential=dummy-role-key/");
            assertThat(headers.getFirst("X-Amz-Security-Token")).isEqualTo("dummy-role-token");
        });
    }

    private static void respond(HttpExchange exchange, int status, String body) throws IOException {
        try (exchange) {
            exchange.sendResponseHeaders(status, body.length());
            exchange.getResponseBody().write(body.getBytes(UTF_8));
        }
    }

    private void assertRefused(List<String> login, String url, String cause) throws IOException {
        try (BrokerProcess broker = launch(login, url)) {
            assertThat(broker.awaitEnd()).as(broker::err).isEqualTo(1);
            assertThat(broker.err()).contains(cause);
            assertShowsNoCredential(broker);
        }
    }

    private static void assertShowsNoCredential(BrokerProcess process) {
        assertThat(process.out() + process.err()).doesNotContain("dummy-", "SLF4J(");
    }

    private BrokerProcess launch(List<String> login, String url, String... command) throws IOException {
        List<String> environment = new ArrayList<>(List.of(
                "env",
                "-i",
                "HOME=" + folder,
                "MINI_KAFKA_LOG_LEVEL=DEBUG",
                "AWS_EC2_METADATA_DISABLED=true",
                "AWS_REGION=" + SeaweedFs.REGION));
        environment.addAll(login);
        List<String> words = new ArrayList<>(List.of(command));
        words.addAll(List.of(
                "--broker-id",
                "1",
                "--port",
                "0",
                "--data-dir",
                folder.resolve("data").toString()));
        words.addAll(List.of("--set", "bucket.url=" + url, "--set", "bucket.endpoint=" + endpoint));
        return BrokerProcess.launch(environment, List.of("-jar", JAR.toString()), folder, words);
    }
}
