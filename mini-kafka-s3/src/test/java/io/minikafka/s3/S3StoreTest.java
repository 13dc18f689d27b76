package io.minikafka.s3;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.minikafka.broker.feature.bucket.store.ObjectStore;
import io.minikafka.broker.feature.bucket.store.StoreFullException;
import io.minikafka.broker.feature.bucket.store.StoreRefusedException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicReference;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import software.amazon.awssdk.auth.credentials.AwsSessionCredentials;
import software.amazon.awssdk.core.exception.SdkClientException;

/** What is sent, and what each response means. */
@Timeout(60)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
final class S3StoreTest {
    private static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final byte[] SMALL = "abc".getBytes(UTF_8);

    private volatile MockS3.Script script;
    private MockS3 server;
    private ObjectStore store;

    @BeforeAll
    void start() throws IOException {
        server = MockS3.start(exchange -> script.serve(exchange));
        store = server.open(PATIENCE);
    }

    @BeforeEach
    void forgetRequests() {
        server.requests.clear();
    }

    @AfterAll
    void stop() throws IOException {
        store.close();
        server.close();
    }

    @Test
    void anUploadIsConditionalAndPlainAndHasItsMd5() throws IOException {
        script = exchange -> exchange.respond(200, "");

        assertThat(store.putIfAbsent("points/1", SMALL)).isTrue();

        assertThat(server.requests).hasSize(1);
        assertThat(server.requests.get(0).line()).isEqualTo("PUT /acme/kafka/points/1 HTTP/1.1");
        assertThat(server.requests.get(0).headers())
                .containsEntry("If-None-Match", "*")
                .containsEntry("Content-MD5", "kAFQmDzST7DWlj99KOF/cg==")
                .containsEntry("Content-Length", "3")
                .doesNotContainKeys(
                        "Content-Encoding", "Transfer-Encoding", "x-amz-trailer", "x-amz-sdk-checksum-algorithm");
    }

