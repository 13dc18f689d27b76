package io.minikafka.broker.feature.bucket.core;

import io.minikafka.broker.feature.bucket.store.Listing;
import io.minikafka.broker.feature.bucket.store.ObjectStore;
import io.minikafka.broker.feature.bucket.store.StoreRefusedException;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;

/** Reads and writes the objects of one bucket, and checks what it reads. Each call blocks. Threads: any. */
public final class Bucket {
    private static final byte[] FORMAT = ("{\"format\":" + PointJson.FORMAT + "}\n").getBytes(StandardCharsets.UTF_8);

    private final String url;
    private final ObjectStore store;
    private final Patience patience;

    private interface Request<T> {
        T send() throws IOException;
    }

    public Bucket(String url, ObjectStore store) {
        this(url, store, Patience.BRIEF);
    }

    private Bucket(String url, ObjectStore store, Patience patience) {
        this.url = url;
        this.store = store;
        this.patience = patience;
    }

    /** Returns the same bucket, with another rule for failed requests. */
    public Bucket with(Patience other) {
        return new Bucket(url, store, other);
    }

    public String url() {
        return url;
    }

    /** Refuses a bucket of a later release. */
    public void requireKnownFormat() {
        find(ObjectKeys.FORMAT).ifPresent(json -> {
            int format;
            try {
                format = Json.readObject(ObjectKeys.FORMAT, new ByteArrayInputStream(json))
                        .int32("format");
            } catch (BrokerException e) {
                throw Failures.lasting(name(ObjectKeys.FORMAT) + " is not what a broker wrote: " + e.getMessage());
            }
            requireKnown(ObjectKeys.FORMAT, format);
        });
    }

    private void requireKnown(String key, int format) {
        if (format > PointJson.FORMAT) {
            throw Failures.lasting(
                    name(key) + " has format " + format + "; this release reads up to " + PointJson.FORMAT);
        }
    }

    /** Marks the bucket with its format, and proves that the store refuses to overwrite an object. That is the only lock. */
    public void prepareForWrites() {
        requireKnownFormat();
        boolean isNew = put(ObjectKeys.FORMAT, FORMAT);
        if (isNew && put(ObjectKeys.FORMAT, FORMAT)) {
            throw Failures.lasting(
                    "the store of " + url + " ignores If-None-Match, so two brokers could overwrite each other's"
                            + " backup; use a store that supports conditional writes");
        }
    }

    /** Returns the numbers of all restore points, in ascending order. */
    List<Long> pointNumbers() {
        List<Long> numbers = new ArrayList<>();
        list(ObjectKeys.POINTS, key -> ObjectKeys.numberOfPoint(key).ifPresent(numbers::add));
        Collections.sort(numbers);
        return numbers;
    }

    public boolean hasPoints() {
        return !pointNumbers().isEmpty();
    }

    /** It downloads the object. */
    public boolean contains(String key) {
        return find(key).isPresent();
    }

    /** Returns 0 if there is no restore point. */
    public long newestNumber() {
        List<Long> numbers = pointNumbers();
        return numbers.isEmpty() ? 0 : numbers.get(numbers.size() - 1);
    }

    public Optional<RestorePoint> findPoint(long number) {
        String key = ObjectKeys.point(number);
        return find(key).map(compressed -> parse(key, compressed)).map(point -> {
            if (point.head().number() != number) {
                throw Failures.damaged(
                        name(key) + " contains restore point " + point.head().number());
            }
            return point;
        });
    }

    private RestorePoint parse(String key, byte[] compressed) {
        try {
            JsonObject json = PointJson.inflate(key, compressed);
            requireKnown(key, json.int32("format"));
            return PointJson.read(json);
        } catch (IOException | BrokerException e) {
            throw e instanceof BrokerException refused && Failures.isLasting(refused)
                    ? refused
                    : Failures.damaged(name(key) + " is damaged: " + e.getMessage());
        }
    }

    public RestorePoint point(long number) {
        return findPoint(number).orElseThrow(() -> missing(ObjectKeys.point(number)));
    }

    /** Returns whether the restore point is in the bucket now, and not that of another round. It may be called again after a failure. */
    boolean put(RestorePoint point) {
        PointId id = point.head().id();
        String key = ObjectKeys.point(id.number());
        return put(key, send(key, () -> PointJson.compress(point))) || has(id);
    }

