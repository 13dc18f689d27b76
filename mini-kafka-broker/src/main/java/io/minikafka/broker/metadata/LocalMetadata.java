package io.minikafka.broker.metadata;

import io.minikafka.broker.overload.Busy;
import io.minikafka.broker.security.SecurityChange;
import io.minikafka.broker.storage.FileSystem;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.JsonObject;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The metadata of a single broker. A change is written to {@code topics.json} before anybody sees it, or to {@code security.json}
 * if it is about users, permissions or quotas. The file lists a deleted topic until its folders are gone, so that a start can finish
 * the deletion.
 *
 * <p>Threads: only {@code owner} applies commands and calls the listeners. The other methods may be called from any thread.
 */
public final class LocalMetadata implements MetadataStore {
    private static final Logger LOG = LoggerFactory.getLogger(LocalMetadata.class);
    private static final int MAX_WAITING = 100_000;

    /** The last tenth of the partitions is for small topics, such as those that first writes create, and the internal ones. */
    private static final int SMALL_TOPICS_PART = 10;

    private static final int SMALL_TOPIC = 20;

    /** The most changes that are written together, so that the first one need not wait for long. */
    private static final int MAX_TOGETHER = 1000;

    private final FileSystem files;
    private final Path file;
    private final Path securityFile;
    private final EventExecutor owner;
    private final List<BiConsumer<MetadataImage, MetadataImage>> listeners = new CopyOnWriteArrayList<>();
    private final Queue<Change> waiting = new ArrayDeque<>(); // for the owner, which alone touches it
    private volatile MetadataImage image = MetadataImage.EMPTY; // written by the owner
    private volatile int partitions; // of the image
    private List<TopicImage> deleted = List.of(); // whose folders may still exist; for the owner
    private Consumer<Map<TopicPartition, String>> deleteFolders = topicIds -> {};

    private record Change(
            Function<MetadataImage, MetadataCommand> decision, CompletableFuture<MetadataImage> applied) {}

    public LocalMetadata(FileSystem files, Path file, EventExecutor owner) {
        this.files = files;
        this.file = file;
        this.securityFile = securityFile(file);
        this.owner = owner;
    }

    @Override
    public void onChange(BiConsumer<MetadataImage, MetadataImage> listener) {
        listeners.add(listener);
    }

    /** {@code deletion} durably removes the folders that have these partitions and topic ids, or throws. To be called before {@link #load}. */
    public void deleteFoldersWith(Consumer<Map<TopicPartition, String>> deletion) {
        deleteFolders = deletion;
    }

    /** People paste {@code topics.json} into bug reports, so that secrets have a file of their own. */
    public static Path securityFile(Path file) {
        return file.resolveSibling("security.json");
    }

    /** Has the secrets with which mirrors log in at their sources. */
    public static Path sourceConfigsFile(Path file) {
        return file.resolveSibling("mirror-sources.json");
    }

    /** Reads what a single broker has written; nothing if it has not. */
    public static MetadataImage read(FileSystem files, Path file) throws IOException {
        return read(files, file, MetadataJson::readImage);
    }

    private static MetadataImage read(FileSystem files, Path file, Function<JsonObject, MetadataImage> reader)
            throws IOException {
        MetadataImage stored = files.exists(file) ? MetadataJson.read(file, reader) : MetadataImage.EMPTY;
        if (files.exists(sourceConfigsFile(file))) {
            stored = SourceConfigsFile.read(sourceConfigsFile(file), stored);
        }
        Path securityFile = securityFile(file);
        return files.exists(securityFile) ? stored.with(MetadataJson.readSecurity(securityFile)) : stored;
    }

    /** Writes the files of a single broker that has not started yet. */
    public static void write(FileSystem files, Path file, MetadataImage image) throws IOException {
        if (!image.security().isEmpty()) {
            files.replace(securityFile(file), MetadataJson.bytes(image.security()));
        }
        if (!image.mirrors().isEmpty()) {
            SourceConfigsFile.write(files, sourceConfigsFile(file), SourceConfigsFile.of(image));
        }
        files.replace(file, MetadataJson.bytes(image.withoutSecurity()));
    }