    @ParameterizedTest
    @ValueSource(ints = {3, 1 << 20})
    void anUploadToAnExistingKeyReturnsFalse(int bytes) throws IOException {
        answerWith(412, "PreconditionFailed");

        assertThat(store.putIfAbsent("k", new byte[bytes])).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"403, true, allow s3:PutObject", "404, true, check bucket.url", "409, false, HTTP 409"})
    void aLargeUploadThatIsRefusedBeforeItsBodyIsJudgedByTheStatus(int status, boolean isLasting, String message) {
        answerWith(status, "");

        assertFails(() -> store.putIfAbsent("k", new byte[1 << 20]), isLasting, message);
    }

    @ParameterizedTest
    @CsvSource({"507, XMinioStorageFull", "403, QuotaExceeded"})
    void aStoreWithoutRoomIsRecognized(int status, String code) {
        answerWith(status, code);

        assertThatThrownBy(() -> store.putIfAbsent("k", new byte[1])).isInstanceOf(StoreFullException.class);
    }

    @Test
    void aMissingKeyIsNoFailure() throws IOException {
        answerWith(404, "NoSuchKey");

        store.delete("k");

        assertThat(store.get("k")).isEmpty();
    }

    @ParameterizedTest
    @CsvSource(delimiter = '|', textBlock = """
            404 | NoSuchBucket                 | true  | the bucket acme does not exist at .*create it
            404 |                              | true  | HTTP 404.*bucket.endpoint
            403 | InvalidAccessKeyId           | true  | does not know the access key.*AWS_ACCESS_KEY_ID
            403 | SignatureDoesNotMatch        | true  | the secret key does not match.*AWS_SECRET_ACCESS_KEY
            400 | ExpiredToken                 | true  | has expired.*renew AWS_SESSION_TOKEN
            403 | AccessDenied                 | true  | denies access.*allow s3:[A-Za-z]+ on the bucket acme
            400 | AuthorizationHeaderMalformed | true  | not in the region us-east-1.*set bucket.region to
            501 | NotImplemented               | true  | does not implement.*conditional writes
            409 | ConditionalRequestConflict   | false | HTTP 409 ConditionalRequestConflict
            400 | RequestTimeout               | false | HTTP 400 RequestTimeout
            403 | RequestTimeTooSkewed         | false | the clock of this machine
            503 | SlowDown                     | false | HTTP 503 SlowDown
            502 |                              | false | HTTP 502
            """)
    void anErrorIsExplainedAndNotRetried(int status, String code, boolean isLasting, String message) {
        answerWith(status, code == null ? "" : code);

        eachRequest(store).forEach(request -> assertFails(request, isLasting, message));

        assertThat(server.requests).hasSize(4);
    }

    @Test
    void aRedirectNamesTheRightRegion() {
        script = exchange -> exchange.respond(301, "", "x-amz-bucket-region: eu-central-1\r\n");

        eachRequest(store).forEach(request -> assertFails(request, true, "set bucket.region=eu-central-1"));
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "<html><body>Welcome</body></html>",
                "<!DOCTYPE html><html><br></html>",
                "<ListBucketResult><IsTruncated>true</IsTruncated></ListBucketResult>",
                "<ListBucketResult><IsTruncated>false</IsTruncated><Contents><Key>k</Key></Contents></ListBucketResult>"
            })
    void aPageOfAnotherServerIsNotAnEmptyListing(String page) {
        script = exchange -> exchange.respond(200, page);

        assertThatThrownBy(() -> store.list("points/", "").next())
                .isInstanceOf(IOException.class)
                .hasMessageContaining("does not answer like an S3 store");
    }

    @Test
    void aDownloadThatEndsEarlyFails() {
        script = exchange -> {
            exchange.write("HTTP/1.1 200 OK\r\nContent-Length: 10\r\n\r\nabc");
            exchange.socket().close();
        };

        assertFails(() -> store.get("k"), false, "the connection to .* was lost");
    }

    @Test
    void aStoreThatDoesNotRunMayStartLater() throws IOException {
        MockS3 stopped = MockS3.start(exchange -> exchange.respond(200, ""));
        try (ObjectStore unreachable = stopped.open(PATIENCE)) {
            stopped.close();

            assertFails(() -> unreachable.get("k"), false, "cannot connect to http://127.0.0.1:.*bucket.endpoint");
        }
    }

    @Test
    void missingCredentialsAreLastingUnlessThereWereSome() throws IOException {
        answerWith(404, "NoSuchKey");
        AtomicReference<AwsSessionCredentials> current = new AtomicReference<>();
        try (ObjectStore changing = server.open(
                () -> {
                    if (current.get() == null) {
                        throw SdkClientException.create("cannot parse dummy-secret-key");
                    }
                    return current.get();
                },
                PATIENCE)) {
            eachRequest(changing)
                    .forEach(request -> assertFails(request, true, "no credentials were found.*set AWS_ACCESS_KEY_ID"));

            current.set(MockS3.CREDENTIALS);
            assertThat(changing.get("k")).isEmpty();

            current.set(null);
            assertFails(() -> changing.get("k"), false, "cannot be renewed");
        }
    }

    @Test
    void aCredentialThatIsNotAValidHeaderIsNotShown() {
        answerWith(404, "NoSuchKey");
        try (ObjectStore wrong = server.open(
                () -> AwsSessionCredentials.create("dummy-key", "dummy-secret", "dummy\ntoken"), PATIENCE)) {
            assertFails(() -> wrong.get("k"), false, "cannot be made.*AWS_ACCESS_KEY_ID");
        }
    }

    /** The response repeats the credentials, as Amazon's do. */
    private void answerWith(int status, String code) {
        script = exchange -> exchange.respond(
                status,
                code.isEmpty()
                        ? ""
                        : "<Error><Code>" + code + "</Code><Message>"
                                + exchange.headers().values() + "</Message></Error>");
    }

    private static List<ThrowingCallable> eachRequest(ObjectStore target) {
        return List.of(
                () -> target.putIfAbsent("k", SMALL),
                () -> target.get("k"),
                () -> target.list("points/", "").next(),
                () -> target.delete("k"));
    }

    static void assertFails(ThrowingCallable request, boolean isLasting, String pattern) {
        Throwable failure = catchThrowable(request);

        assertThat(failure)
                .isExactlyInstanceOf(isLasting ? StoreRefusedException.class : IOException.class)
                .hasNoCause()
                .hasNoSuppressedExceptions()
                .message()
                .containsPattern(pattern)
                .doesNotContain("dummy");
    }
}
