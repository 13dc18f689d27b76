package io.minikafka.benchmarks.scenario;

import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Exactly-once processing: a listener on Mini Kafka beside Kafka Streams on Apache Kafka, and its two kinds of threads. */
final class ExactlyOnceBenchmark implements Benchmark {
    private static final String NAME = "exactly-once";
    private static final String PLATFORM = ", platform threads";
    private static final String COMPARED = ", virtual compared with platform threads";
    private static final List<String> PERCENTILES = List.of("p50", "p99");
    private static final int PARTITIONS = 6;
    private static final int BACKLOG_PER_SECOND = 1_000_000;

    private enum Load {
        TRIVIAL("trivial handler", 0, 1, 2),
        WAITING("handler of 5 ms", 5, 100, 10),
        TRIVIAL_100("trivial handler, concurrency 100", 0, 100, 0),
        WAITING_1000("handler of 5 ms, concurrency 1,000", 5, 1000, 0),
        DELAY("input to committed output", 0, 1, 0);

        final String text;
        final int handlerMs;
        final int handlers;
        final int factor; // of the goal; 0 without one

        Load(String text, int handlerMs, int handlers, int factor) {
            this.text = text;
            this.handlerMs = handlerMs;
            this.handlers = handlers;
            this.factor = factor;
        }
    }

    private final List<Load> loads;
    private final Map<Stand, String> backlogs = new HashMap<>();

    ExactlyOnceBenchmark() {
        this(List.of(Load.values()));
    }

    private ExactlyOnceBenchmark(List<Load> loads) {
        this.loads = loads;
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String what() {
        return "a listener beside Kafka Streams with exactly_once_v2 copies records of 100 bytes in 6 partitions, both with their"
                + " defaults, except for 100 handlers if they wait; the delay is at 1,000 records/s; loads: "
                + Loads.names(loads);
    }

    @Override
    public Benchmark only(List<String> names) {
        return new ExactlyOnceBenchmark(Loads.named(names, loads));
    }

    @Override
    public long filledBytes() {
        return 3L << 30;
    }

    @Override
    public List<Metric> metrics() {
        List<Metric> metrics = new ArrayList<>();
        for (Load load : loads) {
            if (load == Load.DELAY) {
                for (String percentile : PERCENTILES) {
                    metrics.add(Metric.lower(NAME, load.text + ", " + percentile, "µs", Goal.NONE));
                    metrics.add(Metric.lower(NAME, load.text + ", " + percentile + PLATFORM, "µs", Goal.NONE));
                }
            } else {
                metrics.add(Metric.higher(NAME, load.text, Work.RATE, Goal.factor(load.factor)));
                metrics.add(Metric.higher(NAME, load.text + PLATFORM, Work.RATE, Goal.NONE));
                metrics.add(Metric.higher(NAME, load.text + COMPARED, "times", Goal.NONE));
            }
        }
        return metrics;
    }

    @Override
    public void prepare(Stand stand) {
        String topic = Work.createTopic(stand, PARTITIONS, Map.of());
        Work.call(stand, "exactlyOnce", topic, Map.of("step", "fill", "records", backlog(stand)));
        backlogs.put(stand, topic);
    }

    @Override
    public Map<String, Double> run(Stand stand) {
        Map<String, Double> figures = new HashMap<>();
        for (Load load : loads) {
            if (stand.ours()) {
                measure(stand, load, "listener", "", figures);
                measure(stand, load, "platform", PLATFORM, figures);
                if (load != Load.DELAY) {
                    figures.put(load.text + COMPARED, figures.get(load.text) / figures.get(load.text + PLATFORM));
                }
            } else if (load == Load.DELAY || load.factor > 0) { // the other loads differ only in the listener
                measure(stand, load, "streams", "", figures);
            }
        }
        return figures;
    }

    private void measure(Stand stand, Load load, String processor, String suffix, Map<String, Double> figures) {
        String input = load == Load.DELAY ? Work.createTopic(stand, PARTITIONS, Map.of()) : backlogs.get(stand);
        String output = Work.createTopic(stand, PARTITIONS, Map.of());
        Map<String, Double> measured = Work.call(
                stand,
                "exactlyOnce",
                input,
                Map.ofEntries(
                        Map.entry("step", load == Load.DELAY ? "delay" : "rate"),
                        Map.entry("processor", processor),
                        Map.entry("output", output),
                        Map.entry("records", backlog(stand)),
                        Map.entry("handlerMs", load.handlerMs),
                        Map.entry("handlers", load.handlers),
                        Map.entry("state", stand.folder().resolve("state").toString())));
        Work.deleteTopic(stand, output);
        if (load == Load.DELAY) {
            Work.deleteTopic(stand, input);
            PERCENTILES.forEach(name -> figures.put(load.text + ", " + name + suffix, measured.get(name)));
        } else {
            figures.put(load.text + suffix, measured.get("rate"));
        }
    }

    private static int backlog(Stand stand) {
        return BACKLOG_PER_SECOND * stand.seconds();
    }
}
