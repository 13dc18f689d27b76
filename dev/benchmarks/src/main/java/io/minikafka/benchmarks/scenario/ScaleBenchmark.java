package io.minikafka.benchmarks.scenario;

import io.minikafka.admin.Execution;
import io.minikafka.admin.MiniKafkaAdmin;
import io.minikafka.admin.NewTopic;
import io.minikafka.benchmarks.result.Goal;
import io.minikafka.benchmarks.result.Metric;
import io.minikafka.benchmarks.system.BrokerSystem;
import io.minikafka.benchmarks.system.MiniKafka;
import io.minikafka.benchmarks.system.Pause;
import io.minikafka.benchmarks.system.Server;
import io.minikafka.benchmarks.worker.WorkerProcess;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;

/** How the times and the memory of one broker grow from 1,000 to 10,000 partitions, with fewer open files than that. */
final class ScaleBenchmark implements Benchmark {
    private static final String NAME = "scale";
    private static final int FEW = 1_000;
    private static final int MANY = 10_000;
    private static final int OPEN_FILES = 4096;
    private static final int PARTITIONS_OF_SMALL_TOPIC = 10;
    private static final int IDLE_MS = 5000;
    private static final int MAX_SETTLING_MS = 60_000;
    private static final int SETTLED_CPU_PERCENT = 2;
    private static final String TOPIC = "wide";
    private static final String IDLE = "idle CPU, 10000";

    private enum Figure {
        CREATE("create one topic"),
        OURS("write and read, our clients"),
        METADATA("metadata"),
        SCRAPE("scrape"),
        AFTER_KILL("ready after kill -9", "s", 4),
        KAFKAS("write and read, Kafka's clients"),
        MEMORY("peak memory", "MB", 400),
        STOP("stop"),
        START("start"),
        DELETE("delete"),
        CREATE_MANY("create many topics");

        private final String title;
        private final String unit;
        private final double limitOfMany; // 0 if there is none

        Figure(String title) {
            this(title, "s", 0);
        }

        Figure(String title, String unit, double limitOfMany) {
            this.title = title;
            this.unit = unit;
            this.limitOfMany = limitOfMany;
        }

        String with(int partitions) {
            return title + ", " + partitions;
        }

        String growth() {
            return title + ", growth";
        }
    }

    @Override
    public String name() {
        return NAME;
    }

    @Override
    public String what() {
        return "one broker with a heap of 256 MB and 4,096 open files, with 1,000 and 10,000 partitions; each gets a"
                + " record before kill -9 and one before the stop; the many topics have 10 partitions each";
    }

    @Override
    public List<Metric> metrics() {
        List<Metric> metrics = new ArrayList<>();
        for (Figure figure : Figure.values()) {
            metrics.add(Metric.lower(NAME, figure.with(MANY), figure.unit, Goal.limit(figure.limitOfMany)));
            metrics.add(Metric.lower(NAME, figure.growth(), "ratio", Goal.limit(12)));
        }
        metrics.add(Metric.lower(NAME, IDLE, "% of a core", Goal.NONE));
        return metrics;
    }

    @Override
    public List<BrokerSystem> peers() {
        return List.of();
    }

    @Override
    public Map<String, Goal> baselineGoals() {
        return Map.of(Figure.AFTER_KILL.with(MANY), Goal.factor(1.5));
    }

    @Override
    public boolean warmsUp() {
        return false;
    }

    @Override
    public Map<String, Double> run(Stand stand) throws IOException {
        Map<String, Double> figures = new HashMap<>();
        try (WorkerProcess kafkas = new WorkerProcess("kafka", Stand.HEAP, stand.logFile("kafka-worker"))) {
            new Round(stand, FEW, figures).run(kafkas);
            new Round(stand, MANY, figures).run(kafkas);
        }
        for (Figure figure : Figure.values()) {
            figures.put(figure.growth(), figures.get(figure.with(MANY)) / figures.remove(figure.with(FEW)));
        }
        return figures;
    }

