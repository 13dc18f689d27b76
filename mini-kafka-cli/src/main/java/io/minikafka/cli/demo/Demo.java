package io.minikafka.cli.demo;

import static io.minikafka.cli.demo.DemoConsumerCommand.SESSION_TIMEOUT_MS;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** A run of the demo: starts, sends events, kills a consumer, waits for all events, and stops. Threads: the main thread. */
final class Demo {
    static final String TOPIC = "events";
    static final String GROUP = "demo";
    private static final int PARTITIONS = 6;
    private static final int CLUSTER_SESSION_TIMEOUT_MS = 10_000; // no consumer is killed there
    private static final Duration STREAM_LENGTH = Duration.ofSeconds(5);
    private static final Duration START_LIMIT = Duration.ofSeconds(60);
    private static final Duration STALL_LIMIT = Duration.ofSeconds(20);
    private static final int LOOK_MS = 2; // how often it reads reports, which is the precision of the takeover times
    private static final int ASK_MS = 20; // how often it asks the broker
    private static final List<String> CONSUMERS = List.of("consumer-1", "consumer-2");

    private final Events events;
    private final Workspace workspace;
    private final JavaProgram java;
    private final Brokers brokers;
    private final Console console;
    private final Ledger ledger;
    private final List<Child> consumers = new ArrayList<>();
    private GroupView before;
    private Takeover takeover; // null before the kill

    Demo(Events events, Workspace workspace, JavaProgram java, Brokers brokers, Console console) {
        this.events = events;
        this.workspace = workspace;
        this.java = java;
        this.brokers = brokers;
        this.console = console;
        this.ledger = new Ledger(events, PARTITIONS);
    }

    Summary run() throws DemoException, IOException, InterruptedException {
        brokers.start(console);
        String address = brokers.addresses();
        Path reportFile = Files.createFile(workspace.file("reports"));
        try (BrokerView view = new BrokerView(address);
                ReportFile reports = new ReportFile(reportFile);
                EventStream stream = new EventStream(events, address, PARTITIONS, STREAM_LENGTH)) {
            view.createTopic(TOPIC, PARTITIONS);
            console.step((brokers.count() == 1 ? "broker 1 is" : brokers.count() + " brokers are") + " up at " + address
                    + ", topic " + TOPIC + " has " + PARTITIONS + " partitions");
            for (String name : CONSUMERS) {
                consumers.add(startConsumer(name, address, reportFile));
            }
            awaitSharedTopic(view);
            awaitVoters(view);
            console.step(ownership());
            console.step(EventStream.PRODUCERS + " producers begin");
            stream.start();
            follow(view, reports, stream);
            GroupView after = awaitCommits(view);
            stopConsumers(reports);
            brokers.stop();
            List<Integer> written = IntStream.range(0, PARTITIONS)
                    .mapToObj(stream::acknowledged)
                    .toList();
            return new Summary(events, written, ledger, before, after, takeover);
        }
    }

    private Child startConsumer(String name, String address, Path reportFile) throws IOException {
        int sessionMs = brokers.count() == 1 ? SESSION_TIMEOUT_MS : CLUSTER_SESSION_TIMEOUT_MS;
        List<String> args = List.of(
                "demo-consumer", "--broker", address, "--name", name, "--session-ms", Integer.toString(sessionMs));
        return workspace.start(name, java.command(args), reportFile);
    }

    private void awaitSharedTopic(BrokerView view) throws DemoException, IOException, InterruptedException {
        long deadline = System.nanoTime() + START_LIMIT.toNanos();
        do {
            workspace.check();
            console.progress("starting %d consumers ...", CONSUMERS.size());
            TimeUnit.MILLISECONDS.sleep(ASK_MS);
            before = view.group(GROUP, PARTITIONS);
            if (before.isSharedEvenlyBy(CONSUMERS)) {
                return;
            }
        } while (System.nanoTime() < deadline);
        throw new DemoException("the consumers did not share the topic in " + START_LIMIT.toSeconds() + " s");
    }

    /** A new cluster has one voter, and gets the others one by one. */
    private void awaitVoters(BrokerView view) throws DemoException, IOException, InterruptedException {
        long deadline = System.nanoTime() + START_LIMIT.toNanos();
        while (brokers.count() > 1 && view.voters() < brokers.count()) {
            workspace.check();
            if (System.nanoTime() > deadline) {
                throw new DemoException(
                        "not all brokers had the metadata of the cluster in " + START_LIMIT.toSeconds() + " s");
            }
            console.progress("waiting until each broker has the metadata ...");
            TimeUnit.MILLISECONDS.sleep(ASK_MS);
        }
    }

