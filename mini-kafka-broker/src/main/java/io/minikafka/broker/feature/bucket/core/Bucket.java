package io.minikafka.broker.feature.bucket.core;

import io.minikafka.broker.feature.bucket.store.Listing;
import io.minikafka.broker.feature.bucket.store.ObjectStore;
import io.minikafka.broker.feature.bucket.store.StoreFullException;
import io.minikafka.broker.feature.bucket.store.StoreRefusedException;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.rpc.Json;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.ObjLongConsumer;
import java.util.function.Predicate;

/** Reads and writes the objects of one bucket, and checks what it reads. Each call blocks. Threads: any. */
public final class Bucket {
    private static final byte[] FORMAT = ("{\"format\":" + PointJson.FORMAT + "}\n").getBytes(StandardCharsets.UTF_8);

    private final String url;
    private final ObjectStore store;
    private final Patience patience;

    /** Where the search for the newest restore point begins. Any thread writes it, and a wrong value only costs requests. */
    private volatile long lastKnownNumber;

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
                format = Json.readObject(ObjectKeys.FORMAT, json).int32("format");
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

    PointNumbers numbers() {
        return new PointNumbers(this);
    }

    public boolean hasPoints() {
        return numbers().firstFrom(1).isPresent();
    }

    /** It downloads the object. */
    public boolean contains(String key) {
        return find(key).isPresent();
    }

    /** Returns 0 if there is no restore point. */
    public long newestNumber() {
        long newest = numbers().newest(lastKnownNumber);
        lastKnownNumber = newest;
        return newest;
    }

    public Optional<RestorePoint> findPoint(long number) {
        return findPoint(number, Optional.of((partition, segment) -> true));
    }

    public Optional<PointHead> findHead(long number) {
        return findPoint(number, Optional.empty()).map(RestorePoint::head);
    }

    /** Returns empty also if the restore point is damaged. */
    Optional<PointHead> findIntactHead(long number) {
        return Failures.unlessDamaged(() -> findHead(number));
    }

    /** Returns a restore point without its remote segments, which take nearly all the memory of a full one. */
    RestorePoint outline(long number) {
        return findPoint(number, Optional.empty()).orElseThrow(() -> missing(ObjectKeys.point(number)));
    }

    /** The same, but it passes the remote segments on. They count only if it throws nothing. */
    Optional<RestorePoint> findOutline(long number, BiConsumer<PartitionId, RemoteSegment> segments) {
        return findPoint(number, Optional.of((partition, segment) -> {
            segments.accept(partition, segment);
            return false;
        }));
    }

    private Optional<RestorePoint> findPoint(long number, Optional<PointReader.Filter> filter) {
        String key = ObjectKeys.point(number);
        return find(key).map(compressed -> parse(key, compressed, filter)).map(point -> {
            if (point.head().number() != number) {
                throw Failures.damaged(
                        name(key) + " contains restore point " + point.head().number());
            }
            return point;
        });
    }

    private RestorePoint parse(String key, byte[] compressed, Optional<PointReader.Filter> filter) {
        try {
            return PointReader.read(key, compressed, filter, format -> requireKnown(key, format));
        } catch (IOException | BrokerException e) {
            throw e instanceof BrokerException refused && Failures.isLasting(refused)
                    ? refused
                    : Failures.damaged(name(key) + " is damaged: " + e.getMessage());
        }
    }

    /** Reads a restore point without keeping it, and returns the size of its object. */
    int checkPoint(long number) {
        String key = ObjectKeys.point(number);
        byte[] compressed = find(key).orElseThrow(() -> missing(key));
        if (parse(key, compressed, Optional.empty()).head().number() != number) {
            throw Failures.damaged(name(key) + " contains another restore point");
        }
        return compressed.length;
    }

    public RestorePoint point(long number) {
        return findPoint(number).orElseThrow(() -> missing(ObjectKeys.point(number)));
    }

    /** Returns whether the restore point is in the bucket now, and not that of another round. It may be called again after a failure. */
    boolean put(RestorePoint point) {
        PointId id = point.head().id();
        String key = ObjectKeys.point(id.number());
        lastKnownNumber = id.number() - 1;
        return put(key, send(key, () -> PointJson.compress(point))) || has(id);
    }

    boolean has(PointId id) {
        return findHead(id.number()).filter(found -> found.id().equals(id)).isPresent();
    }

    boolean isNewest(PointId id) {
        return findHead(id.number() + 1).isEmpty() && has(id);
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

    /** Passes on the pages with the keys that follow {@code after}, while {@code wantsMore} returns true. Returns whether it has passed on the last. */
    boolean listWhile(String directory, String after, Predicate<Listing.Page> wantsMore) {
        Listing listing = store.list(directory, after);
        Listing.Page page;
        do {
            page = send(directory, listing::next);
        } while (wantsMore.test(page) && !page.isLast());
        return page.isLast();
    }

    void delete(String key) {
        send(key, () -> {
            store.delete(key);
            return key;
        });
    }

    private boolean put(String key, byte[] content) {
        try {
            return send(key, () -> store.putIfAbsent(key, content));
        } catch (BrokerException e) {
            if (Failures.isFull(e) && contains(key)) { // a full store refuses before it looks for the key
                return false;
            }
            throw e;
        }
    }

    Optional<byte[]> find(String key) {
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
        } catch (StoreFullException e) {
            throw Failures.full(url, e.getMessage());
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
