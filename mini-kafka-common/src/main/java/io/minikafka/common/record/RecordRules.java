package io.minikafka.common.record;

import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.error.ErrorDetail;
import io.minikafka.common.record.RecordErrorsException.RecordError;
import io.minikafka.common.record.RecordInput.Window;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** What the configs of a topic require of each record. Immutable. */
public final class RecordRules {
    /** Allows all timestamps, and records without a key. */
    public static final RecordRules NONE = new RecordRules("any log", Long.MIN_VALUE, Long.MAX_VALUE, false);

    private static final String NO_KEY =
            " has no key; allowed: records with a key, as the topic is compacted (cleanup.policy)";

    private final String log;
    private final long oldestTimestamp;
    private final long newestTimestamp;
    private final boolean keyed;
    private final Check check; // null for none

    /** A rule that reads key, value or headers. */
    @FunctionalInterface
    public interface Check {
        /** What is wrong with the current record, as the rest of "the record …"; null if nothing is. */
        String problem(RecordCursor record);

        /** The config that the current record breaks, if it has a problem. */
        default Optional<String> setting(RecordCursor record) {
            return Optional.empty();
        }
    }

    /**
     * Creates the rules of one log.
     *
     * @param log the name of the log, for messages
     * @param oldestTimestamp the earliest allowed timestamp in ms since the epoch; a record without a timestamp is
     *     always allowed
     * @param newestTimestamp the latest allowed timestamp
     * @param keyed whether each record needs a key
     */
    public RecordRules(String log, long oldestTimestamp, long newestTimestamp, boolean keyed) {
        this(log, oldestTimestamp, newestTimestamp, keyed, null);
    }

    private RecordRules(String log, long oldestTimestamp, long newestTimestamp, boolean keyed, Check check) {
        this.log = log;
        this.oldestTimestamp = oldestTimestamp;
        this.newestTimestamp = newestTimestamp;
        this.keyed = keyed;
        this.check = check;
    }

    /** These rules, and one more. */
    public RecordRules and(Check added) {
        return new RecordRules(log, oldestTimestamp, newestTimestamp, keyed, added);
    }

    /** Without a {@link Check}, the cursor holds no whole record of a compressed batch. */
    RecordCursor cursor(RecordBatch batch, InflateBudget budget) {
        return new RecordCursor(batch, budget, readContent() ? Window.WHOLE_RECORDS : Window.BLOCKS);
    }

    boolean allow(RecordCursor record) {
        return allowTimestamp(record.timestamp()) && allowKey(record) && problem(record) == null;
    }

    /** Whether a {@link Check} has to see each record. */
    boolean readContent() {
        return check != null;
    }

    /** Whether the rules other than a {@link Check} allow a record. */
    boolean allowWithoutContent(long timestamp, boolean hasKey) {
        return allowTimestamp(timestamp) && (hasKey || !keyed);
    }

    private String problem(RecordCursor record) {
        return check == null ? null : check.problem(record);
    }

    private boolean allowTimestamp(long timestamp) {
        return (timestamp >= oldestTimestamp || timestamp == RecordBatch.NO_TIMESTAMP) && timestamp <= newestTimestamp;
    }

    private boolean allowKey(RecordCursor record) {
        return !keyed || record.hasKey();
    }

    /**
     * Reads the rest of a batch, and lists the records that are not allowed. As in Kafka, a missing key counts before a
     * timestamp, and the code is INVALID_TIMESTAMP if any record is listed for its timestamp, otherwise INVALID_RECORD.
     *
     * @param records at the first record that is not allowed
     * @param first the position of that record in the batch
     */
    RecordErrorsException refuse(RecordCursor records, int first) {
        String timestamps = "; allowed: " + allowedTimestamps()
                + " (message.timestamp.before.max.ms, message.timestamp.after.max.ms)";
        String message = "record " + first + " of a batch for " + log
                + (!allowKey(records)
                        ? NO_KEY
                        : allowTimestamp(records.timestamp())
                                ? " " + problem(records)
                                : " has timestamp " + shown(records.timestamp()) + timestamps);
        Optional<String> setting =
                allowWithoutContent(records.timestamp(), records.hasKey()) ? check.setting(records) : Optional.empty();
        // All records share these two, so that a batch of bad records costs little more than a good one.
        String noKey = "the record for " + log + NO_KEY;
        String wrongTimestamp = "the record for " + log + " has a timestamp out of range" + timestamps;
        List<RecordError> errors = new ArrayList<>();
        ErrorCode code = ErrorCode.INVALID_RECORD;
        int index = first;
        do {
            if (!allowKey(records)) {
                errors.add(new RecordError(index, noKey));
            } else if (!allowTimestamp(records.timestamp())) {
                errors.add(new RecordError(index, wrongTimestamp));
                code = ErrorCode.INVALID_TIMESTAMP;
            } else {
                String problem = problem(records);
                if (problem != null) {
                    errors.add(new RecordError(index, "the record for " + log + " " + problem));
                }
            }
            index++;
        } while (errors.size() < RecordErrorsException.MAX_ERRORS && records.next());
        RecordErrorsException refusal = new RecordErrorsException(code, message, errors);
        setting.ifPresent(name -> refusal.with(ErrorDetail.SETTING, name));
        return refusal;
    }

    private String allowedTimestamps() {
        if (oldestTimestamp <= 0) {
            return "up to " + shown(newestTimestamp);
        }
        return "from " + shown(oldestTimestamp)
                + (newestTimestamp == Long.MAX_VALUE ? " on" : " to " + shown(newestTimestamp));
    }

    /** For example {@code 1700000000000 (2023-11-14T22:13:20Z)}. */
    private static String shown(long timestamp) {
        return timestamp + " (" + Instant.ofEpochMilli(timestamp) + ")";
    }
}
