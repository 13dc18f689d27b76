package io.minikafka.broker.disk;

import io.minikafka.broker.storage.CheckpointText;
import io.minikafka.broker.storage.OffsetCheckpoint;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/** The text of checkpoint files with a checksum. */
public final class Checkpoints {
    private Checkpoints() {}

    public static String of(String... rows) {
        List<String> all = new ArrayList<>(List.of(rows));
        all.add(OffsetCheckpoint.checksumRow(all));
        return new String(CheckpointText.of(all), StandardCharsets.UTF_8);
    }

    /** Replaces a row that the file must have. */
    public static void replaceRow(Path file, String row, String replacement) throws IOException {
        List<String> rows = new ArrayList<>(CheckpointText.lines(Files.readAllBytes(file)));
        rows.set(rows.indexOf(row), replacement);
        Files.writeString(file, of(rows.subList(0, rows.size() - 1).toArray(String[]::new)));
    }
}
