package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.List;

/** How far the brokers have applied the metadata, as the controller knows it. An offset is a version of the metadata plus one. */
public final class QuorumState implements ApiMessage {
    /** For an offset or a time, if the controller has not heard of the broker. */
    public static final long UNKNOWN = -1;

    /** The broker id of the controller. */
    public final int leaderId;
    /** Raft's term. */
    public final long leaderEpoch;

    public final long highWatermark;
    public final List<Replica> voters;
    /** The brokers that do not vote. */
    public final List<Replica> observers;

    public QuorumState(
            int leaderId, long leaderEpoch, long highWatermark, List<Replica> voters, List<Replica> observers) {
        this.leaderId = leaderId;
        this.leaderEpoch = leaderEpoch;
        this.highWatermark = highWatermark;
        this.voters = List.copyOf(voters);
        this.observers = List.copyOf(observers);
    }

    static QuorumState read(JsonObject in) {
        return new QuorumState(
                in.int32("leaderId"),
                in.int64("leaderEpoch"),
                in.int64("highWatermark"),
                in.list("voters", Replica::read),
                in.list("observers", Replica::read));
    }

    @Override
    public void writeFields(JsonGenerator out) throws IOException {
        out.writeNumberField("leaderId", leaderId);
        out.writeNumberField("leaderEpoch", leaderEpoch);
        out.writeNumberField("highWatermark", highWatermark);
        Lists.write(out, "voters", voters);
        Lists.write(out, "observers", observers);
    }

    /** The position of one broker. */
    public static final class Replica implements ApiMessage {
        public final int id;
        public final long logEndOffset;
        /** When its last heartbeat came, in ms since 1970. */
        public final long lastFetchMs;
        /** When it last had all metadata, in ms since 1970. */
        public final long lastCaughtUpMs;

        public Replica(int id, long logEndOffset, long lastFetchMs, long lastCaughtUpMs) {
            this.id = id;
            this.logEndOffset = logEndOffset;
            this.lastFetchMs = lastFetchMs;
            this.lastCaughtUpMs = lastCaughtUpMs;
        }

        static Replica read(JsonObject in) {
            return new Replica(
                    in.int32("id"), in.int64("logEndOffset"), in.int64("lastFetchMs"), in.int64("lastCaughtUpMs"));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeNumberField("id", id);
            out.writeNumberField("logEndOffset", logEndOffset);
            out.writeNumberField("lastFetchMs", lastFetchMs);
            out.writeNumberField("lastCaughtUpMs", lastCaughtUpMs);
        }
    }
}
