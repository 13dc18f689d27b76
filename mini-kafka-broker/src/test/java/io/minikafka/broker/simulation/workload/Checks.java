package io.minikafka.broker.simulation.workload;

import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An assertion that is cheap enough for every record, and that loads no library into the simulation's JVM. */
public final class Checks {
    private Checks() {}

    /** Joins the parts of the message with spaces. */
    public static void check(boolean condition, Object... message) {
        if (!condition) {
            throw new AssertionError(Stream.of(message).map(String::valueOf).collect(Collectors.joining(" ")));
        }
    }
}
