package io.minikafka.broker.log;

import io.minikafka.broker.log.sync.FlushProgress;
import io.minikafka.broker.storage.CheckpointText;
import io.minikafka.broker.storage.DataFolder;
import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code synced-offset-checkpoint}: the {@link FlushProgress} of the logs that are synced beyond their recovery point. It exists only
 * while there are such logs.
 *
 * <p>Older releases change the logs without updating it. So an entry counts only after a crash, and only if its recovery point is
 * still that of the log.
 *
 * <p>Threads: one at a time.
 */
final class SyncedOffsets {
    /** Backups copy files with this suffix before the logs. A later copy would report a loss. */
    static final String FILE = "synced-offset-checkpoint";

    private static final Logger LOG = LoggerFactory.getLogger(SyncedOffsets.class);

    private final DataFolder folder;
    private final Path file;
    private List<String> stored; // null if the content of the file is not known

    SyncedOffsets(DataFolder folder) {
        this.folder = folder;
        this.file = folder.path().resolve(FILE);
    }

    /** The progress of each log that has a recovery point. */
    Map<TopicPartition, FlushProgress> load(Map<TopicPartition, Long> recoveryPoints) {
        Map<TopicPartition, FlushProgress> all = new HashMap<>();
        recoveryPoints.forEach((partition, point) -> all.put(partition, new FlushProgress(point, point)));
        try {
            List<String> lines = folder.files().exists(file)
                    ? CheckpointText.lines(folder.files().read(file))
                    : List.of();
            if (!folder.stoppedCleanly()) {
                for (String line : lines) {
                    apply(line, all);
                }
            }
            stored = lines;
        } catch (IOException | NumberFormatException e) {
            LOG.warn(
                    "{} cannot be read, so a loss of records after the recovery points may go unnoticed: {}",
                    file,
                    e.toString());
        }
        return all;
    }

    private static void apply(String line, Map<TopicPartition, FlushProgress> all) throws IOException {
        String[] fields = CheckpointText.fields(line, 4, "a topic and three numbers");
        TopicPartition partition = new TopicPartition(fields[0], Integer.parseInt(fields[1]));
        FlushProgress entry = new FlushProgress(Long.parseLong(fields[2]), Long.parseLong(fields[3]));
        FlushProgress known = all.get(partition);
        if (known != null && known.recoveryPoint() == entry.recoveryPoint()) {
            all.put(partition, entry);
        }
    }

    /** Updates the file if it is outdated. The recovery points must be stored first. */
    void store(Map<TopicPartition, FlushProgress> all) throws IOException {
        List<String> lines = new ArrayList<>();
        all.forEach((partition, progress) -> {
            if (progress.syncedOffset() > progress.recoveryPoint()) {
                lines.add(partition.topic() + " " + partition.partition() + " " + progress.recoveryPoint() + " "
                        + progress.syncedOffset());
            }
        });
        Collections.sort(lines);
        if (lines.equals(stored)) {
            return;
        }
        stored = null;
        if (lines.isEmpty()) {
            folder.files().delete(file);
            folder.files().syncFolder(folder.path());
        } else {
            folder.files().replace(file, CheckpointText.of(lines));
        }
        stored = lines;
    }
}
