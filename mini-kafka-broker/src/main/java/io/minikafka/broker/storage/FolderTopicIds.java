package io.minikafka.broker.storage;

import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The ids of the topics for which many partition folders were created together, in {@code topic-id-checkpoint}. It stands in for
 * those {@link PartitionMetadata} files that a power cut has taken.
 */
public final class FolderTopicIds {
    private static final Logger LOG = LoggerFactory.getLogger(FolderTopicIds.class);
    private static final String FILE = "topic-id-checkpoint";

    private FolderTopicIds() {}

    public static Map<TopicPartition, String> load(DataFolder folder) {
        if (!folder.files().exists(folder.path().resolve(FILE))) {
            return Map.of();
        }
        try {
            Map<TopicPartition, String> ids = new TreeMap<>();
            for (String line :
                    CheckpointText.lines(folder.files().read(folder.path().resolve(FILE)))) {
                String[] fields = CheckpointText.fields(line, 3, "a topic, a partition and a topic id");
                ids.put(new TopicPartition(fields[0], Integer.parseInt(fields[1])), fields[2]);
            }
            return Collections.unmodifiableMap(ids);
        } catch (IOException | NumberFormatException e) {
            LOG.warn(
                    "{} cannot be read, partition.metadata alone says whose the folders are: {}",
                    folder.path().resolve(FILE),
                    e.toString());
            return Map.of();
        }
    }

    public static void store(DataFolder folder, Map<TopicPartition, String> ids) throws IOException {
        List<String> lines = ids.entrySet().stream()
                .map(id -> id.getKey().topic() + " " + id.getKey().partition() + " " + id.getValue())
                .collect(Collectors.toList());
        folder.files().replace(folder.path().resolve(FILE), CheckpointText.of(lines));
    }
}
