package io.minikafka.broker.feature.bucket;

import io.minikafka.broker.config.BucketConfig;
import io.minikafka.broker.feature.OnDemand;
import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.broker.feature.bucket.store.FolderStore;
import io.minikafka.broker.feature.bucket.store.Listing;
import io.minikafka.broker.feature.bucket.store.ObjectStore;
import io.minikafka.broker.feature.bucket.store.S3Opener;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.formats.SiblingJar;
import java.io.IOException;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BiConsumer;

/** The store that the settings name. It is opened at the first request, because the AWS SDK loads slowly, and counts the requests. */
public final class MeteredStore implements ObjectStore {
    private static final String S3 = "s3://";

    private final OnDemand<ObjectStore> store;
    private final Map<Counted, LongAdder> requests = new ConcurrentHashMap<>();
    private final LongAdder uploadedBytes = new LongAdder();
    private final LongAdder downloadedBytes = new LongAdder();

    /** A kind of request. {@code outcome} is {@code success} or {@code failure}. */
    public record Counted(String operation, String outcome) {}

    private interface Request<T> {
        T sendTo(ObjectStore store) throws IOException;
    }

    public MeteredStore(BucketConfig config) {
        this.store = new OnDemand<>(() -> open(config));
    }

    private static ObjectStore open(BucketConfig config) {
        if (config.directory().isPresent()) {
            return new FolderStore(config.directory().get());
        }
        String[] bucketAndPrefix = config.url().substring(S3.length()).split("/", 2);
        try {
            return SiblingJar.services(S3Opener.class, "mini-kafka-s3.jar", "a bucket.url with s3://")
                    .get(0)
                    .open(bucketAndPrefix[0], bucketAndPrefix.length == 1 ? "" : bucketAndPrefix[1] + "/", config);
        } catch (BrokerException e) {
            throw Failures.lasting(e.getMessage());
        }
    }

    @Override
    public boolean putIfAbsent(String key, byte[] content) throws IOException {
        boolean isNew = count("put", opened -> opened.putIfAbsent(key, content));
        uploadedBytes.add(content.length);
        return isNew;
    }

    @Override
    public Optional<byte[]> get(String key) throws IOException {
        Optional<byte[]> content = count("get", opened -> opened.get(key));
        content.ifPresent(bytes -> downloadedBytes.add(bytes.length));
        return content;
    }

    @Override
    public Listing list(String directory, String after) {
        Listing pages = store.get().list(directory, after);
        return () -> count("list", opened -> pages.next());
    }

    @Override
    public void delete(String key) throws IOException {
        count("delete", opened -> {
            opened.delete(key);
            return key;
        });
    }

    private <T> T count(String operation, Request<T> request) throws IOException {
        String outcome = "failure";
        try {
            T result = request.sendTo(store.get());
            outcome = "success";
            return result;
        } finally {
            requests.computeIfAbsent(new Counted(operation, outcome), kind -> new LongAdder())
                    .increment();
        }
    }

    public void forEachCount(BiConsumer<Counted, Long> action) {
        requests.forEach((kind, count) -> action.accept(kind, count.sum()));
    }

    public long uploadedBytes() {
        return uploadedBytes.sum();
    }

    public long downloadedBytes() {
        return downloadedBytes.sum();
    }

    /** Later requests fail. */
    @Override
    public void close() {
        store.close().ifPresent(ObjectStore::close);
    }
}