    private interface Step {
        void run() throws IOException;
    }

    /** The life of a broker with so many partitions. */
    private static final class Round {
        private final Stand stand;
        private final int partitions;
        private final Map<String, Double> figures;
        private Server server;

        Round(Stand stand, int partitions, Map<String, Double> figures) {
            this.stand = stand;
            this.partitions = partitions;
            this.figures = figures;
        }

        void run(WorkerProcess kafkas) throws IOException {
            Path folder = stand.newFolder();
            server = stand.keep(((MiniKafka) stand.system()).startWithFewFiles(folder, OPEN_FILES))
                    .awaitListening();
            try (MiniKafkaAdmin admin = admin()) {
                time(
                        Figure.CREATE,
                        () -> admin.createTopic(new NewTopic(TOPIC, partitions)).join());
                time(Figure.METADATA, () -> admin.describeTopic(TOPIC).join());
            }
            time(Figure.OURS, () -> writeAndRead(stand.worker(), 1));
            time(Figure.SCRAPE, this::scrape);
            notePeak();
            server.kill();
            time(Figure.AFTER_KILL, this::startAgain);
            time(Figure.KAFKAS, () -> writeAndRead(kafkas, 2));
            notePeak();
            time(Figure.STOP, server::close);
            time(Figure.START, this::startAgain);
            if (partitions == MANY) {
                measureIdle();
            }
            try (MiniKafkaAdmin admin = admin()) {
                time(Figure.DELETE, () -> admin.deleteTopic(TOPIC).join());
                time(Figure.CREATE_MANY, () -> createMany(admin));
            }
            notePeak();
            server.kill();
            Folders.delete(folder);
        }

        private MiniKafkaAdmin admin() {
            MiniKafkaAdmin admin = new MiniKafkaAdmin(Map.of("bootstrap.servers", server.address()));
            admin.listTopics().join(); // connects
            return admin;
        }

        private void createMany(MiniKafkaAdmin admin) {
            List<NewTopic> topics = IntStream.range(0, partitions / PARTITIONS_OF_SMALL_TOPIC)
                    .mapToObj(i -> new NewTopic("small-" + i, PARTITIONS_OF_SMALL_TOPIC))
                    .toList();
            admin.createTopics(topics, Execution.APPLY).all().join();
        }

        /** Ready means that a client gets an answer. */
        private void startAgain() {
            server = stand.keep(server.startAgain()).awaitListening();
            admin().close();
        }

        private void writeAndRead(WorkerProcess clients, int records) {
            clients.call(
                    "everyPartition",
                    Map.of("address", server.address(), "topic", TOPIC, "partitions", partitions, "records", records));
        }

        private void scrape() throws IOException {
            try (InputStream text = URI.create("http://" + server.address() + "/metrics")
                    .toURL()
                    .openStream()) {
                text.readAllBytes();
            }
        }

        /** The first checkpoint after a start looks at every log, which can take many seconds. */
        private void measureIdle() {
            Pause.millis(IDLE_MS); // until that checkpoint begins
            for (int waitedMs = 0; waitedMs < MAX_SETTLING_MS; waitedMs += IDLE_MS) {
                if (sampleCpuPercent() < SETTLED_CPU_PERCENT) {
                    break;
                }
            }
            figures.put(IDLE, sampleCpuPercent()); // a new sample, because the last one was chosen for being low
        }

        private double sampleCpuPercent() {
            double before = server.figures().cpuSeconds();
            Pause.millis(IDLE_MS);
            return 100 * (server.figures().cpuSeconds() - before) * 1000 / IDLE_MS;
        }

        private void notePeak() {
            figures.merge(Figure.MEMORY.with(partitions), server.figures().peakBytes() / 1e6, Math::max);
        }

        private void time(Figure figure, Step step) throws IOException {
            long startNanos = System.nanoTime();
            step.run();
            figures.put(figure.with(partitions), (System.nanoTime() - startNanos) / 1e9);
        }
    }
}
