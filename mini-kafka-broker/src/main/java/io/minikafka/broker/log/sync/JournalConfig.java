package io.minikafka.broker.log.sync;

/**
 * How logs use the journal.
 *
 * @param filledBytes the size of a new file; 0 for no journal
 * @param maxFileBytes the size at which a file is finished, even before the next checkpoint
 * @param thread writes the journal and nothing else, so that no frame waits for the fsync of a segment
 * @param loops write it themselves while the disk is fast
 */
public record JournalConfig(int filledBytes, int maxFileBytes, FlushThreads thread, WriteLoops loops) {
    public static final JournalConfig NONE = from(0, FlushThreads.NONE, new WriteLoops());

    public static JournalConfig from(int filledBytes, FlushThreads thread, WriteLoops loops) {
        return new JournalConfig(filledBytes, 128 << 20, thread, loops);
    }
}
