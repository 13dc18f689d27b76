package io.minikafka.consumer;

import io.minikafka.common.api.Acknowledge;

/** A record that a share consumer holds, or a range of offsets without readable records. On the polling thread. */
final class Delivery<K, V> {
    enum State {
        /** A poll has not returned it yet. */
        NEW,
        /** The application has it. */
        RETURNED,
        /** Its lock was renewed; the next poll returns it again. */
        RENEWED,
        /** A renewal has failed. No poll returns it, but the application may still try to acknowledge it. */
        LAPSED,
        /** The consumer does not hold it any more. */
        GONE
    }

    final long first;
    final long last;
    final ConsumerRecord<K, V> record; // null if there is none
    final RuntimeException failure; // null unless the records cannot be read
    State state;
    Acknowledge.Type decision; // null while there is none to send
    long delayMs = Acknowledge.BACKOFF;
    String reason = "";
    boolean reported = true; // whether the callback hears of the decision

    private Delivery(long first, long last, ConsumerRecord<K, V> record, RuntimeException failure, State state) {
        this.first = first;
        this.last = last;
        this.record = record;
        this.failure = failure;
        this.state = state;
    }

    static <K, V> Delivery<K, V> of(ConsumerRecord<K, V> record) {
        return new Delivery<>(record.offset(), record.offset(), record, null, State.NEW);
    }

    static <K, V> Delivery<K, V> unreadable(long first, long last, RuntimeException failure) {
        return new Delivery<>(first, last, null, failure, State.NEW);
    }

    /** Compaction has removed these records. */
    static <K, V> Delivery<K, V> gap(long first, long last) {
        Delivery<K, V> gap = new Delivery<>(first, last, null, null, State.RETURNED);
        gap.decision = Acknowledge.Type.GAP;
        gap.reported = false;
        return gap;
    }

    void decide(Acknowledge.Type type, long newDelayMs, String newReason) {
        decision = type;
        delayMs = newDelayMs;
        reason = newReason;
    }

    /** Releases the record. The callback does not hear of it, because a success would look as if it had been processed. */
    void giveBack(long newDelayMs) {
        decide(Acknowledge.Type.RELEASE, newDelayMs, "");
        reported = false;
    }

    /** Whether one range can have the decisions of this delivery and of the next one. */
    boolean isContinuedBy(Delivery<K, V> next) {
        return next.first == last + 1
                && next.decision == decision
                && next.reported == reported
                && next.delayMs == delayMs
                && next.reason.equals(reason);
    }
}
