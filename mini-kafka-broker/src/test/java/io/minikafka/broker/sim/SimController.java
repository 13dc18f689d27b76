package io.minikafka.broker.sim;

import io.minikafka.broker.cluster.controller.Controller;
import io.minikafka.broker.cluster.controller.ControllerRequest;
import io.minikafka.broker.cluster.controller.Decision;
import io.minikafka.broker.cluster.controller.ElectionConfig;
import io.minikafka.broker.metadata.MetadataEntry;
import io.minikafka.common.error.BrokerException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** A broker that thinks it is the controller. One that is deposed does not notice, and goes on. */
@SuppressWarnings("ReferenceEquality") // the entry itself, not another one with the same content
final class SimController {
    private static final long ENTRY_TIMEOUT_MS = 300;

    /** Gets the answer to a request, and the version of the metadata that has what was decided. */
    interface Answer {
        void accept(Optional<BrokerException> refusal, long version);
    }

    private record Waiting(ControllerRequest request, Answer answer) {}

    final SimBroker broker;
    private final ClusterSimulation world;
    private final int run;
    private final Controller controller;
    private List<Waiting> waiting = new ArrayList<>();
    private boolean inFlight;
    private int timers;

    SimController(ClusterSimulation world, SimBroker broker) {
        this.world = world;
        this.broker = broker;
        run = broker.run;
        controller = new Controller(world.sessionTimeoutMs, ElectionConfig.DEFAULT);
        decide();
    }

    boolean isRunning() {
        return broker.isRunning() && broker.run == run;
    }

    void receive(ControllerRequest request, Answer answer) {
        waiting.add(new Waiting(request, answer));
        decide();
    }

    private void decide() {
        if (inFlight) {
            return;
        }
        List<Waiting> requests = waiting;
        waiting = new ArrayList<>();
        long base = broker.image().version();
        Decision decision = controller.decide(
                broker.image(), requests.stream().map(Waiting::request).toList(), world.nowMs);
        if (decision.changes().isEmpty()) {
            answer(requests, decision, base);
        } else {
            inFlight = true;
            append(world.splitsEntries ? decision.entries(base, 1) : decision.entries(base), requests, decision);
        }
        if (!inFlight) {
            int timer = ++timers; // replaces the one before
            broker.after(Math.max(1, decision.wakeUpMs() - world.nowMs), () -> wakeUp(timer));
        }
    }

    private void wakeUp(int timer) {
        if (timer == timers
                && (world.quorum.controller() == this || !world.chance(4))) { // a deposed one ends some time
            decide();
        }
    }

    private void append(List<MetadataEntry> entries, List<Waiting> requests, Decision decision) {
        world.quorum.append(broker, entries.get(0));
        waitFor(entries, requests, decision, world.nowMs + ENTRY_TIMEOUT_MS);
    }

    private void waitFor(List<MetadataEntry> entries, List<Waiting> requests, Decision decision, long untilMs) {
        MetadataEntry entry = entries.get(0);
        broker.after(2, () -> {
            boolean isOver = broker.image().version() > entry.base();
            if (!isOver && world.nowMs < untilMs) {
                waitFor(entries, requests, decision, untilMs);
                return;
            }
            boolean isAccepted = isOver && world.quorum.accepted(entry.base()) == entry;
            if (isAccepted && entries.size() > 1) {
                append(entries.subList(1, entries.size()), requests, decision);
                return;
            }
            inFlight = false;
            if (isAccepted) {
                answer(requests, decision, entry.base() + 1);
            }
            decide();
        });
    }

    private static void answer(List<Waiting> requests, Decision decision, long version) {
        for (int i = 0; i < requests.size(); i++) {
            requests.get(i).answer().accept(decision.answers().get(i).refusal(), version);
        }
    }
}
