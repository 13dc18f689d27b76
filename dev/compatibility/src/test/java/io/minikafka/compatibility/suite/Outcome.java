package io.minikafka.compatibility.suite;

/**
 * How one invocation of a test has ended.
 *
 * @param detail why it has failed or was skipped, in one line
 */
record Outcome(TestId test, Result result, String detail) {
    enum Result {
        PASSED,
        FAILED,
        SKIPPED
    }

    static Outcome parse(String line) {
        String[] parts = line.split(" ", 3);
        return new Outcome(TestId.parse(parts[1]), Result.valueOf(parts[0]), parts[2]);
    }

    @Override
    public String toString() {
        return result + " " + test + " " + detail;
    }
}
