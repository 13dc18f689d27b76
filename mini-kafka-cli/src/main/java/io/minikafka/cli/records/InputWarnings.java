package io.minikafka.cli.records;

import io.minikafka.cli.terminal.SafeText;
import java.io.PrintStream;
import java.util.HashSet;
import java.util.Set;

/** Tells of input that a command can take, but that may not be what the user meant. Names each cause once, however often it is read. */
final class InputWarnings {
    private static final int MAX_CAUSES = 20;

    private final PrintStream err;
    private final String command;
    private final Set<String> told = new HashSet<>();

    InputWarnings(PrintStream err, String command) {
        this.command = command;
        this.err = err;
    }

    /** @param cause goes on from the place, such as "is not UTF-8" */
    void tell(RecordSource.Place place, String cause) {
        tell(place.toString(), cause, "");
    }

    /** @param detail goes on from the cause, and does not make it another one */
    void tell(String place, String cause, String detail) {
        print(cause, place + " " + cause + detail);
    }

    void tell(String warning) {
        print(warning, warning);
    }

    /** For the loss of records, which other warnings must not crowd out. */
    void tellAlways(String warning) {
        err.println(SafeText.of("mini-kafka " + command + ": " + warning));
    }

    private void print(String cause, String warning) {
        if (told.size() < MAX_CAUSES && told.add(cause)) {
            tellAlways(warning);
        }
    }
}
