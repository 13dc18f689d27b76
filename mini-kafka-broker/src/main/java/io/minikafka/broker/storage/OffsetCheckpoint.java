package io.minikafka.broker.storage;

import io.minikafka.common.TopicPartition;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * A file in the data folder with one offset per partition, in Kafka's format. Its last row has the checksum of the others. Kafka and
 * earlier releases take that row for a partition that they do not have. If they write it again, they sort it to the front, where it is
 * ignored.
 */
public final class OffsetCheckpoint {
    /** No topic can have this name. */
    public static final String CHECKSUM = "!checksum";

    private final DataFolder folder;
    private final Path file;

    public OffsetCheckpoint(DataFolder folder, String name) {
        this.folder = folder;
        this.file = folder.path().resolve(name);
    }

    public Path file() {
        return file;
    }

    public boolean exists() {
        return folder.files().exists(file);
    }

    public Map<TopicPartition, Long> load() throws IOException {
        Map<TopicPartition, Long> offsets = new TreeMap<>();
        List<String> rows = CheckpointText.lines(folder.files().read(file));
        int last = rows.size() - 1;
        if (last > 0
                && rows.get(last).startsWith(CHECKSUM)
                && !rows.get(last).equals(checksumRow(rows.subList(0, last)))) {
            throw new IOException("its checksum is wrong");
        }
        for (String line : rows) {
            String[] fields = line.split(" ", -1);
            try {
                if (fields.length != 3) {
                    throw new NumberFormatException("three fields expected");
                }
                offsets.put(new TopicPartition(fields[0], Integer.parseInt(fields[1])), Long.parseLong(fields[2]));
            } catch (NumberFormatException e) {
                throw new IOException("a topic and two numbers expected, not \"" + line + "\"", e);
            }
        }
        offsets.keySet().removeIf(partition -> partition.topic().equals(CHECKSUM));
        return offsets;
    }

    public void store(Map<TopicPartition, Long> offsets) throws IOException {
        List<String> rows = new ArrayList<>();
        offsets.forEach(
                (partition, offset) -> rows.add(partition.topic() + " " + partition.partition() + " " + offset));
        if (!rows.isEmpty()) {
            rows.add(checksumRow(rows));
        }
        folder.files().replace(file, CheckpointText.of(rows));
    }

    /** The row that follows these rows. */
    public static String checksumRow(List<String> rows) {
        return CHECKSUM + " 0 " + CheckpointText.checksum(CheckpointText.of(rows));
    }
}
