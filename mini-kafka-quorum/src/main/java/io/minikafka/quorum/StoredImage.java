package io.minikafka.quorum;

import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.broker.metadata.MetadataJson;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServerConfigKeys.Log.CorruptionPolicy;
import org.apache.ratis.server.raftlog.segmented.LogSegment;
import org.apache.ratis.server.raftlog.segmented.LogSegmentPath;
import org.apache.ratis.util.SizeInBytes;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** The newest metadata in the files of a voter, for a cluster that will never elect a controller again. */
final class StoredImage {
    private static final Logger LOG = LoggerFactory.getLogger(StoredImage.class);

    private MetadataImage image = MetadataImage.EMPTY;

    private StoredImage() {}

    static MetadataImage read(Path folder) throws IOException {
        StoredImage stored = new StoredImage();
        List<Path> files;
        try (Stream<Path> all = Files.walk(folder)) {
            files = all.filter(Files::isRegularFile).toList();
        }
        for (Path snapshot : files.stream().filter(Snapshots::isSnapshot).toList()) {
            if (Snapshots.isIntact(snapshot)) {
                stored.take(MetadataJson.readImage(snapshot));
            }
        }
        if (stored.image.equals(MetadataImage.EMPTY)) {
            throw new IOException("there is no metadata in " + folder);
        }
        for (LogSegmentPath segment : files.stream()
                .map(LogSegmentPath::matchLogSegment)
                .filter(Objects::nonNull)
                .sorted(Comparator.comparing(LogSegmentPath::getStartEnd))
                .toList()) {
            stored.replay(segment);
        }
        return stored.image;
    }

    /** The entries of later segments are skipped after damage: they are for a later version. */
    private void replay(LogSegmentPath segment) {
        try {
            LogSegment.readSegmentFile(
                    segment.getPath().toFile(),
                    segment.getStartEnd(),
                    SizeInBytes.valueOf(RatisSettings.MAX_ENTRY_BYTES + (64L << 10)),
                    CorruptionPolicy.EXCEPTION,
                    null, // no metrics
                    this::apply);
        } catch (IOException e) {
            LOG.warn(
                    "{} cannot be read to its end; changes of the metadata after version {} may be lost: {}",
                    segment.getPath(),
                    image.version(),
                    e.getMessage());
        }
    }

    private void take(MetadataImage snapshot) {
        image = snapshot.version() > image.version() ? snapshot : image;
    }

    /** Entries that the snapshot has already are skipped: they are for an earlier version. */
    private void apply(LogEntryProto entry) {
        if (entry.hasStateMachineLogEntry()) {
            image = RatisStateMachine.read(entry.getStateMachineLogEntry().getLogData())
                    .applyTo(image);
        }
    }
}
