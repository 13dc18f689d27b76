package io.minikafka.broker.group;

import io.minikafka.testing.Seeds;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.LongFunction;

/** A broker, some processes and a bad network under a seed. What happens next is by chance, and checked after every step. */
abstract class Simulation {
    static final int MAX_PROCESSES = 6;
    private static final int RUNS = 4;
    private static final int CALM_ROUNDS = 600;

    final Random random;
    final TestLiveSettings settings = new TestLiveSettings();
    final GroupHarness harness = new GroupHarness(settings);
    private final List<SimLink> links = new ArrayList<>();
    int acceptedCommits;
    int refusedCommits;

    Simulation(long seed) {
        random = new Random(seed);
    }

    /** Runs simulations with several seeds. Each must be well once the network is calm. */
    static <S extends Simulation> void run(int steps, LongFunction<S> start, Consumer<S> ended) {
        Seeds.range(RUNS).forEach(seed -> {
            S world = start.apply(seed);
            int step = 0;
            try {
                for (; step < steps; step++) {
                    world.step();
                }
                world.calmDown();
                require(world.unsettled().isEmpty(), world.unsettled());
            } catch (RuntimeException | AssertionError e) {
                throw new AssertionError("in step " + step + ": " + e.getMessage(), e);
            }
            ended.accept(world);
        });
    }

    /** Lets one thing happen, and checks the result. */
    final void step() {
        happen();
        endClosedConnections();
        check();
    }

    abstract void happen();

    /** Throws if something is wrong that may never be. */
    abstract void check();

    /** Every process does what it has to do, and none dies. */
    abstract void actCalmly();

    /** What is not as it should be once all is calm; empty where all is well. */
    abstract String unsettled();

    static void require(boolean condition, String what) {
        if (!condition) {
            throw new AssertionError(what);
        }
    }

    final SimLink connect() {
        SimLink link = new SimLink();
        links.add(link);
        return link;
    }

    final void cutConnections() {
        links.forEach(SimLink::cut);
    }

    final void sometimes(int oneIn, Runnable action) {
        if (random.nextInt(oneIn) == 0) {
            action.run();
        }
    }

    /** @param lateOneIn how seldom a request counts whose client has closed the connection since */
    final void someRequestArrives(int lateOneIn) {
        List<SimLink> busy = links.stream()
                .filter(link -> !link.requests.isEmpty() && (!link.clientClosed || random.nextInt(lateOneIn) == 0))
                .toList();
        if (!busy.isEmpty()) {
            busy.get(random.nextInt(busy.size())).requests.poll().arrive();
        }
    }

    /** The broker notices only after a while that a client has closed its connection. */
    private void endClosedConnections() {
        links.removeIf(SimLink::isOver);
        links.stream()
                .filter(link -> link.clientClosed && random.nextInt(20) == 0)
                .forEach(link -> link.broker.open = false);
    }

    /** From now on everything arrives. */
    final void calmDown() {
        harness.store.fail(false);
        for (int round = 0; round < CALM_ROUNDS && !unsettled().isEmpty(); round++) {
            actCalmly();
            for (SimLink link : List.copyOf(links)) {
                while (!link.requests.isEmpty()) {
                    link.requests.poll().arrive();
                }
                while (!link.answers.isEmpty()) {
                    link.answers.poll().run();
                }
                link.broker.open &= !link.clientClosed;
            }
            harness.clock.advanceMs(100);
            check();
        }
    }
}
