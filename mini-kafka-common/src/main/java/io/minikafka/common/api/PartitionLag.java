package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.Optional;

/** The committed offset and the lag of a group in one partition. */
public final class PartitionLag implements ApiMessage {
    public final TopicPartition partition;
    /** The member id of the owner; empty if there is none. */
    public final Optional<String> owner;
    /** -1 if nothing is committed. */
    public final long committedOffset;

    public final long logEndOffset;
    /** Consumers with {@code read_committed} cannot read this offset and later ones yet. */
    public final long lastStableOffset;
    /** The number of records that are not committed: without a commit, all records of the partition. */
    public final long lag;
    /** The same for consumers with {@code read_committed}. Less than the lag if an open transaction holds them up. */
    public final long stableLag;
    /**
     * The age of the oldest record that is not committed, in ms. It is 0 if all records are committed, and empty if
     * it is unknown.
     */
    public final Optional<Long> lagMs;
    /** Empty if there is no lag, or if the leader has not found out. */
    public final Optional<UnreadRecord> unread;
    /** Only for brokers, which count records with them. */
    public final Optional<RecordNumbers> numbers;

    public PartitionLag(
            TopicPartition partition,
            Optional<String> owner,
            long committedOffset,
            long logEndOffset,
            long lastStableOffset,
            long lag,
            Optional<Long> lagMs) {
        this.partition = partition;
        this.owner = owner;
        this.committedOffset = committedOffset;
        this.logEndOffset = logEndOffset;
        this.lastStableOffset = lastStableOffset;
        this.lag = lag;
        this.stableLag = Math.max(0, lag - (logEndOffset - lastStableOffset));
        this.lagMs = lagMs;
        this.unread = Optional.empty();
        this.numbers = Optional.empty();
    }

    private PartitionLag(
            PartitionLag offsets,
            Optional<Long> lagMs,
            Optional<UnreadRecord> unread,
            Optional<RecordNumbers> numbers) {
        this.partition = offsets.partition;
        this.owner = offsets.owner;
        this.committedOffset = offsets.committedOffset;
        this.logEndOffset = offsets.logEndOffset;
        this.lastStableOffset = offsets.lastStableOffset;
        this.lag = offsets.lag;
        this.stableLag = offsets.stableLag;
        this.lagMs = lagMs;
        this.unread = unread;
        this.numbers = numbers;
    }

    static PartitionLag read(JsonObject in) {
        long logEndOffset = in.int64("logEndOffset");
        return new PartitionLag(
                        Lists.readPartition(in),
                        Optional.ofNullable(in.string("owner", null)),
                        in.int64("committedOffset"),
                        logEndOffset,
                        in.int64("lastStableOffset", 0, Long.MAX_VALUE, logEndOffset),
                        in.int64("lag"),
                        in.has("lagMs") ? Optional.of(in.int64("lagMs")) : Optional.empty())
                .withUnread(in.has("unread") ? Optional.of(UnreadRecord.read(in.object("unread"))) : Optional.empty())
                .withNumbers(
                        in.has("numbers") ? Optional.of(RecordNumbers.read(in.object("numbers"))) : Optional.empty());
    }

    public PartitionLag withLagMs(Optional<Long> newLagMs) {
        return new PartitionLag(this, newLagMs, unread, numbers);
    }

    /** Returns a copy with another first unread record. */
    public PartitionLag withUnread(Optional<UnreadRecord> newUnread) {
        return new PartitionLag(this, lagMs, newUnread, numbers);
    }

    /** Returns a copy with other record numbers. */
    public PartitionLag withNumbers(Optional<RecordNumbers> newNumbers) {
        return new PartitionLag(this, lagMs, unread, newNumbers);
    }

    /** Whether no leader has reported the end of the partition. The lag and the end offsets are then 0. */
    public boolean isLagUnknown() {
        return lag == 0 && lagMs.isEmpty();
    }

    /** Whether a {@code read_committed} consumer has read everything up to an open transaction, and waits for its end. */
    public boolean waitsForTransaction() {
        return lag > 0 && stableLag == 0;
    }

    @Override
    public void writeFields(JsonGenerator out) throws IOException {
        Lists.writePartition(out, partition);
        out.writeStringField("owner", owner.orElse(null));
        out.writeNumberField("committedOffset", committedOffset);
        out.writeNumberField("logEndOffset", logEndOffset);
        out.writeNumberField("lastStableOffset", lastStableOffset);
        out.writeNumberField("lag", lag);
        out.writeNumberField("stableLag", stableLag);
        if (lagMs.isPresent()) {
            out.writeNumberField("lagMs", lagMs.get());
        } else {
            out.writeNullField("lagMs");
        }
        if (unread.isPresent()) {
            Json.writeObject(out, "unread", unread.get(), (fields, value) -> value.writeFields(fields));
        }
        if (numbers.isPresent()) {
            Json.writeObject(out, "numbers", numbers.get(), (fields, value) -> value.writeFields(fields));
        }
        if (isLagUnknown()) {
            out.writeBooleanField("lagUnknown", true);
        }
    }
}
