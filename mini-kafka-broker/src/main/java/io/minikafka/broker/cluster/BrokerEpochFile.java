package io.minikafka.broker.cluster;

import io.minikafka.broker.storage.DataFolder;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.NoSuchFileException;
import java.nio.file.Path;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The file {@code broker-epoch}: the last registration of a data directory. If the controller knows a later one, the directory is
 * an old copy, and lacks records although it was closed cleanly. Apache Kafka does the same (KIP-966).
 *
 * <p>Threads: the one that starts the broker.
 */
record BrokerEpochFile(DataFolder folder) {
    private static final Logger LOG = LoggerFactory.getLogger(BrokerEpochFile.class);

    private Path file() {
        return folder.path().resolve(DataFolder.BROKER_EPOCH);
    }

    /** Returns 0 if there is no such file, or if it is damaged. */
    long read() {
        try {
            String text = new String(folder.files().read(file()), StandardCharsets.US_ASCII).strip();
            return text.matches("[0-9]{1,18}") ? Long.parseLong(text) : 0;
        } catch (NoSuchFileException e) {
            return 0;
        } catch (IOException e) {
            LOG.warn("{} cannot be read, so this directory is taken for an old copy: {}", file(), e.toString());
            return 0;
        }
    }

    /** A failure is on the safe side: the next start is taken for that of a copy. */
    void write(long epoch) {
        try {
            folder.files().replace(file(), (epoch + "\n").getBytes(StandardCharsets.US_ASCII));
        } catch (IOException e) {
            LOG.warn("{} could not be written: {}", file(), e.toString());
        }
    }
}
