package io.minikafka.cli.demo;

import io.minikafka.admin.NewTopic;
import io.minikafka.admin.TopicPartitionInfo;
import io.minikafka.cli.connection.Session;
import io.minikafka.cli.demo.ReportFile.Report;
import io.minikafka.cli.terminal.Amount;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A run of the demo: sends events, kills a consumer or in a cluster a broker, and waits for all events. */
final class Demo {
    static final String TOPIC = "events";
    static final int PARTITIONS = 6;
    static final int SESSION_MS = 1000; // the shortest one with the default settings of a broker
    static final List<String> CONSUMERS = List.of("consumer-1", "consumer-2");
    private static final String GROUP = "demo";
    private static final int CLUSTER_SESSION_MS = 10_000; // no consumer is killed there
    private static final int STALL_MS = 20_000;
    private static final int LOOK_MS = 2; // how often it reads reports, which is the precision of the takeover times

    private final Stage stage;
    private final Console console;
    private final Events events;
    private final boolean isCluster;
    private final Ledger ledger;
    private GroupView before;
    private Takeover takeover; // null before the kill

    Demo(Stage stage, Events events, boolean isCluster) {
        this.stage = stage;
        this.console = stage.console();
        this.events = events;
        this.isCluster = isCluster;
        this.ledger = new Ledger(events, PARTITIONS);
    }

    /** Returns whether all promises were kept. */
    boolean run() throws IOException, InterruptedException {
        stage.admin().createTopic(new NewTopic(TOPIC, PARTITIONS)).join();
        String brokers = isCluster ? "3 brokers are" : "broker 1 is";
        console.step("%s up at %s, topic %s has %d partitions", brokers, stage.address(), TOPIC, PARTITIONS);
        startConsumers();
        try (EventStream stream = new EventStream(
                events.all(), List.of(stage.producer("demo-producer-1"), stage.producer("demo-producer-2")))) {
            console.step("2 producers begin");
            follow(stream);
            GroupView after = awaitCommits();
            stage.workspace().stop(CONSUMERS);
            stage.reports().readNew(this::onReport);
            console.line("");
            return ledger.summarize(console, stream.acknowledged::get, before, after, takeover);
        }
    }

    private void startConsumers() throws IOException, InterruptedException {
        Map<String, String> settings = new HashMap<>(Map.of("group.id", GROUP, "auto.offset.reset", "earliest"));
        settings.put("auto.commit.interval.ms", "250");
        settings.put("session.timeout.ms", Integer.toString(isCluster ? CLUSTER_SESSION_MS : SESSION_MS));
        for (String name : CONSUMERS) {
            stage.startClient(name, settings);
        }
        stage.workspace().await("sharing the topic", () -> {
            console.progress("starting 2 consumers ...");
            before = Stage.answer(stage.admin().describeGroup(GROUP))
                    .map(GroupView::of)
                    .orElse(null);
            return before != null
                    && CONSUMERS.stream().allMatch(name -> before.ownedBy(name).size() == PARTITIONS / 2);
        });
        stage.workspace().await("copying the metadata", () -> !isCluster || voters() == 3);
        Stream<String> owners =
                CONSUMERS.stream().map(name -> name + " owns partitions " + Console.spaced(before.ownedBy(name)));
        console.step("%s", owners.collect(Collectors.joining(", ")));
    }

    /** A new cluster has one voter, and gets the others one by one. With three, one may fail. */
    private int voters() {
        console.progress("waiting until each broker has the metadata ...");
        JsonObject cluster = Session.object(
                Stage.answer(stage.admin().rpc("describeCluster", "{}")).orElse("{}"));
        return cluster.has("voters") ? cluster.int32s("voters").size() : 0;
    }