    boolean has(PointId id) {
        return findPoint(id.number())
                .filter(found -> found.head().id().equals(id))
                .isPresent();
    }

    boolean isNewest(PointId id) {
        return findPoint(id.number() + 1).isEmpty() && has(id);
    }

    /** Throws damage, after which the driver reads the bucket again, if it was emptied or another broker has written to it. */
    public void requireNewest(PointId id) {
        if (!isNewest(id)) {
            throw Failures.damaged(name(ObjectKeys.point(id.number())) + " is no longer the newest restore point");
        }
    }

    /** Tells a take-over that the restore points before this number may be deleted at any time. It replaces the earlier notices. */
    void announceSweep(long firstKept) {
        put(ObjectKeys.sweep(firstKept), FORMAT);
        list(ObjectKeys.SWEEPS, key -> {
            if (ObjectKeys.numberOfSweep(key).orElse(firstKept) < firstKept) {
                delete(key);
            }
        });
    }

    /** Returns the numbers that sweeps have announced. */
    List<Long> announcedSweeps() {
        List<Long> numbers = new ArrayList<>();
        list(ObjectKeys.SWEEPS, key -> ObjectKeys.numberOfSweep(key).ifPresent(numbers::add));
        return numbers;
    }

    /** No other round uses the key, so an object that exists already is from an earlier attempt of this upload. */
    void upload(String key, byte[] content) {
        put(key, content);
    }

    /** Returns the content, after it has checked its size and CRC. */
    public byte[] download(StoredObject object) {
        byte[] content = find(object.key()).orElseThrow(() -> missing(object.key()));
        if (!StoredObject.of(object.key(), content).equals(object)) {
            throw Failures.damaged(name(object.key()) + " is damaged: "
                    + (content.length == object.bytes()
                            ? "its checksum is wrong"
                            : "it has " + content.length + " bytes instead of " + object.bytes()));
        }
        return content;
    }

    /** Lists the remote segments of a partition. */
    Set<String> segmentKeys(PartitionId partition) {
        Set<String> keys = new HashSet<>();
        list(ObjectKeys.SEGMENTS + partition + "/", keys::add);
        return keys;
    }

    void list(String directory, Consumer<String> keys) {
        listSizes(directory, (key, bytes) -> keys.accept(key));
    }

    /** Passes on the key and the size of each object below {@code directory}. {@code objects} may delete them. */
    public void listSizes(String directory, ObjLongConsumer<String> objects) {
        listWhile(directory, "", page -> {
            page.objects().forEach(object -> objects.accept(object.key(), object.bytes()));
            return true;
        });
    }

    /** Passes on the pages with the keys that follow {@code after}, while {@code wantsMore} returns true. Each takes one request. */
    void listWhile(String directory, String after, Predicate<Listing.Page> wantsMore) {
        Listing listing = store.list(directory, after);
        Listing.Page page;
        do {
            page = send(directory, listing::next);
        } while (wantsMore.test(page) && !page.isLast());
    }

    void delete(String key) {
        send(key, () -> {
            store.delete(key);
            return key;
        });
    }

    private boolean put(String key, byte[] content) {
        return send(key, () -> store.putIfAbsent(key, content));
    }

    private Optional<byte[]> find(String key) {
        return send(key, () -> store.get(key));
    }

    private <T> T send(String key, Request<T> request) {
        Patience.Attempts attempts = patience.begin();
        for (int attempt = 1; ; attempt++) {
            try {
                return sendOnce(key, request);
            } catch (BrokerException e) {
                if (Failures.isLasting(e)
                        || Thread.currentThread().isInterrupted()
                        || !attempts.awaitNext(e, attempt)) {
                    throw e;
                }
            }
        }
    }

    private <T> T sendOnce(String key, Request<T> request) {
        try {
            return request.send();
        } catch (StoreRefusedException e) {
            throw Failures.lasting(url + " cannot be used: " + e.getMessage());
        } catch (IOException e) {
            throw Failures.unavailable(
                    "a request for " + name(key) + " has failed: " + (e.getMessage() == null ? e : e.getMessage()), e);
        }
    }

    private BrokerException missing(String key) {
        return Failures.damaged(name(key) + " is missing");
    }

    /** Returns the URL of an object, for messages. */
    public String name(String key) {
        return url + "/" + key;
    }
}
