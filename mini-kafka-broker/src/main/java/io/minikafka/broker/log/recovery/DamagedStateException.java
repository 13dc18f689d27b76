package io.minikafka.broker.log.recovery;

import io.minikafka.broker.log.sync.UnusableLogException;
import java.nio.file.Path;

/** The log of a coordinator lacks batches that were on the disk, so the state that it would load could be out of date. */
public final class DamagedStateException extends UnusableLogException {
    private static final long serialVersionUID = 1L;

    /** @param position in {@code segment}, where the batch with {@code offset} belongs */
    public DamagedStateException(Path segment, int position, long offset) {
        super("the records from offset " + offset + " on are damaged or missing at position " + position + " of "
                + segment + ", and without them the coordinator could go back to an older state. Stop the broker."
                + " If other brokers have replicas of this partition, delete its directory. Otherwise restore the"
                + " file from a backup, or give these records up with \"mini-kafka broker " + LogRepair.COMMAND + " "
                + segment.getParent() + "\"");
    }
}
