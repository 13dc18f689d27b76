package io.minikafka.broker.simulation;

import io.minikafka.broker.sim.ClusterSeed;
import io.minikafka.broker.transaction.TransactionSeed;
import io.minikafka.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongConsumer;

/**
 * {@code soak.sh --simulation [--transactions] [SEEDS [FIRST]]}: runs as many simulations, on all cores. Says how to repeat each one
 * that fails, and ends with 1 if there is any.
 */
public final class ManySeeds {
    private static final int REPORTED = 1_000;

    private final LongConsumer simulation;
    private final long first;
    private final long last;
    private final AtomicLong next;
    private final AtomicLong ended = new AtomicLong();
    private final AtomicLong failures = new AtomicLong();

    private ManySeeds(LongConsumer simulation, long first, long seeds) {
        this.simulation = simulation;
        this.first = first;
        this.last = first + seeds - 1;
        this.next = new AtomicLong(first);
    }

    public static void main(String[] args) throws InterruptedException {
        List<String> words = new ArrayList<>(List.of(args));
        LongConsumer simulation = words.remove("--transactions") ? new TransactionSeed() : new ClusterSeed();
        long seeds = words.isEmpty() ? 1_000_000 : Long.parseLong(words.get(0));
        long first = words.size() > 1 ? Long.parseLong(words.get(1)) : Seeds.configured();
        new SilentLog(); // for good: simulations on other threads would switch it on again
        new ManySeeds(simulation, first, seeds).runAll();
    }

    private void runAll() throws InterruptedException {
        int cores = Runtime.getRuntime().availableProcessors();
        System.out.println("seeds " + first + " to " + last + " on " + cores + " cores");
        ExecutorService threads = Executors.newFixedThreadPool(cores);
        for (int i = 0; i < cores; i++) {
            threads.execute(this::run);
        }
        threads.shutdown();
        threads.awaitTermination(Long.MAX_VALUE, TimeUnit.NANOSECONDS);
        report(ended.get());
        System.exit(failures.get() == 0 ? 0 : 1);
    }

    private void run() {
        for (long seed = next.getAndIncrement(); seed <= last; seed = next.getAndIncrement()) {
            try {
                simulation.accept(seed);
            } catch (AssertionError e) {
                failures.incrementAndGet();
                System.out.println("FAILED " + e.getMessage());
            }
            long count = ended.incrementAndGet();
            if (count % REPORTED == 0) {
                report(count);
            }
        }
    }

    private void report(long seeds) {
        System.out.println(seeds + " seeds, " + failures + " failures");
    }
}
