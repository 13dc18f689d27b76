package io.minikafka.s3;

import io.minikafka.common.http.HttpsProxy;
import software.amazon.awssdk.http.SdkHttpClient;
import software.amazon.awssdk.http.SdkHttpService;
import software.amazon.awssdk.utils.AttributeMap;

/** Gives the clients that the SDK builds for STS and SSO the same {@link Transport} as that for S3, and so the same proxy. */
public final class TransportService implements SdkHttpService {
    @Override
    public SdkHttpClient.Builder<?> createHttpClientBuilder() {
        return new Builder();
    }

    private static final class Builder implements SdkHttpClient.Builder<Builder> {
        @Override
        public SdkHttpClient buildWithDefaults(AttributeMap defaults) {
            return new Transport(SdkOpener.PATIENCE, HttpsProxy.ofProcess());
        }
    }
}
