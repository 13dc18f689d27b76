package io.minikafka.quorum;

import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MetadataJson;
import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.apache.ratis.io.MD5Hash;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.FileInfo;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.impl.SimpleStateMachineStorage;
import org.apache.ratis.statemachine.impl.SingleFileSnapshotInfo;
import org.apache.ratis.util.MD5FileUtil;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The image as files, each with a checksum beside it. Ratis copies the newest one to voters that lack older entries.
 *
 * <p>Threads: the one that applies entries.
 */
final class Snapshots extends SimpleStateMachineStorage {
    private static final Logger LOG = LoggerFactory.getLogger(Snapshots.class);

    private final FileSystem files = FileSystem.local();

    /** Puts damaged snapshots aside, so that the one before is used. Ratis itself does not check them. */
    @Override
    public void init(RaftStorage storage) throws IOException {
        Path folder = storage.getStorageDir().getStateMachineDir().toPath();
        if (!files.exists(folder)) { // a crash after Ratis has moved it aside for a received snapshot
            Optional<Path> aside = files.list(folder.getParent()).stream()
                    .filter(other -> other.toString().startsWith(folder + ".tmp")) // a time follows
                    .max(Path::compareTo);
            files.rename(aside.orElseThrow(() -> new NoSuchFileException(folder.toString())), folder);
        }
        List<Path> all = snapshots(folder);
        for (Path snapshot : all) {
            if (!isIntact(snapshot)) {
                LOG.warn("The snapshot {} of the metadata is damaged; the one before is used", snapshot);
                files.rename(snapshot, snapshot.resolveSibling(snapshot.getFileName() + ".damaged"));
            }
        }
        if (!all.isEmpty() && snapshots(folder).isEmpty()) {
            throw new IOException(
                    "all snapshots of the metadata in " + folder + " are damaged; bring back a copy of it");
        }
        super.init(storage);
    }

    private static List<Path> snapshots(Path folder) throws IOException {
        try (Stream<Path> files = Files.list(folder)) {
            return files.filter(Snapshots::isSnapshot).toList();
        }
    }

    static boolean isSnapshot(Path file) {
        return SNAPSHOT_REGEX.matcher(file.getFileName().toString()).matches();
    }

    static boolean isIntact(Path snapshot) throws IOException {
        MD5Hash stored = MD5FileUtil.readStoredMd5ForFile(snapshot.toFile());
        return MD5FileUtil.computeMd5ForFile(snapshot.toFile()).equals(stored);
    }

    void write(MetadataImage image, TermIndex last) throws IOException {
        Path file = getSnapshotFile(last.getTerm(), last.getIndex()).toPath();
        files.replace(file, MetadataJson.bytes(image));
        MD5Hash checksum = MD5FileUtil.computeAndSaveMd5ForFile(file.toFile());
        updateLatestSnapshot(new SingleFileSnapshotInfo(new FileInfo(file, checksum), last));
    }

    /** Ratis does not sync the snapshot that another voter has sent. After a power cut, this voter could not start without it. */
    void syncReceived() throws IOException {
        Path folder = getSnapshotFile(0, 0).toPath().getParent();
        for (Path file : files.list(folder)) {
            try (FileChannel channel = files.open(file, StandardOpenOption.WRITE)) {
                channel.force(true);
            }
        }
        files.syncFolder(folder);
        files.syncFolder(folder.getParent()); // Ratis has replaced the whole folder
    }

    /** Reads the newest one, which another voter may have sent. */
    Optional<MetadataImage> read() throws IOException {
        SingleFileSnapshotInfo newest = loadLatestSnapshot();
        return newest == null
                ? Optional.empty()
                : Optional.of(MetadataJson.readImage(newest.getFile().getPath()));
    }
}
