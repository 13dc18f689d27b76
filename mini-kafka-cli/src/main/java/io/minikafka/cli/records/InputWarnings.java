package io.minikafka.cli.records;

import io.minikafka.cli.terminal.SafeText;
import java.io.PrintStream;
import java.util.HashSet;
import java.util.Set;

/** Tells of input that can be written, but may not be what the user meant. Names each cause once, however often it is read. */
final class InputWarnings {
    private static final int MAX_CAUSES = 20;

    private final PrintStream err;
    private final Set<String> told = new HashSet<>();

    InputWarnings(PrintStream err) {
        this.err = err;
    }

    /** @param cause goes on from the place, such as "is not UTF-8" */
    void tell(RecordSource.Place place, String cause) {
        if (told.size() < MAX_CAUSES && told.add(cause)) {
            err.println(SafeText.of("mini-kafka produce: " + place + " " + cause));
        }
    }
}