    /** Reads the files, if they exist. Called once, before the first command. */
    public MetadataImage load() throws IOException {
        image = read(files, file, json -> {
            deleted = MetadataJson.readDeletedTopics(json);
            return MetadataJson.readImage(json);
        });
        partitions = image.partitionCount();
        if (files.exists(sourceConfigsFile(file))) {
            dropUnusedSourceConfigs(image); // a crash may have left some
        }
        finishDeletions();
        return image;
    }

    @Override
    public MetadataImage image() {
        return image;
    }

    @Override
    public CompletableFuture<Void> whenApplied(String topic) {
        CompletableFuture<Void> applied = new CompletableFuture<>();
        return onOwner(applied, () -> applied.complete(null)); // the listeners run in the task that changes the image
    }

    @Override
    public void requireRoom() {
        requireAllowed(partitions, 1);
    }

    private void requireAllowed(int existing, int added) {
        int most = files.openFiles().maxPartitions();
        int allowed = added > SMALL_TOPIC ? most - most / SMALL_TOPICS_PART : most;
        if (existing + added > allowed) {
            throw BrokerException.ofElement(
                    ErrorCode.INVALID_PARTITIONS,
                    "the broker would have " + (existing + added) + " partitions; allowed: " + allowed
                            + (allowed < most ? " and " + (most - allowed) + " for small topics" : "")
                            + ", because of the size of its heap (-Xmx)."
                            + " Delete topics that nobody needs, or give it more heap");
        }
    }

    private MetadataImage applied(MetadataCommand command, MetadataImage before) {
        MetadataImage after = command.applyTo(before);
        int added = after.partitionCount() - before.partitionCount();
        if (added > 0 && !TopicNames.anyInternalIn(after, before)) {
            requireAllowed(before.partitionCount(), added);
        }
        return after;
    }

    @Override
    public CompletableFuture<MetadataImage> decide(Function<MetadataImage, MetadataCommand> decision) {
        Change change = new Change(decision, new CompletableFuture<>());
        return onOwner(change.applied, () -> add(change));
    }

    @Override
    public int mostTogether() {
        return MAX_TOGETHER;
    }

    /** They all wait before the first is applied, and so share a write. */
    @Override
    public List<CompletableFuture<MetadataImage>> submitTogether(List<MetadataCommand.AlterGroupConfigs> commands) {
        List<Change> changes = commands.stream()
                .map(command -> new Change(current -> command, new CompletableFuture<>()))
                .toList();
        try {
            owner.execute(() -> changes.forEach(this::add));
        } catch (RejectedExecutionException e) {
            changes.forEach(change -> change.applied.completeExceptionally(busy(e)));
        }
        return changes.stream().map(Change::applied).toList();
    }

    @Override
    public CompletableFuture<MetadataImage> check(Function<MetadataImage, MetadataCommand> decision) {
        CompletableFuture<MetadataImage> checked = new CompletableFuture<>();
        return onOwner(checked, () -> {
            try {
                checked.complete(applied(decision.apply(image), image));
            } catch (Throwable t) { // errors too: nobody else would complete the future
                checked.completeExceptionally(t);
            }
        });
    }

    private <T> CompletableFuture<T> onOwner(CompletableFuture<T> result, Runnable task) {
        try {
            owner.execute(task);
        } catch (RejectedExecutionException e) {
            result.completeExceptionally(busy(e));
        }
        return result;
    }

    private static BrokerException busy(Throwable cause) {
        return Busy.with("metadata changes", cause);
    }

    private void add(Change change) {
        if (waiting.size() == MAX_WAITING) {
            change.applied.completeExceptionally(busy(null));
            return;
        }
        waiting.add(change);
        if (waiting.size() == 1 && !appliesLater()) {
            applyWaiting();
        }
    }

    /** Applies what waits after the tasks that the owner has already, which may add more. Returns false if its queue is full. */
    private boolean appliesLater() {
        return Busy.offer(owner, this::applyWaiting);
    }

    private void applyWaiting() {
        do {
            applyTogether();
        } while (!waiting.isEmpty() && !appliesLater());
    }

