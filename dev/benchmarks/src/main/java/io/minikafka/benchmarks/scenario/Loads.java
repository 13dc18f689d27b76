package io.minikafka.benchmarks.scenario;

import java.util.List;
import java.util.Locale;

/** The names of loads on the command line, which are those of their enum constants in lower case. */
final class Loads {
    private Loads() {}

    static String names(List<? extends Enum<?>> loads) {
        return String.join(", ", loads.stream().map(Loads::name).toList());
    }

    static <L extends Enum<L>> List<L> named(List<String> names, List<L> loads) {
        if (!loads.stream().map(Loads::name).toList().containsAll(names)) {
            throw new IllegalArgumentException("--loads is " + String.join(",", names) + "; allowed: " + names(loads));
        }
        return loads.stream().filter(load -> names.contains(name(load))).toList();
    }

    private static String name(Enum<?> load) {
        return load.name().toLowerCase(Locale.ROOT);
    }
}
