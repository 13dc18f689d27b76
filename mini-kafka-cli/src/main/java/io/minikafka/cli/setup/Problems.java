package io.minikafka.cli.setup;

import io.minikafka.cli.failure.CliException;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.cli.terminal.Streams;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.error.BrokerException;
import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Set;

/** Collects what is wrong with a file, so that one run reports all of it. */
final class Problems {
    /** For a problem with something that the file omits. */
    static final int NO_LINE = 0;

    private static final int MAX_SHOWN = 100;

    private final String file;
    private final Set<Problem> found = new LinkedHashSet<>();

    private record Problem(int line, String text) {}

    Problems(String file) {
        this.file = file;
    }

    void add(int line, String text) {
        found.add(new Problem(line, text));
    }

    boolean isEmpty() {
        return found.isEmpty();
    }

    /** Runs a local check that throws if a value is wrong. */
    void check(int line, Runnable check) {
        try {
            check.run();
        } catch (BrokerException | ConfigException e) {
            add(line, e.getMessage());
        }
    }

    /** Prints the problems, and ends the command if there are any. */
    void requireNone(Streams streams) {
        if (found.isEmpty()) {
            return;
        }
        found.stream()
                .sorted(Comparator.comparingInt(Problem::line))
                .limit(MAX_SHOWN)
                .map(one -> file + (one.line == NO_LINE ? "" : ":" + one.line) + ": " + one.text)
                .forEach(streams::note);
        throw CliException.usage(file + " has " + Amount.count(found.size(), "problem"), "nothing was changed");
    }
}
