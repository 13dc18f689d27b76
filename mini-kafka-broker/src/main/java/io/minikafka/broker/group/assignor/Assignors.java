package io.minikafka.broker.group.assignor;

import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/** The table of assignors. */
public final class Assignors {
    public static final Assignor DEFAULT = new UniformAssignor();

    private static final List<Assignor> ALL = List.of(DEFAULT, new RangeAssignor());

    private Assignors() {}

    public static Optional<Assignor> of(String name) {
        return ALL.stream().filter(assignor -> assignor.name().equals(name)).findFirst();
    }

    public static List<String> names() {
        return ALL.stream().map(Assignor::name).toList();
    }

    /** The assignor with most votes; the default if there are no votes, or equally many for several. */
    public static Assignor mostNamed(Collection<String> votesByName) {
        Map<String, Integer> votes = new TreeMap<>();
        votesByName.forEach(name -> votes.merge(name, 1, Integer::sum));
        int most = votes.values().stream().mapToInt(Integer::intValue).max().orElse(0);
        List<String> winners =
                votes.keySet().stream().filter(name -> votes.get(name) == most).toList();
        return winners.size() == 1 ? of(winners.get(0)).orElse(DEFAULT) : DEFAULT;
    }
}
