package io.minikafka.it.soak;

import io.minikafka.testing.Seeds;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;
import java.util.function.IntPredicate;

/**
 * {@code soak.sh --queues [MINUTES [SEED [SETUP...]]]}: workers of all kinds do the jobs of a queue while they and the brokers fail. Prints
 * a line of counts for each run, and ends with 1 where something was wrong. {@link JobHistory} has the checks.
 */
public final class QueueSoak {
    /** The history of a run is in memory, so a longer soak has several runs of each setup. */
    private static final double LONGEST_RUN_MINUTES = 20;

    private static final Duration SHORTEST_CALM = Duration.ofSeconds(5);

    private final Setup setup;
    private final Path folder;
    private final Random random;
    private final Findings findings = new Findings();
    private final JobHistory history = new JobHistory(findings);

    enum Setup {
        ONE_BROKER,
        THREE_BROKERS,
        /** The newest jobs are lost, and the group keeps its state. */
        POWER_CUTS,
        /** The group loses its newest state too, so finished jobs may come again. */
        POWER_CUTS_WITHOUT_SYNC
    }

    QueueSoak(Setup setup, Path folder, long seed) {
        this.setup = setup;
        this.folder = folder;
        this.random = new Random(seed);
    }

    public static void main(String[] args) throws Exception {
        double minutes = args.length > 0 ? Double.parseDouble(args[0]) : 10;
        long seed = args.length > 1 ? Long.parseLong(args[1]) : Seeds.configured();
        List<Setup> setups = args.length > 2
                ? List.of(args).subList(2, args.length).stream()
                        .map(Setup::valueOf)
                        .toList()
                : List.of(Setup.values());
        int runs = setups.size() * (int) Math.ceil(minutes / setups.size() / LONGEST_RUN_MINUTES);
        for (int run = 0; run < runs; run++) {
            Setup setup = setups.get(run % setups.size());
            Path folder = Files.createTempDirectory("mini-kafka-soak");
            System.err.println(setup + " with seed " + (seed + run) + " in " + folder);
            long untilNanos = System.nanoTime() + (long) (minutes * 60e9 / runs);
            Findings findings = new QueueSoak(setup, folder, seed + run)
                    .run(SHORTEST_CALM, failures -> System.nanoTime() - untilNanos < 0);
            System.out.println("soak of a queue, " + setup + ", seed " + (seed + run) + ": " + findings);
            if (findings.wrong() > 0) {
                System.exit(1);
            }
            BrokerFiles.delete(folder);
        }
        System.exit(0);
    }

    /**
     * @param shortestCalm a broker fails after one to three times as long, and a worker with every second one
     * @param goesOn gets the number of broker failures so far
     */
    Findings run(Duration shortestCalm, IntPredicate goesOn) throws Exception {
        try (FailingBrokers brokers = brokers();
                JobWorkers workers = new JobWorkers(brokers.addresses(), folder, history, findings, nextRandom());
                Jobs jobs = new Jobs(brokers.addresses(), history, findings, nextRandom())) {
            brokers.start();
            jobs.create(brokers.replicas());
            jobs.startWriting();
            workers.start();
            for (int failures = 0; goesOn.test(failures); failures++) {
                workers.awaitWork();
                LockSupport.parkNanos((long) (shortestCalm.toNanos() * random.nextDouble(1, 3)));
                if (failures % 2 == 0) {
                    workers.killOne();
                }
                brokers.failOnce(jobs);
                findings.count("failures of brokers", 1);
            }
            workers.awaitWork();
            jobs.stopWriting();
            jobs.awaitEmpty();
            workers.stop();
            jobs.readDeadLetters();
        }
        history.checkDeliveries();
        if (setup != Setup.POWER_CUTS_WITHOUT_SYNC) {
            history.checkConfirmationsAndOrder();
        }
        return findings;
    }

    private FailingBrokers brokers() throws IOException {
        return switch (setup) {
            case ONE_BROKER -> new FailingBrokers.Single(folder);
            case THREE_BROKERS -> new FailingBrokers.Cluster(folder, nextRandom());
            case POWER_CUTS -> new FailingBrokers.PowerCuts(folder, "commit", nextRandom());
            case POWER_CUTS_WITHOUT_SYNC -> new FailingBrokers.PowerCuts(folder, "os", nextRandom());
        };
    }

    private Random nextRandom() {
        return new Random(random.nextLong());
    }
}