    /** Waits until all events have arrived and the partitions of the killed consumer have an owner, or nothing arrives any more. */
    private void follow(BrokerView view, ReportFile reports, EventStream stream)
            throws DemoException, IOException, InterruptedException {
        long lastArrival = System.nanoTime();
        while (System.nanoTime() - lastArrival < STALL_LIMIT.toNanos()) {
            int arrivedBefore = ledger.arrived();
            boolean behind = reports.readNew(this::onReport);
            workspace.check();
            stream.check();
            boolean owned = takeover != null && takeover.untilOwned().isPresent();
            if (owned && stream.isDone() && ledger.lost() == 0) {
                return;
            }
            if (takeover == null && ledger.arrived() >= (events.count() + 1) / 2) {
                killOne(view, stream);
            }
            if (takeover instanceof LeaderTakeover lost && lost.untilOwned().isEmpty()) {
                lost.led(view.leaders(TOPIC), System.nanoTime());
            }
            if (ledger.arrived() > arrivedBefore) {
                lastArrival = System.nanoTime();
            }
            console.progress("%,d of %,d events sent, %,d processed", stream.sent(), events.count(), ledger.arrived());
            TimeUnit.MILLISECONDS.sleep(behind ? 0 : LOOK_MS);
        }
        if (takeover == null) {
            throw new DemoException("no event arrived for " + STALL_LIMIT.toSeconds() + " s; "
                    + Console.count(ledger.arrived(), "event") + " of " + events.count() + " had arrived before");
        }
    }

    private void onReport(ConsumerReport report) {
        if (report instanceof ConsumerReport.Got got) {
            ledger.add(got);
        }
        if (takeover != null) {
            boolean ownedBefore = takeover.untilOwned().isPresent();
            takeover.add(report, System.nanoTime());
            if (!ownedBefore && takeover.untilOwned().isPresent()) {
                console.step(report.consumer() + " owns everything");
            }
        }
    }

    private void killOne(BrokerView view, EventStream stream) throws DemoException, InterruptedException {
        if (brokers.count() > 1) {
            killLeader(view, stream.firstHeldEvent());
        } else {
            killConsumer(view);
        }
        if (takeover != null) {
            stream.release();
        }
    }

    /** Kills the broker that leads the most partitions. */
    private void killLeader(BrokerView view, int firstHeldEvent) throws DemoException, InterruptedException {
        before = view.group(GROUP, PARTITIONS);
        List<Integer> leaders = view.leaders(TOPIC);
        int victim = Collections.max(leaders, Comparator.comparingInt(id -> Collections.frequency(leaders, id)));
        Set<Integer> led = IntStream.range(0, PARTITIONS)
                .filter(partition -> leaders.get(partition) == victim)
                .boxed()
                .collect(Collectors.toCollection(TreeSet::new));
        takeover = new LeaderTakeover(victim, led, firstHeldEvent, System.nanoTime());
        brokers.kill(victim);
        console.step(String.format(
                Locale.ROOT,
                "halfway, at event %,d: broker %d is killed (SIGKILL), which led partitions %s",
                ledger.arrived(),
                victim,
                led.stream().map(String::valueOf).collect(Collectors.joining(" "))));
    }

    private void killConsumer(BrokerView view) throws DemoException, InterruptedException {
        before = view.group(GROUP, PARTITIONS);
        Child victim = busiest();
        if (before.ownedBy(victim.name()).isEmpty()) {
            return; // it missed its session on a slow machine, and will join again
        }
        consumers.remove(victim);
        takeover = new ConsumerTakeover(victim.name(), before.ownedBy(victim.name()), System.nanoTime());
        victim.kill();
        console.step(String.format(
                Locale.ROOT, "halfway, at event %,d: %s is killed (SIGKILL)", ledger.arrived(), victim.name()));
    }

    /** Returns the consumer whose partitions had the most events. */
    private Child busiest() {
        return Collections.max(
                consumers,
                Comparator.comparingInt(consumer -> before.ownedBy(consumer.name()).stream()
                        .mapToInt(ledger::delivered)
                        .sum()));
    }

    /** Consumers commit a moment after they have processed an event. */
    private GroupView awaitCommits(BrokerView view) throws DemoException, IOException, InterruptedException {
        long deadline = System.nanoTime() + STALL_LIMIT.toNanos();
        GroupView group = view.group(GROUP, PARTITIONS);
        while (ledger.lost() == 0 && !group.hasCaughtUp() && System.nanoTime() < deadline) {
            workspace.check();
            TimeUnit.MILLISECONDS.sleep(ASK_MS);
            group = view.group(GROUP, PARTITIONS);
        }
        console.step(group.hasCaughtUp() ? "all events are written, processed and committed" : "no more events arrive");
        return group;
    }

    private void stopConsumers(ReportFile reports) throws DemoException, IOException, InterruptedException {
        for (Child consumer : consumers) {
            consumer.endInput();
            consumer.awaitEnd();
        }
        while (reports.readNew(this::onReport)) {
            console.progress("counting ...");
        }
    }

    private String ownership() {
        return CONSUMERS.stream()
                .map(name -> name + " owns partitions "
                        + before.ownedBy(name).stream().map(String::valueOf).collect(Collectors.joining(" ")))
                .collect(Collectors.joining(", "));
    }
}
