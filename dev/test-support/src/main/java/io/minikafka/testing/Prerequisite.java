package io.minikafka.testing;

import static org.junit.jupiter.api.Assertions.fail;
import static org.junit.jupiter.api.Assumptions.abort;

/** A program or a built file that a test needs. Without it, the test is skipped, or fails with {@code -Dminikafka.tools=required}. */
public final class Prerequisite {
    private Prerequisite() {}

    public static void require(boolean isPresent, String whatIsMissing) {
        if (!isPresent) {
            missing(whatIsMissing);
        }
    }

    /** Never returns. */
    @SuppressWarnings("TypeParameterUnusedInFormals") // like JUnit's fail, it can stand in for any value
    public static <T> T missing(String message) {
        return System.getProperty("minikafka.tools", "").equals("required") ? fail(message) : abort(message);
    }
}
