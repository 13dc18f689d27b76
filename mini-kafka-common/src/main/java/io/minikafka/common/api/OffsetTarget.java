package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.stream.Stream;

/** The new offset in {@link AlterOffsets}, as a kind and a value. */
public final class OffsetTarget {
    /** Says what {@link #value} means. */
    public enum Kind {
        EARLIEST,
        LATEST,
        /** An offset. */
        OFFSET,
        /**
         * Milliseconds since the epoch: the first record at or after this time, or the end of the log if there is
         * none.
         */
        TIME,
        /** A number of records to add to the committed offset. It may be negative. */
        SHIFT,
        /**
         * The end of the log, for a share group that may have members and keeps its dead records. It is a target and not a field of
         * the request, because an older broker ignores unknown fields and would reset the group.
         */
        PURGE
    }

    public final Kind kind;
    /** 0 for {@link Kind#EARLIEST}, {@link Kind#LATEST} and {@link Kind#PURGE}. */
    public final long value;

    public OffsetTarget(Kind kind, long value) {
        this.kind = kind;
        this.value = value;
    }

    static OffsetTarget read(JsonObject in) {
        if (in.isString("to")) {
            switch (in.string("to")) {
                case "earliest":
                    return new OffsetTarget(Kind.EARLIEST, 0);
                case "latest":
                    return new OffsetTarget(Kind.LATEST, 0);
                case "purge":
                    return new OffsetTarget(Kind.PURGE, 0);
                default:
                    throw wrong(in);
            }
        }
        if (!in.has("to")) {
            throw wrong(in);
        }
        JsonObject to = in.object("to");
        if (Stream.of("offset", "time", "shift").filter(to::has).count() != 1) {
            throw wrong(in);
        }
        if (to.has("offset")) {
            return new OffsetTarget(Kind.OFFSET, to.int64("offset", 0, Long.MAX_VALUE));
        }
        if (to.has("time")) {
            return new OffsetTarget(Kind.TIME, to.int64("time", 0, Long.MAX_VALUE));
        }
        return new OffsetTarget(Kind.SHIFT, to.int64("shift"));
    }

    private static RuntimeException wrong(JsonObject in) {
        return in.wrong("to", "\"earliest\", \"latest\", \"purge\", {\"offset\":N}, {\"time\":MS} or {\"shift\":N}");
    }

    void writeFields(JsonGenerator out) throws IOException {
        switch (kind) {
            case EARLIEST:
                out.writeStringField("to", "earliest");
                return;
            case LATEST:
                out.writeStringField("to", "latest");
                return;
            case PURGE:
                out.writeStringField("to", "purge");
                return;
            case OFFSET:
                write(out, "offset");
                return;
            case TIME:
                write(out, "time");
                return;
            case SHIFT:
                write(out, "shift");
                return;
        }
    }

    private void write(JsonGenerator out, String name) throws IOException {
        out.writeObjectFieldStart("to");
        out.writeNumberField(name, value);
        out.writeEndObject();
    }
}