    /** Waits until all events have arrived and the takeover is complete, or nothing arrives any more. */
    private void follow(EventStream stream) throws IOException, InterruptedException {
        int count = events.all().size();
        int firstHeld =
                (int) Math.ceil(count * 0.6); // so that events are left after the kill, however late the demo is
        for (long lastArrivalMs = Stage.nowMs(); Stage.nowMs() - lastArrivalMs < STALL_MS; ) {
            stage.workspace().check();
            stream.sendDue(takeover == null ? firstHeld : count);
            int arrivedBefore = ledger.arrived();
            stage.reports().readNew(this::onReport);
            if (takeover == null) {
                if (ledger.arrived() >= (count + 1) / 2) {
                    killOne(firstHeld);
                }
            } else if (takeover.isComplete() && stream.isDone() && ledger.lost() == 0) {
                return;
            } else if (isCluster && !takeover.isComplete()) {
                leaders()
                        .forEach((broker, led) ->
                                takeover.taken(broker.equals(takeover.victim) ? List.of() : led, Stage.nowMs()));
            }
            lastArrivalMs = ledger.arrived() > arrivedBefore ? Stage.nowMs() : lastArrivalMs;
            console.progress("%,d of %,d events sent, %,d processed", stream.sent, count, ledger.arrived());
            TimeUnit.MILLISECONDS.sleep(LOOK_MS);
        }
        if (takeover == null) {
            String arrived = Amount.count(ledger.arrived(), "event");
            throw new DemoException(
                    "no event arrived for %d s; %s of %d had arrived before", STALL_MS / 1000, arrived, count);
        }
    }

    private void onReport(Report report) {
        List<Integer> numbers = report.numbers();
        boolean isAfterKill = takeover != null && !report.client().equals(takeover.victim);
        if (report.what().equals("got")) {
            ledger.add(numbers.get(0), numbers.get(1), numbers.get(2), numbers.get(3));
            if (isAfterKill) {
                takeover.processed(numbers.get(0), numbers.get(2), Stage.nowMs());
            }
        } else if (isAfterKill && !isCluster && takeover.taken(numbers, Stage.nowMs())) {
            console.step("%s owns everything", report.client());
        }
    }

    /** Kills the broker that leads the most partitions, or the consumer whose partitions had the most events. */
    private void killOne(int firstHeldEvent) {
        before = group();
        Map<String, List<Integer>> owned =
                isCluster ? leaders() : CONSUMERS.stream().collect(Collectors.toMap(name -> name, before::ownedBy));
        ToIntFunction<Integer> weight = partition -> isCluster ? 1 : ledger.delivered[partition];
        String victim = Collections.max(
                owned.keySet(),
                Comparator.comparingInt(
                        name -> owned.get(name).stream().mapToInt(weight).sum()));
        if (!owned.get(victim).isEmpty()) { // or it has missed its session on a slow machine, and will join again
            takeover = new Takeover(victim, owned.get(victim), isCluster ? firstHeldEvent : 0, Stage.nowMs());
            stage.workspace().kill(victim);
            String led = isCluster ? ", which led partitions " + Console.spaced(owned.get(victim)) : "";
            console.step("halfway, at event %,d: %s is killed (SIGKILL)%s", ledger.arrived(), victim, led);
        }
    }

    /** The partitions that each broker leads. */
    private Map<String, List<Integer>> leaders() {
        Map<String, List<Integer>> led = new HashMap<>();
        for (TopicPartitionInfo each : stage.admin().describeTopic(TOPIC).join().partitions()) {
            each.leader()
                    .ifPresent(id -> led.computeIfAbsent("broker " + id, name -> new ArrayList<>())
                            .add(each.partition()));
        }
        return led;
    }

    private GroupView group() {
        return GroupView.of(stage.admin().describeGroup(GROUP).join());
    }

    /** Consumers commit a moment after they have processed an event. */
    private GroupView awaitCommits() throws IOException, InterruptedException {
        long startMs = Stage.nowMs();
        stage.workspace()
                .await(
                        "committing",
                        () -> ledger.lost() > 0 || group().hasCaughtUp() || Stage.nowMs() - startMs > STALL_MS);
        GroupView after = group();
        console.step(after.hasCaughtUp() ? "all events are written, processed and committed" : "no more events arrive");
        return after;
    }
}
