package io.minikafka.compatibility.suite;

import io.minikafka.compatibility.suite.Expectations.Entry;
import io.minikafka.compatibility.suite.Expectations.Kind;
import io.minikafka.compatibility.suite.Outcome.Result;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.Optional;

/**
 * Compares the outcomes of a run with the expectations.
 *
 * @param mayFail they count neither as passed nor as failed, however they have ended
 * @param problems each of them fails the run
 */
record Verdict(int passed, int expectedFailures, int mayFail, int notApplicable, List<String> problems) {
    /**
     * Judges a run.
     *
     * @param all the methods of the whole suite
     * @param chosen the methods that were to run
     */
    static Verdict of(
            Expectations expected, Collection<TestId> all, Collection<TestId> chosen, Collection<Outcome> outcomes) {
        List<String> problems = new ArrayList<>();
        int passed = 0;
        List<Kind> explained = new ArrayList<>();
        for (Outcome outcome : outcomes) {
            Optional<Entry> entry = expected.of(outcome.test());
            if (entry.isEmpty() && outcome.result() == Result.PASSED) {
                passed++;
            } else if (entry.isPresent() && entry.get().explains(outcome)) {
                explained.add(entry.get().kind());
            } else if (entry.isPresent() && outcome.result() == Result.FAILED) {
                problems.add("unexpectedly " + outcome + "; " + Expectations.FILE + " has \""
                        + entry.get().message() + "\"");
            } else {
                problems.add("unexpectedly " + outcome);
            }
        }
        for (TestId method : chosen) {
            if (outcomes.stream().map(Outcome::test).noneMatch(method::includes)) {
                problems.add(method + " did not run");
            }
        }
        for (Entry entry : expected.entries()) {
            // Only a run shows how many invocations a method has.
            TestId methods = entry.tests().withInvocation(0);
            if (all.stream().noneMatch(methods::includes)
                    || (chosen.contains(methods)
                            && outcomes.stream().map(Outcome::test).noneMatch(entry.tests()::includes))) {
                problems.add(Expectations.FILE + " lists " + entry.tests() + ", which is no test");
            }
        }
        return new Verdict(
                passed,
                Collections.frequency(explained, Kind.FAILS),
                Collections.frequency(explained, Kind.MAY_FAIL),
                Collections.frequency(explained, Kind.NOT_APPLICABLE),
                problems);
    }

    String counts() {
        return passed + " passed, " + expectedFailures + " expected failures, " + mayFail + " that may fail, "
                + notApplicable + " not applicable, " + problems.size() + " unexpected";
    }
}
