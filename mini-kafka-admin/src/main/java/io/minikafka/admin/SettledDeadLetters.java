package io.minikafka.admin;

/** The outcome of {@link Admin#settleDeadLetters}. Immutable. */
public final class SettledDeadLetters {
    private final long records;
    private final long skipped;

    SettledDeadLetters(long records, long skipped) {
        this.records = records;
        this.skipped = skipped;
    }

    /** The dead letters that were copied or discarded. It lacks those of a step whose response was lost. */
    public long records() {
        return records;
    }

    /** The selected dead letters that have no copy of their record, or come from a topic that the queue does not read. */
    public long skipped() {
        return skipped;
    }

    @Override
    public String toString() {
        return records + " dead letters, " + skipped + " skipped";
    }
}
