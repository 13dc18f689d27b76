package io.minikafka.s3;

import io.minikafka.broker.feature.bucket.store.StoreRefusedException;
import java.io.IOException;
import java.util.List;
import java.util.stream.Collectors;
import software.amazon.awssdk.auth.credentials.AwsCredentials;
import software.amazon.awssdk.auth.credentials.AwsCredentialsProvider;
import software.amazon.awssdk.utils.SdkAutoCloseable;

/**
 * Tells a failure to get credentials apart from a failure of the store. It drops the provider's message, which may quote a file or the
 * output of a program.
 *
 * <p>Threads: any.
 */
final class Credentials implements AwsCredentialsProvider, AutoCloseable {
    /** Each of these shows which source the operator has meant. */
    private static final List<String> VARIABLES = List.of(
            "AWS_ACCESS_KEY_ID",
            "AWS_SECRET_ACCESS_KEY",
            "AWS_WEB_IDENTITY_TOKEN_FILE",
            "AWS_ROLE_ARN",
            "AWS_PROFILE",
            "AWS_SHARED_CREDENTIALS_FILE",
            "AWS_CONTAINER_CREDENTIALS_RELATIVE_URI",
            "AWS_CONTAINER_CREDENTIALS_FULL_URI");

    private final AwsCredentialsProvider source;
    private volatile boolean wereFound; // set by any thread, and never cleared

    /** Carries the failure through the SDK. */
    static final class MissingException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        private final IOException failure;

        MissingException(IOException failure) {
            this.failure = failure;
        }

        IOException failure() {
            return failure;
        }
    }

    Credentials(AwsCredentialsProvider source) {
        this.source = source;
    }

    @Override
    public AwsCredentials resolveCredentials() {
        try {
            AwsCredentials found = source.resolveCredentials();
            wereFound = true;
            return found;
        } catch (RuntimeException e) {
            throw new MissingException(CredentialFailure.of(e).orElseGet(() -> wereFound ? notRenewed() : notFound()));
        }
    }

    private static IOException notRenewed() {
        return new IOException("the credentials cannot be renewed; check the profile or the service that issues them");
    }

    private static IOException notFound() {
        String set =
                VARIABLES.stream().filter(name -> System.getenv(name) != null).collect(Collectors.joining(", "));
        return new StoreRefusedException("no credentials were found"
                + (set.isEmpty() ? "" : ", although the environment has " + set)
                + "; set AWS_ACCESS_KEY_ID and AWS_SECRET_ACCESS_KEY, or give the broker a profile or a role");
    }

    @Override
    public void close() {
        if (source instanceof SdkAutoCloseable closeable) {
            closeable.close();
        }
    }
}
