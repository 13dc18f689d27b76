package io.minikafka.broker.start;

import io.minikafka.broker.config.BrokerConfig;
import io.minikafka.broker.log.segment.SegmentFiles;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.overload.BudgetWatch;
import io.minikafka.broker.overload.HeapBudgets;
import io.minikafka.broker.storage.OpenFiles;
import io.minikafka.broker.storage.PartitionFolders;
import io.minikafka.common.TopicPartition;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import org.slf4j.LoggerFactory;

/**
 * Estimates from the files of a data directory how much heap a broker needs for it. A start that runs out of heap could no longer find
 * that out. It changes nothing, and leaves files that it cannot read to the start.
 *
 * <p>Threads: the one that starts the broker.
 */
public final class HeapNeed {
    /** What a broker without data takes. */
    private static final long BASE_BYTES = 8 << 20;

    /** What each name in a directory takes while its log is opened. */
    private static final int BYTES_OF_LISTED_FILE = 150;

    /** The heap for each byte of {@code topics.json}, while it is parsed. */
    private static final int BYTES_PER_METADATA_BYTE = 5;

    private final long heapBytes;
    private final List<File> offsets = new ArrayList<>();
    private final List<File> transactions = new ArrayList<>();
    private long partitions;
    private long segments;
    private long transactionIndexes;
    private long mostFiles;
    private long metadataBytes;
    private long stateBytes;

    private HeapNeed(long heapBytes) {
        this.heapBytes = heapBytes;
    }

    /**
     * Warns if the data leaves little room to work.
     *
     * @throws IOException if it cannot fit, even if the estimate is half too high
     */
    public static void check(BrokerConfig config) throws IOException {
        HeapNeed need = new HeapNeed(HeapBudgets.heapBytes());
        need.survey(config.dataDir());
        long certain = need.logBytes() + (config.cluster().isEmpty() ? need.stateBytes : 0); // or others may coordinate
        if (BASE_BYTES + certain / 3 * 2 > need.heapBytes) {
            throw new IOException(need.advice(config.dataDir()));
        }
        if (need.bytes() > BASE_BYTES + need.heapBytes / 2) {
            LoggerFactory.getLogger(HeapNeed.class)
                    .warn("The heap may be too small: {}", need.advice(config.dataDir()));
        }
    }

    private void survey(Path dataDir) {
        for (String name : names(dataDir.toFile())) {
            Path folder = dataDir.resolve(name);
            PartitionFolders.partition(folder).ifPresent(partition -> add(partition, folder.toFile()));
        }
        metadataBytes = dataDir.resolve("topics.json").toFile().length() * BYTES_PER_METADATA_BYTE;
        long negligible = heapBytes / 8;
        stateBytes = StateLogBytes.of(offsets, negligible) + StateLogBytes.of(transactions, negligible);
    }

    private void add(TopicPartition partition, File folder) {
        String[] names = names(folder);
        partitions++;
        mostFiles = Math.max(mostFiles, names.length);
        for (String name : names) {
            segments += name.endsWith(SegmentFiles.LOG) ? 1 : 0;
            transactionIndexes += name.endsWith(SegmentFiles.TRANSACTION_INDEX) ? 1 : 0;
        }
        if (partition.topic().equals(TopicNames.CONSUMER_OFFSETS)) {
            offsets.add(folder);
        } else if (partition.topic().equals(TopicNames.TRANSACTION_STATE)) {
            transactions.add(folder);
        }
    }

    private static String[] names(File folder) {
        String[] names = folder.list();
        return names == null ? new String[0] : names;
    }

    private long logBytes() {
        return partitions * OpenFiles.BYTES_OF_PARTITION
                + (segments + transactionIndexes * OpenFiles.SEGMENTS_OF_TRANSACTION_INDEX)
                        * OpenFiles.BYTES_OF_SEGMENT;
    }

    private long bytes() {
        return BASE_BYTES + logBytes() + stateBytes + metadataBytes + mostFiles * BYTES_OF_LISTED_FILE;
    }

    private String advice(Path dataDir) {
        return String.format(
                Locale.ROOT,
                "the data in %s needs about %,d MB of heap for %,d partitions, %,d segments, and its groups and transactions;"
                        + " the heap has %,d MB. Start the broker with more, such as %s in MINI_KAFKA_OPTS",
                dataDir,
                bytes() >> 20,
                partitions,
                segments,
                heapBytes >> 20,
                BudgetWatch.heapOption(2 * bytes()));
    }
}
