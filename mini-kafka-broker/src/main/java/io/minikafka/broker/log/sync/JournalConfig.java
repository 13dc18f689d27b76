package io.minikafka.broker.log.sync;

/**
 * When logs use the journal.
 *
 * @param minLogs so many waiting logs, or more, share one fsync of the journal; 0 for never
 * @param fileBytes the size at which a file of the journal is finished
 */
public record JournalConfig(int minLogs, int fileBytes) {
    public static final JournalConfig NONE = from(0);

    public static JournalConfig from(int minLogs) {
        return new JournalConfig(minLogs, 128 << 20);
    }
}
