package io.minikafka.broker.cluster;

import io.minikafka.broker.cluster.controller.Controller;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataChange;
import io.minikafka.broker.metadata.MetadataEntry;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.QuorumLog;
import io.minikafka.broker.metadata.SourceSecrets;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.broker.storage.PreviousRelease;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalInt;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * This broker's copy of the metadata log, if it has one; and the work of the controller, while this broker is the controller.
 *
 * <p>Threads: any. The log calls the methods of {@link QuorumLog.Listener}.
 */
final class MetadataVoter implements QuorumLog.Listener, AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(MetadataVoter.class);

    /** Fewer than the heartbeats, so that these may be a little late. */
    private static final int SILENCES_IN_SESSION = 4;

    private final ClusterContext context;
    private final DataFolder folder;
    private final Path logFolder;
    private final Path removedFolder;
    private final QuorumLog.Opener opener;
    private final PortProbe probe;
    private final Consumer<MetadataImage> onDecided;
    private final Consumer<String> onFailure;
    private final NewAddresses newAddresses = new NewAddresses(() -> this.applied);
    private volatile CompletableFuture<QuorumLog> log = new CompletableFuture<>(); // set by the controller's thread
    private volatile MetadataImage applied = MetadataImage.EMPTY; // written by the log
    private volatile ControllerService service; // null unless this broker is the controller; set by the same thread
    private volatile boolean isClosed; // written once
    private Optional<BrokerImage> endedController = Optional.empty(); // the controller's thread

    /** @param onFailure hears why the broker cannot go on */
    MetadataVoter(
            ClusterContext context,
            DataFolder folder,
            QuorumLog.Opener opener,
            PortProbe probe,
            Consumer<MetadataImage> onDecided,
            Consumer<String> onFailure) {
        this.context = context;
        this.folder = folder;
        this.logFolder = folder.path().toAbsolutePath().resolve("quorum"); // Ratis needs that to send snapshots
        this.removedFolder = logFolder.resolveSibling("quorum.removed");
        this.opener = opener;
        this.probe = probe;
        this.onDecided = onDecided;
        this.onFailure = onFailure;
    }

    /** Uses the time until another broker has founded the cluster. */
    void prepare() {
        opener.prepare(new QuorumLog.Place(logFolder, folder.clusterId(), context.brokerId(), context.key()));
    }

    /** Begins the log of a new cluster. */
    void found(InetSocketAddress address, MetadataImage first) throws IOException {
        if (context.key().isEmpty()) {
            SourceSecrets.requireNone(first);
        }
        log.complete(opener.found(place(), address, first, this));
    }

    /** Opens the log that this broker had before its start, if any. */
    void recover() throws IOException {
        folder.delete(removedFolder);
        if (folder.files().exists(logFolder)) {
            open();
        }
    }

    /** Opens the log, unless it is open. */
    void open() {
        if (!log.isDone()) {
            try {
                log.complete(opener.open(place(), this));
            } catch (IOException e) {
                throw new BrokerException(
                        ErrorCode.KAFKA_STORAGE_ERROR, "the metadata log cannot be opened: " + e.getMessage(), e);
            }
        }
    }

    private QuorumLog.Place place() throws IOException {
        folder.files().createFolders(logFolder);
        return new QuorumLog.Place(logFolder, folder.clusterId(), context.brokerId(), context.key());
    }

    /** Whether this broker has a log, so that it can be a voter. */
    boolean hasLog() {
        return log.isDone();
    }

    Set<Integer> voters() {
        return hasLog() ? log.join().voters().keySet() : Set.of();
    }

    boolean isVoter() {
        return voters().contains(context.brokerId());
    }

    /** The broker id of the controller, if this broker is a voter and there is a controller. */
    OptionalInt controller() {
        return isVoter() ? log.join().controller() : OptionalInt.empty();
    }

    /** Empty, or clauses that each begin with a semicolon. */
    String missingVotes() {
        return (hasLog() ? log.join().missingVotes() : Map.<Integer, String>of())
                .entrySet().stream()
                        .map(missing -> "; broker " + context.brokerId() + " lacks the vote of broker "
                                + missing.getKey() + ", which " + missing.getValue())
                        .collect(Collectors.joining());
    }

    Optional<InetSocketAddress> relayTarget() {
        return hasLog() ? Optional.of(log.join().relayTarget()) : Optional.empty();
    }

    /** Nobody listens on the controller's port. If this broker becomes the next controller, it fences the old one first. */
    void controllerEnded(BrokerImage broker) {
        context.controllerThread().execute(() -> endedController = Optional.of(broker));
    }

    /** Has a new controller elected, because the old one has ended. */
    void requestElection() {
        log.join().requestElection();
    }

    /** Lets another voter become the controller, if this broker is. */
    CompletableFuture<Void> resign() {
        return service == null
                ? CompletableFuture.completedFuture(null)
                : log.join().resign();
    }

    boolean isController() {
        return service != null;
    }

    /**
     * The work of the controller.
     *
     * @throws BrokerException {@link ErrorCode#NOT_CONTROLLER} if this broker is not the controller
     */
    ControllerService service() {
        ControllerService current = service;
        if (current == null) {
            throw new BrokerException(
                    ErrorCode.NOT_CONTROLLER,
                    "broker " + context.brokerId() + " is not the controller" + missingVotes());
        }
        return current;
    }

    /** A broker waits to be registered, maybe at another address than before. */
    void registers(int id, String folderId, InetSocketAddress address) {
        newAddresses.add(id, folderId, address);
    }

    @Override
    public Optional<InetSocketAddress> newAddress(int brokerId) {
        return newAddresses.of(brokerId);
    }

    @Override
    public void storing(MetadataEntry entry) {
        for (MetadataChange change : entry.changes()) {
            if (change instanceof MetadataChange.PutFormat put) {
                requireFolderFor(put.format());
            }
        }
    }

    @Override
    public void applied(MetadataImage image) {
        applied = image;
        onDecided.accept(image);
        requireFolderFor(image.format()); // it may come from a snapshot
    }

    /** A release that does not know the format of the metadata must not open the folder that stores it. */
    private void requireFolderFor(int metadataFormat) {
        if (metadataFormat >= PreviousRelease.METADATA_FORMAT) {
            folder.excludeOlderReleases();
        }
    }

    @Override
    public void controls() {
        context.controllerThread().execute(() -> {
            QuorumLog own = log.join(); // it may still be about to be opened
            ControllerLoop loop = new ControllerLoop(
                    new Controller(
                            context.config().sessionTimeout().toMillis(),
                            context.config().elections(),
                            context.disk()::delayMs),
                    own,
                    () -> applied,
                    context.clock(),
                    context.controllerThread());
            service = new ControllerService(
                    context.brokerId(),
                    own,
                    () -> applied,
                    loop,
                    probe,
                    context.config().sessionTimeout().dividedBy(SILENCES_IN_SESSION),
                    context.controllerThread());
            service.start();
            endedController.ifPresent(service::ended);
            endedController = Optional.empty();
        });
    }

    @Override
    public void controlsNoLonger() {
        context.controllerThread().execute(() -> {
            if (service != null) {
                service.end();
                service = null;
            }
        });
    }

    @Override
    public void failed(String reason) {
        onFailure.accept("the metadata log has failed: " + reason);
    }

    @Override
    public void removed() {
        context.controllerThread().execute(() -> {
            LOG.info("This broker is no voter any more");
            CompletableFuture<QuorumLog> over = log;
            log = new CompletableFuture<>();
            over.thenAccept(QuorumLog::close);
            try {
                folder.files().rename(logFolder, removedFolder); // a part of a log would prevent the next start
                folder.files().syncFolder(folder.path());
                folder.delete(removedFolder);
            } catch (IOException e) {
                LOG.warn("{} cannot be deleted: {}", logFolder, e.toString());
            }
        });
    }

    @Override
    public void interrupted() {
        context.controllerThread().execute(() -> {
            log.join().close(); // it stays in the field, because a voter that reports no log is removed
            try {
                if (!isClosed) {
                    log = CompletableFuture.completedFuture(opener.open(place(), this));
                }
                if (isClosed) {
                    close();
                }
            } catch (IOException | RuntimeException e) {
                failed("it cannot be opened again: " + e.getMessage());
            }
        });
    }

    @Override
    public void close() {
        isClosed = true;
        log.thenAccept(QuorumLog::close);
    }
}
