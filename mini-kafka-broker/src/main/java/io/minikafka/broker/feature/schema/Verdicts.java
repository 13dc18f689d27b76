package io.minikafka.broker.feature.schema;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The results of the slow compatibility checks of one request. The rules never wait for such a check. They end with a {@link
 * SlowCheckException}, and decide again on the current state when the result is here.
 *
 * <p>Threads: one at a time; futures hand it over.
 */
final class Verdicts {
    private final Map<CompatibilityCheck.Inputs, List<String>> known = new HashMap<>();

    /** The decision needs the result of a check that is not quick. */
    static final class SlowCheckException extends RuntimeException {
        private static final long serialVersionUID = 1L;

        final transient CompatibilityCheck check;

        private SlowCheckException(CompatibilityCheck check) {
            super(null, null, false, false);
            this.check = check;
        }
    }

    List<String> reasons(CompatibilityCheck check, SchemaParser parser) {
        List<String> reasons = known.get(check.inputs());
        return reasons != null ? reasons : check.quickReasons(parser).orElseThrow(() -> new SlowCheckException(check));
    }

    /** Runs the check, however long it takes. */
    void add(CompatibilityCheck check, SchemaParser parser) {
        known.put(check.inputs(), check.reasons(parser));
    }
}
