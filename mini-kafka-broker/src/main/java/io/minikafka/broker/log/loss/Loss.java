package io.minikafka.broker.log.loss;

import io.minikafka.broker.log.segment.SegmentFiles;
import io.minikafka.common.text.Phrases;
import java.nio.file.Path;

/**
 * Records that a replica has lost, or may have lost.
 *
 * @param firstOffset the first of them, or {@link #UNKNOWN}
 * @param endOffset the offset after the last one, or {@link #UNKNOWN}
 * @param timeMs when the loss was found
 */
public record Loss(Kind kind, long firstOffset, long endOffset, long timeMs) {
    public static final long UNKNOWN = -1;

    /** The names are stored, and {@code describeLogDirs} returns them. */
    public enum Kind {
        /** The log ends before an offset that was on the disk. */
        END,
        /** The first segments are missing. */
        START,
        /** Recovery has set aside the batches after a damage or a gap. */
        SET_ASIDE,
        /** Recovery or {@code accept-loss} has removed invalid bytes. */
        DAMAGED,
        /** The journal was damaged or missing. */
        JOURNAL,
        /** The directory of a log was missing, and no checkpoint says how far it went. */
        DIRECTORY,
        /** A leader was elected that may lack committed records. */
        ELECTION,
        /** The file of a loss is empty or damaged. Earlier releases left it empty, and so does a full disk. */
        UNKNOWN,
        /** A crash explains the loss, and the flush policy allows it. Coordinators have to know of it, but it is not reported. */
        UNSYNCED;

        public String text() {
            return Phrases.word(this);
        }
    }

    public static Loss withoutOffsets(Kind kind, long timeMs) {
        return new Loss(kind, UNKNOWN, UNKNOWN, timeMs);
    }

    /** Whether both describe the same records. A start that is repeated finds them again. */
    boolean isSameAs(Loss other) {
        return kind == other.kind && firstOffset == other.firstOffset && endOffset == other.endOffset;
    }

    /** The loss in words, for the partition in {@code folder}. */
    public String describe(Path folder) {
        return switch (kind) {
            case END ->
                "it begins again at offset " + firstOffset + ", although it had records up to offset "
                        + (endOffset - 1);
            case START -> missingSegment(firstOffset, endOffset, folder);
            case SET_ASIDE ->
                "recovery has found records missing or damaged, and has set aside any later ones as *"
                        + SegmentFiles.SET_ASIDE + range();
            case DAMAGED -> "recovery has taken damaged records out of it" + range();
            case JOURNAL -> "it may have lost records, because the journal was damaged or missing";
            case DIRECTORY -> "its directory was missing, so it begins at offset 0; records that it had are lost";
            case ELECTION ->
                "no replica was left that surely had all records, so it may have lost some in an election"
                        + nextOffset();
            case UNKNOWN -> "it may have lost records, but the details were not stored or are damaged";
            case UNSYNCED -> "a crash has removed writes that were not synced" + range();
        };
    }

    /** Describes offsets for which {@code folder} has no segment. */
    public static String missingSegment(long firstOffset, long endOffset, Path folder) {
        return "offsets " + firstOffset + " to " + (endOffset - 1)
                + " are missing: no segment has them. Consumers skip them. To bring them back, stop the broker and"
                + " put the missing segment into " + folder;
    }

    private String range() {
        return endOffset == UNKNOWN
                ? " (from offset " + firstOffset + " on)"
                : " (within offsets " + firstOffset + " to " + (endOffset - 1) + ")";
    }

    private String nextOffset() {
        if (firstOffset == UNKNOWN) {
            return "";
        }
        return firstOffset == 0 ? "; it begins again at offset 0" : "; it goes on at offset " + firstOffset;
    }
}
