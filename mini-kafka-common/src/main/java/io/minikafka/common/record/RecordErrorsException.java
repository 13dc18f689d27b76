package io.minikafka.common.record;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.List;

/** A batch is refused because some of its records break the {@link RecordRules}. Its other records may be sent again. */
public final class RecordErrorsException extends BrokerException {
    /** The most records that are listed. A small compressed batch can have millions. */
    public static final int MAX_ERRORS = 10_000;

    private static final long serialVersionUID = 1L;

    private final transient List<RecordError> errors;

    /** A record, by its position in the batch from 0, and what is wrong with it. */
    public static final class RecordError {
        public final int index;
        public final String message;

        RecordError(int index, String message) {
            this.index = index;
            this.message = message;
        }
    }

    RecordErrorsException(ErrorCode code, String message, List<RecordError> errors) {
        super(code, message);
        this.errors = List.copyOf(errors);
    }

    /** The first {@link #MAX_ERRORS} records at fault, in their order. */
    public List<RecordError> errors() {
        return errors;
    }
}
