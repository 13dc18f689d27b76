package io.minikafka.s3;

import io.minikafka.broker.feature.bucket.store.StoreFullException;
import io.minikafka.broker.feature.bucket.store.StoreRefusedException;
import io.minikafka.common.http.HttpsProxy;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.ConnectException;
import java.net.MalformedURLException;
import java.net.NoRouteToHostException;
import java.net.SocketException;
import java.net.SocketTimeoutException;
import java.net.UnknownHostException;
import java.security.cert.CertificateException;
import java.time.Duration;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.net.ssl.SSLException;
import javax.xml.stream.XMLStreamException;
import software.amazon.awssdk.awscore.exception.AwsErrorDetails;
import software.amazon.awssdk.core.exception.AbortedException;
import software.amazon.awssdk.services.s3.model.S3Exception;

/**
 * Turns a failure of the SDK into a message with the cause and the remedy. Stores repeat access keys and tokens in their responses, so
 * it takes only the status, the error code, the region and known words from a response, and
 * never keeps the SDK's exception as a cause.
 */
record Diagnosis(Location location, HttpsProxy proxy, Duration patience) {
    private static final int MAX_CAUSES = 20;
    private static final Pattern KMS_ACTION = Pattern.compile("kms:(GenerateDataKey|Decrypt)");
    private static final Pattern PROXY_STATUS =
            Pattern.compile("Unable to tunnel through proxy.*HTTP/1\\.\\d (\\d{3})");
    private static final String CREDENTIALS =
            "check AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or the broker's profile or role";

    /** Returns S3's error code, or an empty string if the response has none. */
    static String code(S3Exception e) {
        return Optional.ofNullable(e.awsErrorDetails())
                .map(AwsErrorDetails::errorCode)
                .filter(code -> code.matches("[A-Z][A-Za-z.]{1,63}"))
                .orElse("");
    }

    IOException ofResponse(S3Exception e, String permission) {
        String code = code(e);
        String answer = ("HTTP " + e.statusCode() + " " + code).strip();
        if (e.statusCode() == 507 || code.endsWith("QuotaExceeded")) {
            return new StoreFullException(answer);
        }
        return switch (code) {
            case "NoSuchBucket", "InvalidBucketName" ->
                refused(
                        "the bucket " + location.bucket() + " does not exist at " + location.server(),
                        answer,
                        "create it, or correct bucket.url");
            case "InvalidAccessKeyId" ->
                refused(location.server() + " does not know the access key", answer, CREDENTIALS);
            case "SignatureDoesNotMatch" ->
                refused("the secret key does not match the access key", answer, CREDENTIALS);
            case "ExpiredToken", "InvalidToken", "TokenRefreshRequired" ->
                refused(
                        "the session token has expired or is not valid",
                        answer,
                        "renew AWS_SESSION_TOKEN, or give the broker a role");
            case "PermanentRedirect",
                    "AuthorizationHeaderMalformed",
                    "IllegalLocationConstraintException",
                    "InvalidRegion" -> wrongRegion(e, answer);
            // The SDK corrects its time by this response, so the next attempt can succeed.
            case "RequestTimeTooSkewed" ->
                new IOException("the clock of this machine differs from that of " + location.server() + " (" + answer
                        + "); synchronize it");
            case "KMS.ThrottlingException",
                    "ThrottlingException",
                    "ConditionalRequestConflict",
                    "OperationAborted",
                    "RequestTimeout",
                    "IncompleteBody",
                    "BadDigest" -> unavailable(answer);
            default -> ofStatus(e, answer, permission);
        };
    }

    /** For other codes, and for responses without a body, which include each refusal of a large upload. */
    private IOException ofStatus(S3Exception e, String answer, String permission) {
        int status = e.statusCode();
        if (status == 501) {
            return refused(
                    location.server() + " does not implement the request for " + permission,
                    answer,
                    "use a store that supports conditional writes and ListObjectsV2");
        }
        if (status >= 500 || status == 307 || status == 408 || status == 409 || status == 429) {
            return unavailable(answer);
        }
        if (otherRegion(e).isPresent()) {
            return wrongRegion(e, answer);
        }
        Matcher kms = KMS_ACTION.matcher(messages(e));
        if (kms.find()) {
            return refused(
                    "KMS denies " + kms.group(),
                    answer,
                    "allow kms:GenerateDataKey and kms:Decrypt on the bucket's key, also in the key's policy");
        }
        if (code(e).startsWith("KMS.")) {
            return refused(
                    "the KMS key cannot be used",
                    answer,
                    "check that bucket.kms.key.id, or else the bucket's default key, is an enabled key in the bucket's region");
        }
        if (status == 401 || status == 403) {
            return denied(e, answer, permission);
        }
        return refused(
                location.server() + " has refused the request for " + permission,
                answer,
                "check bucket.url, bucket.region, " + (location.encryption().isPresent() ? "bucket.encryption, " : "")
                        + "and that bucket.endpoint is the address of an S3 API");
    }

    private IOException denied(S3Exception e, String answer, String permission) {
        boolean isUpload = permission.equals("s3:PutObject");
        String header = isUpload
                ? ". If a policy demands an encryption header, set bucket.encryption and bucket.kms.key.id to its values"
                : "";
        if (messages(e).contains("explicit deny")) {
            return refused("a policy denies " + permission + " explicitly", answer, "check its conditions" + header);
        }
        return refused(
                location.server() + " denies access",
                answer,
                "allow " + permission + " on the bucket " + location.bucket() + ", and " + CREDENTIALS + header
                        + (isUpload ? ". A bucket with a KMS key also needs kms:GenerateDataKey" : ""));
    }