    /** Writes the file once for many changes of different topics, groups or quotas, because it contains all of them. */
    private void applyTogether() {
        MetadataImage after = image;
        Path written = file;
        Set<String> changed = new HashSet<>();
        List<CompletableFuture<MetadataImage>> applied = new ArrayList<>();
        for (int i = 0; i < MAX_TOGETHER && !waiting.isEmpty(); i++) {
            Change next = waiting.element();
            try {
                MetadataCommand command = next.decision.apply(after);
                Path target = command instanceof MetadataCommand.ChangeSecurity ? securityFile : file;
                if (!changed.add(subjectOf(command)) || (!applied.isEmpty() && !target.equals(written))) {
                    break; // its decision may need to know what the listeners make of the change before
                }
                written = target;
                after = applied(command, after);
                applied.add(next.applied);
            } catch (Throwable t) { // errors too: nobody else would complete the future
                next.applied.completeExceptionally(t);
            }
            waiting.remove();
        }
        if (!applied.isEmpty()) {
            try {
                publish(after, written);
                MetadataImage published = after; // an image for each change would fill the heap
                applied.forEach(future -> future.complete(published));
            } catch (Throwable t) {
                applied.forEach(future -> future.completeExceptionally(t));
            }
        }
    }

    /** No topic has a space in its name. Names that differ only in case are one subject, because they may lead to the same folders. */
    private static String subjectOf(MetadataCommand command) {
        if (command instanceof MetadataCommand.ChangeSecurity security
                && security.change() instanceof SecurityChange.ChangeQuotas quotas) {
            return "quotas " + quotas.entity().user() + " " + quotas.entity().clientId();
        }
        return command instanceof MetadataCommand.AlterGroupConfigs alter
                ? "group " + alter.group()
                : command.name().toLowerCase(Locale.ROOT);
    }

    /** Does not fail: the change is stored already, and a broker has to start on a full disk. */
    private void dropUnusedSourceConfigs(MetadataImage stored) {
        try {
            SourceConfigsFile.write(files, sourceConfigsFile(file), SourceConfigsFile.of(stored));
        } catch (IOException e) {
            LOG.warn(
                    "{} may keep the login of a mirror that has ended until the next start: {}",
                    sourceConfigsFile(file),
                    e.toString());
        }
    }

    private void publish(MetadataImage after, Path target) {
        assert owner.inEventLoop();
        MetadataImage before = image;
        boolean mirrorsChange = !after.mirrors().equals(before.mirrors());
        List<TopicImage> gone = Stream.concat(deleted.stream(), before.topics().values().stream())
                .filter(topic -> after.topic(topic.name(), topic.topicId()).isEmpty())
                .toList();
        try {
            if (mirrorsChange) { // first, so that no mirror is ever without its config
                SourceConfigsFile.write(files, sourceConfigsFile(file), SourceConfigsFile.of(before, after));
            }
            files.replace(
                    target,
                    target.equals(file)
                            ? MetadataJson.bytes(after.withoutSecurity(), gone)
                            : MetadataJson.bytes(after.security()));
        } catch (IOException e) {
            throw new BrokerException(ErrorCode.KAFKA_STORAGE_ERROR, "write " + target + ": " + e.getMessage(), e);
        }
        if (mirrorsChange) {
            dropUnusedSourceConfigs(after);
        }
        image = after;
        partitions = after.partitionCount();
        deleted = gone;
        callListeners(before, after);
        finishDeletions();
    }

    /** The file must not list them any longer than necessary: an operator may bring their folders back from a backup. */
    private void finishDeletions() {
        if (deleted.isEmpty()) {
            return;
        }
        Map<TopicPartition, String> topicIds = new HashMap<>();
        deleted.forEach(topic -> topic.partitions().forEach(partition -> topicIds.put(partition, topic.topicId())));
        try {
            deleteFolders.accept(topicIds);
            files.replace(file, MetadataJson.bytes(image.withoutSecurity()));
            deleted = List.of();
        } catch (IOException | BrokerException e) {
            LOG.warn("The next change or start finishes the deletion of topics: {}", e.getMessage());
        }
    }

    /** The change is stored, so every listener gets it. Throws the first failure of a listener, and logs later ones. */
    private void callListeners(MetadataImage before, MetadataImage after) {
        RuntimeException first = null;
        for (BiConsumer<MetadataImage, MetadataImage> listener : listeners) {
            try {
                listener.accept(before, after);
            } catch (RuntimeException e) {
                if (first == null) {
                    first = e;
                } else {
                    LOG.error("A change of the metadata could not be applied completely", e);
                }
            }
        }
        if (first != null) {
            throw first;
        }
    }
}
