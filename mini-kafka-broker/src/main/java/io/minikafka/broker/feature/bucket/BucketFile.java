package io.minikafka.broker.feature.bucket;

import io.minikafka.broker.feature.bucket.core.Failures;
import io.minikafka.broker.feature.bucket.core.OwnerFile;
import io.minikafka.broker.feature.bucket.core.PointId;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.List;
import java.util.Set;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The file {@code bucket.json} in the data directory.
 *
 * <p>Threads: any. The monitor of {@code lock} guards the content, and is held while the file is written.
 */
public final class BucketFile implements OwnerFile {
    public static final String NAME = "bucket.json";

    /** A restore point whose PUT had no clear outcome may still appear after later attempts. */
    private static final int KEPT_ATTEMPTS = 16;
    /** The tags of four chains. */
    private static final int KEPT_EARLIER = 4 * (KEPT_ATTEMPTS + 1);

    private static final String LAST = "last";
    private static final String ATTEMPTS = "attempts";
    private static final String EARLIER = "earlier";
    private static final String SAVED_TO = "savedTo";
    private static final String LOSSES = "acceptedLosses";
    private static final String TIERED_SINCE = "tieredSince";
    private static final String LAST_DELETION = "lastDeletion";
    private static final String UNSAVED_SINCE = "unsavedSinceMs";
    private static final String VERIFICATION = "verification";
    private static final String VERIFIED_IN = "verifiedIn";
    private static final JsonObject NEW =
            JsonObject.EMPTY.with(LAST, List.of()).with(ATTEMPTS, List.of()).with(LOSSES, List.of());

    private final FileSystem files;
    private final Path file;
    private final String location;
    private final Object lock = new Object();
    private JsonObject content; // null until the file is read
    private boolean isClosed;

    /** For a command, which follows no restore points. */
    public BucketFile(FileSystem files, Path dataDir) {
        this(files, dataDir, "");
    }

    /** @param location tells one bucket from another */
    BucketFile(FileSystem files, Path dataDir, String location) {
        this.files = files;
        this.file = dataDir.resolve(NAME);
        this.location = location;
    }

    /** An earlier chain does not know the records that tiered topics have moved to the present one, so it no longer counts then. */
    @Override
    public Set<Long> tags() {
        Stream<String> tags =
                tieredSince() > 0 ? tagsIn(content(), LAST, ATTEMPTS) : tagsIn(content(), EARLIER, LAST, ATTEMPTS);
        return tags.map(HexFormat::fromHexDigitsToLong).collect(Collectors.toSet());
    }

    private static Stream<String> tagsIn(JsonObject content, String... fields) {
        return Stream.of(fields).flatMap(field -> content.stringsOrEmpty(field).stream());
    }

    private static List<String> latest(Stream<String> tags, int count) {
        List<String> all = tags.toList();
        return all.subList(Math.max(0, all.size() - count), all.size());
    }

    @Override
    public void claim(long previousTag, long tag) {
        change(now -> now.with(LAST, List.of(PointId.tagText(previousTag)))
                .with(
                        ATTEMPTS,
                        latest(Stream.concat(tagsIn(now, ATTEMPTS), Stream.of(PointId.tagText(tag))), KEPT_ATTEMPTS)));
    }

    @Override
    public void follow(long tag) {
        String text = PointId.tagText(tag);
        if (tagsIn(content(), LAST, ATTEMPTS).noneMatch(text::equals)) {
            claim(tag, tag);
        }
        if (!hasChain()) {
            change(now -> now.with(SAVED_TO, location));
        }
    }

    @Override
    public boolean hasChain() {
        return content().string(SAVED_TO, "").equals(location);
    }

    /** A repetition adds nothing, so failed attempts at the new chain do not displace the tags. */
    @Override
    public void leaveChain() {
        if (hasChain()
                || !content().stringsOrEmpty(EARLIER).containsAll(content().strings(LAST))) {
            change(now -> now.with(SAVED_TO, "")
                    .with(EARLIER, latest(tagsIn(now, EARLIER, ATTEMPTS, LAST).distinct(), KEPT_EARLIER)));
        }
    }

    @Override
    public boolean acceptsLoss(String partition) {
        return acceptedLosses().contains(partition);
    }

    List<String> acceptedLosses() {
        return content().strings(LOSSES);
    }

    public void acceptLoss(String partition) {
        change(now -> now.with(
                LOSSES,
                Stream.concat(now.strings(LOSSES).stream(), Stream.of(partition))
                        .distinct()
                        .toList()));
    }

    @Override
    public void forgetLoss(String partition) {
        change(now -> now.with(
                LOSSES,
                now.strings(LOSSES).stream()
                        .filter(name -> !name.equals(partition))
                        .toList()));
    }

    @Override
    public long tieredSince() {
        return content().int64(TIERED_SINCE, 0, Long.MAX_VALUE, 0);
    }

    @Override
    public void storeTieredSince(long number) {
        change(now -> now.with(TIERED_SINCE, number));
    }

    @Override
    public long lastDeletion() {
        return content().int64(LAST_DELETION, 0, Long.MAX_VALUE, 0);
    }

    @Override
    public void storeLastDeletion(long number) {
        change(now -> now.with(LAST_DELETION, number));
    }

    /** Since when the backup is late; -1 if it is not. */
    long unsavedSinceMs() {
        return content().int64(UNSAVED_SINCE, -1, Long.MAX_VALUE, -1);
    }

    void storeUnsavedSince(long timeMs) {
        change(now -> now.with(UNSAVED_SINCE, timeMs));
    }

    /** See {@link VerificationState}. That of another bucket does not count. */
    JsonObject verification() {
        JsonObject now = content();
        return now.has(VERIFICATION) && now.string(VERIFIED_IN, "").equals(location)
                ? now.object(VERIFICATION)
                : JsonObject.EMPTY;
    }

    void storeVerification(JsonObject state) {
        change(now -> now.with(VERIFICATION, state).with(VERIFIED_IN, location));
    }

    /** Refuses later changes, because another process may own the directory by then. */
    void close() {
        synchronized (lock) {
            isClosed = true;
        }
    }

    private JsonObject content() {
        synchronized (lock) {
            if (content == null) {
                content = files.exists(file) ? read() : NEW;
            }
            return content;
        }
    }

    private JsonObject read() {
        try {
            JsonObject in = Json.readObject(NAME, files.read(file));
            List.of(LAST, ATTEMPTS, LOSSES).forEach(in::strings); // these are required
            if (!tagsIn(in, EARLIER, LAST, ATTEMPTS).allMatch(tag -> tag.matches("\\p{XDigit}{16}"))) {
                throw new IOException("a tag does not have 16 hexadecimal digits");
            }
            return in;
        } catch (IOException | BrokerException e) {
            throw Failures.lasting(file + " cannot be read, so this broker cannot prove that it owns the bucket: "
                    + e.getMessage() + ". Delete the file, and choose another bucket.url. That gives up the old"
                    + " records of tiered topics; to keep them, run restore --take-over into a new directory instead");
        }
    }

    private void change(UnaryOperator<JsonObject> change) {
        synchronized (lock) {
            if (isClosed) {
                throw new BrokerException(ErrorCode.NETWORK_EXCEPTION, "this broker stops");
            }
            JsonObject next = change.apply(content());
            byte[] json = Json.bytes(next);
            try {
                files.freeRoom(() -> files.replace(file, json)); // a restore point lets tiered topics free a full disk
            } catch (IOException e) {
                throw Failures.lasting("write " + file + ": " + e.getMessage());
            }
            content = next;
        }
    }
}
