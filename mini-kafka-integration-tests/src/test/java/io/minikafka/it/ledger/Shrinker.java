package io.minikafka.it.ledger;

import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** Delta debugging: leaves out ever smaller parts of a sequence for as long as it breaks the same rule. */
final class Shrinker {
    private Shrinker() {}

    static Run.Failure shrink(
            List<Step> sequence, Run.Failure first, Function<List<Step>, Optional<Run.Failure>> attempt) {
        Run.Failure failure = first;
        List<Step> steps = upTo(first, sequence);
        for (int part = Math.ceilDiv(steps.size(), 2); part > 0; part = part == 1 ? 0 : Math.ceilDiv(part, 2)) {
            for (int end = steps.size() - 1; end > 0; end = Math.min(end - part, steps.size() - 1)) {
                List<Step> fewer = new ArrayList<>(steps);
                fewer.subList(Math.max(0, end - part), end).clear();
                Optional<Run.Failure> again = attempt.apply(fewer)
                        .filter(other -> other.violation().rule.equals(first.violation().rule));
                if (again.isPresent()) {
                    failure = again.get();
                    steps = upTo(failure, fewer);
                }
            }
        }
        return failure;
    }

    /** Keeps the last step, which moves the clock, and so brings out a deletion that the first run has met by chance. */
    private static List<Step> upTo(Run.Failure failure, List<Step> steps) {
        List<Step> kept = new ArrayList<>(steps.subList(0, Math.min(failure.stepsTaken(), steps.size() - 1)));
        kept.add(steps.getLast());
        return kept;
    }
}
