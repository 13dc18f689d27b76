package io.minikafka.it.ledger;

/** A record that was acknowledged or committed, or that the broker has written as a copy of such a record. */
final class Entry {
    final Partition partition;
    final long offset;
    final String key;
    final String value;

    /** By the broker's clock, as is {@code dueMs}. */
    long writtenMs;

    /** When a queue may deliver it, or {@link Delay#UNREADABLE}. */
    long dueMs;

    /** Null unless it is in an automatic dead-letter topic, and so only for the readers of this topic. */
    Topic source;

    /** Whether the auditor has read it once. */
    boolean isSeen;

    /** A reason that has applied since the clock last moved. The broker may still act on it. Null if there is none. */
    Reason excuse;

    /** Null while it is readable. */
    Reason deletedFor;

    Entry(Partition partition, long offset, String key, String value) {
        this.partition = partition;
        this.offset = offset;
        this.key = key;
        this.value = value;
    }

    Topic topic() {
        return partition.topic;
    }

    boolean isReadable() {
        return deletedFor == null;
    }

    /** Whether no open transaction hides it from readers. */
    boolean isStable() {
        return offset < partition.stableEnd;
    }

    @Override
    public String toString() {
        return value.strip() + " at offset " + offset + " of " + partition;
    }
}
