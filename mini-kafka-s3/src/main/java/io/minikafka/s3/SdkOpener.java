package io.minikafka.s3;

import io.minikafka.broker.config.BucketConfig;
import io.minikafka.broker.feature.bucket.store.ObjectStore;
import io.minikafka.broker.feature.bucket.store.S3Opener;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.http.HttpsProxy;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import software.amazon.awssdk.auth.credentials.DefaultCredentialsProvider;
import software.amazon.awssdk.core.exception.SdkClientException;
import software.amazon.awssdk.regions.Region;
import software.amazon.awssdk.regions.providers.DefaultAwsRegionProviderChain;

/** Opens a store with the SDK's default chains of credentials and regions. */
public final class SdkOpener implements S3Opener {
    static final Duration PATIENCE = Duration.ofSeconds(30);
    private static final Pattern LINE = Pattern.compile("on line \\d+");

    @Override
    public ObjectStore open(String bucket, String prefix, BucketConfig config) {
        ContextLoader loader = ContextLoader.enter();
        try (loader) {
            return S3Store.open(
                    new Location(
                            bucket,
                            prefix,
                            config.endpoint(),
                            config.region().map(Region::of).orElseGet(SdkOpener::defaultRegion),
                            config.encryption()),
                    DefaultCredentialsProvider.builder().build(),
                    HttpsProxy.ofProcess(),
                    PATIENCE);
        } catch (RuntimeException e) {
            // The SDK's message may quote a file that contains credentials.
            Matcher line = LINE.matcher(String.valueOf(e.getMessage()));
            throw new BrokerException(
                    ErrorCode.POLICY_VIOLATION,
                    "the configuration of the AWS SDK is not valid ("
                            + (line.find()
                                    ? "a profile file has an error " + line.group()
                                    : e.getClass().getSimpleName())
                            + "); check the variables that begin with AWS_, ~/.aws/config and ~/.aws/credentials");
        }
    }

    private static Region defaultRegion() {
        try {
            return DefaultAwsRegionProviderChain.builder().build().getRegion();
        } catch (SdkClientException e) {
            return Region.US_EAST_1;
        }
    }
}
