package io.minikafka.s3;

import io.minikafka.broker.config.BucketConfig;
import io.minikafka.broker.feature.bucket.store.Listing;
import io.minikafka.broker.feature.bucket.store.ObjectStore;
import io.minikafka.broker.feature.queue.core.Page;
import io.minikafka.common.http.HttpsProxy;
import java.io.ByteArrayInputStream;
import java.io.EOFException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.awscore.retry.AwsRetryStrategy;
import software.amazon.awssdk.core.ResponseInputStream;
import software.amazon.awssdk.core.checksums.RequestChecksumCalculation;
import software.amazon.awssdk.core.checksums.ResponseChecksumValidation;
import software.amazon.awssdk.core.sync.RequestBody;
import software.amazon.awssdk.services.s3.S3Client;
import software.amazon.awssdk.services.s3.S3ClientBuilder;
import software.amazon.awssdk.services.s3.model.GetObjectResponse;
import software.amazon.awssdk.services.s3.model.ListObjectsV2Response;
import software.amazon.awssdk.services.s3.model.S3Exception;
import software.amazon.awssdk.utils.Md5Utils;

/** The objects below one prefix of an S3 bucket. It sends each request once, because its caller repeats them. Threads: any. */
record S3Store(Location location, S3Client client, Transport transport, Credentials credentials, Diagnosis diagnosis)
        implements ObjectStore {
    private static final int PRECONDITION_FAILED = 412;

    /**
     * A larger upload waits for "100 Continue". Otherwise a store that refuses it closes the connection during the upload, and its
     * response is lost.
     */
    private static final long EXPECT_CONTINUE_BYTES = 128 << 10;

    private interface Request<T> {
        T send() throws IOException;
    }

    /**
     * Creates a client without sending a request.
     *
     * @param patience how long a request may make no progress
     */
    static S3Store open(Location location, AwsCredentialsProvider provider, HttpsProxy proxy, Duration patience) {
        Transport transport = new Transport(patience, proxy);
        Credentials credentials = new Credentials(provider);
        S3ClientBuilder builder = S3Client.builder()
                .httpClient(transport)
                .region(location.region())
                .credentialsProvider(credentials)
                .overrideConfiguration(settings -> settings.retryStrategy(AwsRetryStrategy.doNotRetry()))
                // Many stores do not understand the SDK's default checksums and its chunked encoding.
                .requestChecksumCalculation(RequestChecksumCalculation.WHEN_REQUIRED)
                .responseChecksumValidation(ResponseChecksumValidation.WHEN_REQUIRED)
                .serviceConfiguration(settings ->
                        settings.chunkedEncodingEnabled(false).expectContinueThresholdInBytes(EXPECT_CONTINUE_BYTES));
        location.endpoint()
                .ifPresent(endpoint -> builder.endpointOverride(endpoint).forcePathStyle(true));
        return new S3Store(location, builder.build(), transport, credentials, new Diagnosis(location, proxy, patience));
    }

    @Override
    public boolean putIfAbsent(String key, byte[] content) throws IOException {
        // RequestBody.fromBytes would copy the content.
        RequestBody body = RequestBody.fromContentProvider(
                () -> new ByteArrayInputStream(content), content.length, "application/octet-stream");
        return send("s3:PutObject", () -> {
            try {
                client.putObject(
                        put -> put.bucket(location.bucket())
                                .key(location.prefix() + key)
                                .ifNoneMatch("*")
                                .serverSideEncryption(location.encryption()
                                        .map(BucketConfig.Encryption::algorithm)
                                        .orElse(null))
                                .ssekmsKeyId(location.encryption()
                                        .flatMap(BucketConfig.Encryption::kmsKeyId)
                                        .orElse(null))
                                .contentMD5(Md5Utils.md5AsBase64(content)),
                        body);
                return true;
            } catch (S3Exception e) {
                if (e.statusCode() == PRECONDITION_FAILED) {
                    return false;
                }
                throw e;
            }
        });
    }

    @Override
    public Optional<byte[]> get(String key) throws IOException {
        return send("s3:GetObject", () -> {
            try (ResponseInputStream<GetObjectResponse> body =
                    client.getObject(get -> get.bucket(location.bucket()).key(location.prefix() + key))) {
                return Optional.of(read(body));
            } catch (S3Exception e) {
                if (isMissingKey(e)) {
                    return Optional.empty();
                }
                throw e;
            }
        });
    }

    private static byte[] read(ResponseInputStream<GetObjectResponse> body) throws IOException {
        Long length = body.response().contentLength();
        if (length == null) {
            return body.readAllBytes();
        }
        byte[] content = new byte[Math.toIntExact(length)];
        if (body.readNBytes(content, 0, content.length) < content.length) {
            throw new EOFException("the response has ended early");
        }
        return content;
    }

    @Override
    public Listing list(String directory, String after) {
        return new Listing() {
            private String token; // null before the first page

            @Override
            public Page next() throws IOException {
                String startAfter = token == null && !after.isEmpty() ? location.prefix() + after : null;
                ListObjectsV2Response page = page(location.prefix() + directory, startAfter, token);
                token = page.nextContinuationToken();
                return new Page(entriesOf(page, after), !page.isTruncated());
            }
        };
    }

    private List<Listing.Entry> entriesOf(ListObjectsV2Response page, String after) {
        return page.contents().stream()
                .filter(object -> !object.key().endsWith("/")) // consoles create such objects to show directories
                .map(object -> new Listing.Entry(
                        object.key().substring(location.prefix().length()), object.size()))
                .filter(entry -> entry.key().compareTo(after) > 0) // a store may ignore start-after
                .toList();
    }

    /** The SDK reads any XML document as a listing. That of another kind of server must not pass for an empty bucket. */
    private ListObjectsV2Response page(String prefix, String startAfter, String token) throws IOException {
        ListObjectsV2Response page = send(
                "s3:ListBucket",
                () -> client.listObjectsV2(list -> list.bucket(location.bucket())
                        .prefix(prefix)
                        .startAfter(startAfter)
                        .maxKeys(Listing.PAGE_SIZE)
                        .continuationToken(token)));
        String next = page.nextContinuationToken();
        if (page.isTruncated() == null
                || (page.isTruncated() && (next == null || next.isEmpty() || next.equals(token)))
                || !page.contents().stream()
                        .allMatch(object -> object.size() != null
                                && object.key() != null
                                && object.key().startsWith(prefix))) {
            throw diagnosis.notS3("its listing is not valid");
        }
        return page;
    }

    @Override
    public void delete(String key) throws IOException {
        send("s3:DeleteObject", () -> {
            try {
                client.deleteObject(delete -> delete.bucket(location.bucket()).key(location.prefix() + key));
            } catch (S3Exception e) {
                if (!isMissingKey(e)) {
                    throw e;
                }
            }
            return key;
        });
    }

    /** The status alone does not tell, because a missing bucket and a wrong endpoint also give 404. */
    private static boolean isMissingKey(S3Exception e) {
        return Diagnosis.code(e).equals("NoSuchKey");
    }

    /** @param permission what the request needs, in the terms of Amazon's policies */
    private <T> T send(String permission, Request<T> request) throws IOException {
        ContextLoader loader = ContextLoader.enter();
        try (loader) {
            return request.send();
        } catch (S3Exception e) {
            throw diagnosis.ofResponse(e, permission);
        } catch (IOException | RuntimeException e) {
            throw diagnosis.ofFailure(e);
        }
    }

    @Override
    public void close() {
        client.close();
        transport.close();
        credentials.close();
    }
}
