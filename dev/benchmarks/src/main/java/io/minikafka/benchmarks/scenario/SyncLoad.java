package io.minikafka.benchmarks.scenario;

import java.util.Map;

/** The loads of {@link SyncCostBenchmark}. Each is a task of the worker, with a topic of its own. */
enum SyncLoad {
    ONE("one producer that waits", "ms", "oneAtATime", 1, waiting(1)),
    SIXTEEN("16 producers that wait", Work.RATE, "oneAtATime", 6, waiting(16)),
    /** With the default buffer, a broker that syncs on the cloud volume would need half a minute for what is left at the end. */
    STREAM(
            "a stream to 1 partition",
            Work.RATE,
            "keyed",
            1,
            Map.of("values", "100", "settings", Map.of("buffer.memory", "1048576"))),
    KEYED("a stream to 200 partitions", Work.RATE, "keyed", 200, Map.of("values", "100")),
    RECEIPT(
            "p50 from send to receipt",
            "ms",
            "tail",
            1,
            Map.of("clients", 1, "rate", 2000, "settings", Map.of("linger.ms", "0"))),
    COMMITS("8 groups", "commits/s", "commits", 1, Map.of("clients", 8)),
    TRANSACTIONS("one transactional producer", "transactions/s", "transactions", 1, Map.of("perSecond", 0));

    final String text;
    final String unit;
    final int partitions;
    private final String task;

    @SuppressWarnings("ImmutableEnumChecker") // Map.of has made it
    private final Map<String, ?> parameters;

    SyncLoad(String text, String unit, String task, int partitions, Map<String, ?> parameters) {
        this.text = text;
        this.unit = unit;
        this.task = task;
        this.partitions = partitions;
        this.parameters = parameters;
    }

    private static Map<String, ?> waiting(int producers) {
        return Map.of("clients", producers, "values", "100", "settings", Map.of("linger.ms", "0"));
    }

    boolean writesMuch() {
        return this == STREAM || this == KEYED;
    }

    /** Returns the figure, in {@link #unit}. */
    double run(Stand stand) {
        Map<String, Double> answer = Work.call(stand, task, name(), parameters);
        return switch (this) {
            case ONE -> 1000 * answer.get("seconds") / answer.get("records");
            case RECEIPT -> answer.get("p50") / 1000;
            case TRANSACTIONS -> answer.get("transactions") / answer.get("seconds");
            default -> answer.get("records") / answer.get("seconds");
        };
    }
}
