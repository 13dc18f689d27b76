package io.minikafka.broker.log.loss;

import io.minikafka.broker.storage.CheckpointText;
import io.minikafka.broker.storage.FileSystem;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A file with a row for each loss: kind, first offset, end offset, time, and a CRC-32C of these. The file itself is the evidence of
 * a loss, so one that cannot be believed stands for a loss of the kind {@code UNKNOWN}.
 */
record LossFile(FileSystem files, Path path) {
    private static final Logger LOG = LoggerFactory.getLogger(LossFile.class);
    private static final int MAX_LOSSES = 10;

    /** Adds {@code loss} unless it is there. A full list keeps its oldest losses and the newest one. */
    static List<Loss> with(List<Loss> losses, Loss loss) {
        if (losses.stream().anyMatch(loss::isSameAs)) {
            return losses;
        }
        List<Loss> more = new ArrayList<>(losses.subList(0, Math.min(losses.size(), MAX_LOSSES - 1)));
        more.add(loss);
        return List.copyOf(more);
    }

    /** For a file that exists. The result is not empty. */
    List<Loss> read(long nowMs) {
        try {
            byte[] content = files.read(path);
            List<Loss> losses = new ArrayList<>();
            for (String row : content.length == 0 ? List.<String>of() : CheckpointText.lines(content)) {
                losses.add(parse(row));
            }
            if (!losses.isEmpty()) {
                return List.copyOf(losses);
            }
        } catch (IOException | IllegalArgumentException e) {
            LOG.warn("{} cannot be read, so the details of a loss are not known: {}", path, e.toString());
        }
        return List.of(Loss.withoutOffsets(Loss.Kind.UNKNOWN, nowMs));
    }

    private static Loss parse(String row) throws IOException {
        String[] fields = row.split(" ", -1);
        if (fields.length == 5) {
            Loss loss = new Loss(
                    Loss.Kind.valueOf(fields[0]),
                    Long.parseLong(fields[1]),
                    Long.parseLong(fields[2]),
                    Long.parseLong(fields[3]));
            if (row.equals(rowOf(loss))) {
                return loss;
            }
        }
        throw new IOException("the row \"" + row + "\" does not match its checksum");
    }

    private static String rowOf(Loss loss) {
        String fields = loss.kind() + " " + loss.firstOffset() + " " + loss.endOffset() + " " + loss.timeMs();
        return fields + " " + CheckpointText.checksum(fields.getBytes(StandardCharsets.US_ASCII));
    }

    /**
     * Makes sure that the file is on the disk. A full disk takes only an empty file, or keeps the old one.
     *
     * @return whether the file has these losses
     */
    boolean write(List<Loss> losses) throws IOException {
        byte[] content = CheckpointText.of(losses.stream().map(LossFile::rowOf).toList());
        try {
            files.replace(path, content);
            return true;
        } catch (IOException e) {
            LOG.debug("{} cannot take the details of a loss", path, e);
            files.delete(path.resolveSibling(path.getFileName() + ".tmp"));
            files.createIfMissing(path);
            files.syncFolder(path.getParent());
            return false;
        }
    }

    void delete() throws IOException {
        files.delete(path);
        files.syncFolder(path.getParent());
    }
}