    private IOException wrongRegion(S3Exception e, String answer) {
        Optional<String> region = otherRegion(e);
        return refused(
                "the bucket " + location.bucket() + " is not in the region "
                        + location.region().id(),
                answer,
                region.map(name -> "set bucket.region=" + name).orElse("set bucket.region to its region"));
    }

    private Optional<String> otherRegion(S3Exception e) {
        return Optional.ofNullable(e.awsErrorDetails())
                .map(AwsErrorDetails::sdkHttpResponse)
                .flatMap(response -> response.firstMatchingHeader("x-amz-bucket-region"))
                .filter(name -> name.matches("[a-z0-9-]{1,32}")
                        && !name.equals(location.region().id()));
    }

    /** For a request that has got no error response. */
    IOException ofFailure(Exception e) {
        Optional<Credentials.MissingException> missing = cause(e, Credentials.MissingException.class);
        if (missing.isPresent()) {
            return missing.get().failure();
        }
        return ofProxy(e).orElseGet(() -> ofConnection(e));
    }

    private Optional<IOException> ofProxy(Exception e) {
        Matcher status = PROXY_STATUS.matcher(messages(e));
        if (!status.find()) {
            return cause(e, MalformedURLException.class)
                    .map(invalid -> new StoreRefusedException(invalid.getMessage()));
        }
        String answer = "HTTP " + status.group(1);
        return Optional.of(
                status.group(1).equals("407")
                        ? refused(
                                "the proxy demands a login",
                                answer,
                                "set HTTPS_PROXY=http://USER:PASSWORD@HOST:PORT, and let Java send it with -Djdk.http.auth.tunneling.disabledSchemes=")
                        : new IOException("the proxy does not connect to " + location.server() + " (" + answer
                                + "); check its rules, HTTPS_PROXY and NO_PROXY"));
    }

    private IOException ofConnection(Exception e) {
        boolean hasProxy = proxy.appliesTo(location.address());
        String server = location.server() + (hasProxy ? " or its proxy" : "");
        String check = "check " + (hasProxy ? "HTTPS_PROXY, NO_PROXY, " : "")
                + (location.endpoint().isPresent() ? "bucket.endpoint" : "bucket.region");
        if (has(e, AbortedException.class)) {
            return new InterruptedIOException("the request was interrupted");
        }
        if (has(e, SocketTimeoutException.class)) {
            return new IOException("the request to " + server + " has made no progress for " + patience.toSeconds()
                    + " s; check the store and the network");
        }
        if (has(e, UnknownHostException.class)) {
            return new IOException("the host name of " + server + " is unknown; " + check + " and DNS");
        }
        if (has(e, ConnectException.class) || has(e, NoRouteToHostException.class)) {
            return new IOException("cannot connect to " + server + "; " + check + ", and that the store runs");
        }
        if (has(e, CertificateException.class)) {
            return new StoreRefusedException("the certificate of " + server + " is not trusted, has expired or has"
                    + " another name; " + check + ", or name a trust store with -Djavax.net.ssl.trustStore");
        }
        if (has(e, SSLException.class) && !has(e, SocketException.class)) {
            return new IOException(
                    "TLS with " + server + " has failed; " + check + ", and whether the store uses https");
        }
        if (has(e, XMLStreamException.class) && !has(e, IOException.class)) {
            return new IOException(notS3("its response is not complete XML").getMessage());
        }
        // Only the type is shown, because Java quotes a header that is not valid, such as a token with a line break.
        String type = causes(e).reduce(e, (outer, inner) -> inner).getClass().getSimpleName();
        return has(e, IOException.class)
                ? new IOException(
                        "the connection to " + server + " was lost (" + type + "); " + check + " and the network")
                : new IOException("the request to " + server + " cannot be made (" + type + "); " + check + ", and "
                        + CREDENTIALS);
    }

    StoreRefusedException notS3(String reason) {
        return new StoreRefusedException(location.server() + " does not answer like an S3 store: " + reason
                + "; check that bucket.endpoint is the address of the S3 API, and not that of a console");
    }

    private IOException unavailable(String answer) {
        return new IOException(location.server() + " cannot serve the request now (" + answer + ")");
    }

    private static IOException refused(String cause, String answer, String remedy) {
        return new StoreRefusedException(cause + " (" + answer + "); " + remedy);
    }

    /** Returns the messages of all causes. They may contain credentials, so they are only for searching. */
    static String messages(Throwable e) {
        return causes(e).map(Throwable::getMessage).collect(Collectors.joining("\n"));
    }

    private static boolean has(Throwable e, Class<? extends Throwable> type) {
        return cause(e, type).isPresent();
    }

    private static <T extends Throwable> Optional<T> cause(Throwable e, Class<T> type) {
        return causes(e).filter(type::isInstance).map(type::cast).findFirst();
    }

    private static Stream<Throwable> causes(Throwable e) {
        return Stream.iterate(e, next -> next != null, Throwable::getCause).limit(MAX_CAUSES);
    }
}
