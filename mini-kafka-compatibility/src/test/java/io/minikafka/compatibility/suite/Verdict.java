package io.minikafka.compatibility.suite;

import io.minikafka.compatibility.suite.Expectations.Entry;
import io.minikafka.compatibility.suite.Expectations.Kind;
import io.minikafka.compatibility.suite.Outcome.Result;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;

/**
 * Compares the outcomes of a run with the expectations.
 *
 * @param problems each of them fails the run
 */
record Verdict(int passed, int expectedFailures, int notApplicable, List<String> problems) {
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
        int expectedFailures = 0;
        int notApplicable = 0;
        for (Outcome outcome : outcomes) {
            Kind kind = expected.of(outcome.test()).map(Entry::kind).orElse(null);
            if (kind == null && outcome.result() == Result.PASSED) {
                passed++;
            } else if (kind == Kind.FAILS && outcome.result() == Result.FAILED) {
                expectedFailures++;
            } else if (kind == Kind.NOT_APPLICABLE && outcome.result() == Result.SKIPPED) {
                notApplicable++;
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
        return new Verdict(passed, expectedFailures, notApplicable, problems);
    }

    String counts() {
        return passed + " passed, " + expectedFailures + " expected failures, " + notApplicable + " not applicable, "
                + problems.size() + " unexpected";
    }
}
