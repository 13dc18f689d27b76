package io.minikafka.broker.storage;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Writes and syncs one byte, so that the {@link DiskWatch} of an idle node knows its disk too. That includes the metadata log, whose files it does
 * not see.
 */
public record DiskProbe(DataFolder folder) implements Runnable {
    private static final Logger LOG = LoggerFactory.getLogger(DiskProbe.class);
    private static final String FILE = ".disk-probe";

    @Override
    public void run() {
        Path file = folder.path().resolve(FILE);
        try (FileChannel channel = folder.files().open(file, StandardOpenOption.CREATE, StandardOpenOption.WRITE)) {
            FileSystem.writeFully(channel, ByteBuffer.allocate(1), 0);
            channel.force(false);
        } catch (IOException e) { // only the time matters; the logs report a full or failing disk
            LOG.debug("{} cannot be written: {}", file, e.toString());
        }
    }
}
