package io.minikafka.broker.feature.queue.core;

import io.minikafka.broker.feature.queue.core.Acquired.Range;
import io.minikafka.broker.feature.queue.core.SimulatedLeader.Delivery;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.LongConsumer;

/**
 * One partition of a share group under a seed. Workers answer, hang and die; calls are delayed, repeated and lost; leaders and
 * the coordinator die between any two steps; the log gets holes and loses tails; bounds are tiny. {@link QueueInvariants} hold
 * after each event. Then the faults stop, and all records must be finished.
 */
final class QueueSimulation implements LongConsumer {
    private static final int EVENTS = 250;
    private static final int CALM_ROUNDS = 2_000;
    private static final int SESSIONS = 3;

    private World world;
    private Random random;
    private SimulatedLog log;
    private List<SimulatedLeader> leaders; // the newest is last
    private List<Delivery> deliveries;
    private long firstSession;

    /** What all parts share. */
    static final class World {
        final Random random;
        final QueueSettings settings;
        final boolean startsAtEnd;
        final SimulatedLog log;
        final SimulatedCoordinator coordinator;
        final QueueInvariants invariants;
        boolean isCalm;

        private final List<Runnable> messages = new ArrayList<>();
        private long wallMs = 1_000_000;
        private long steadyMs = -500;

        World(long seed) {
            random = new Random(seed * 0x9E3779B97F4A7C15L);
            settings = new QueueSettings(
                    100 + random.nextInt(400),
                    2 + random.nextInt(4),
                    List.of(30L, 200L).subList(0, random.nextInt(3)),
                    random.nextBoolean(),
                    random.nextBoolean(),
                    random.nextInt(4) > 0,
                    true,
                    1 + random.nextInt(10),
                    1 + random.nextInt(12));
            startsAtEnd = random.nextInt(4) == 0;
            log = new SimulatedLog(random.nextInt(4) == 0 ? 0 : Page.OFFSETS - random.nextInt(12));
            coordinator = new SimulatedCoordinator(new QueueModel(settings));
            invariants = new QueueInvariants(settings, log, coordinator);
        }

        QueueTime now() {
            return new QueueTime(wallMs, steadyMs);
        }

        boolean fault(int oneIn) {
            return !isCalm && random.nextInt(oneIn) == 0;
        }

        /** It may be lost, or come twice. */
        void send(Runnable message) {
            for (int copies = fault(20) ? 0 : fault(15) ? 2 : 1; copies > 0; copies--) {
                later(message);
            }
        }

        void later(Runnable message) {
            messages.add(message);
        }
    }

    @Override
    public void accept(long seed) {
        world = new World(seed);
        random = world.random;
        log = world.log;
        leaders = new ArrayList<>();
        deliveries = new ArrayList<>();
        firstSession = 1;
        try {
            for (int event = 0; event < EVENTS; event++) {
                step();
                check();
            }
            calmDown();
        } catch (RuntimeException e) {
            throw new AssertionError("Throws: " + e, e);
        }
    }

    private void step() {
        SimulatedLeader leader = leader();
        SimulatedLeader any = random.nextInt(3) == 0 ? leaders.get(Math.max(0, leaders.size() - 2)) : leader;
        int dice = random.nextInt(100);
        if (dice < 22) {
            deliverMessages();
        } else if (dice < 34) {
            world.coordinator.settle().forEach(world::send);
        } else if (dice < 40) {
            append();
        } else if (dice < 45) {
            pass(random.nextInt(120), random.nextInt(8) == 0 ? random.nextInt(1_000) : 0);
        } else if (dice < 49) {
            disturb(leader);
        } else if (!any.isLoaded()) {
            if (dice < 60) {
                leader.load();
            }
        } else if (dice < 62) {
            if (any.wantsToWrite() || random.nextInt(4) == 0) {
                any.write();
            }
        } else if (dice < 76) {
            answer(any);
        } else if (any.leads()) {
            lead(any);
        }
    }

    private void lead(SimulatedLeader leader) {
        leader.readAhead();
        leader.copyDead();
        long holder = random.nextBoolean() ? firstSession + random.nextInt(SESSIONS) : random.nextLong();
        Delivery delivery =
                leader.acquire(new Claim(holder, 1 + random.nextInt(5), random.nextBoolean(), someOthers(leader)));
        if (world.fault(3)) {
            leader.holdsOthers(holder);
        }
        if (delivery != null && world.fault(12)) {
            leader.giveBack(delivery);
        } else if (delivery != null && !delivery.ranges().isEmpty()) {
            deliveries.add(delivery);
        }
    }

    private Claim.Others someOthers(SimulatedLeader leader) {
        if (world.fault(4)) {
            return Claim.Others.IN_RESPONSE;
        } else if (world.fault(10) || (leader.queue().suspects() > 0 && random.nextBoolean())) {
            return Claim.Others.EXCLUDED;
        }
        return random.nextBoolean() ? Claim.Others.POSSIBLE : Claim.Others.NONE;
    }

    /** A worker answers for some of its records, perhaps late and perhaps not for the first time. */
    private void answer(SimulatedLeader leader) {
        if (deliveries.isEmpty()) {
            return;
        }
        int index = world.fault(3) ? random.nextInt(deliveries.size()) : deliveries.size() - 1;
        Delivery delivery = world.fault(4) ? deliveries.get(index) : deliveries.remove(index);
        List<Acknowledgement> said = new ArrayList<>();
        for (Range range : delivery.ranges()) {
            for (long first = range.first(), last; first <= range.last(); first = last + 1) {
                last = Math.min(range.last(), first + random.nextInt(4));
                boolean isGap = delivery.jobs().subMap(first, last + 1).isEmpty() && !log.jobs.containsKey(first);
                AcknowledgeType type = isGap ? AcknowledgeType.GAP : someType();
                long delayMs = world.fault(4) ? random.nextInt(200) : Acknowledgement.BACKOFF;
                if (!world.fault(10)) {
                    said.add(new Acknowledgement(
                            first, last, type, delivery.holder(), delayMs, "reason " + random.nextInt(2)));
                }
            }
        }
        leader.acknowledge(delivery, said);
    }

    private AcknowledgeType someType() {
        return switch (random.nextInt(10)) {
            case 0, 1, 2 -> AcknowledgeType.RELEASE;
            case 3 -> AcknowledgeType.REJECT;
            case 4 -> AcknowledgeType.RENEW;
            default -> AcknowledgeType.ACCEPT;
        };
    }

    private void append() {
        switch (random.nextInt(8)) {
            case 0 -> log.appendUndeliverable(1 + random.nextInt(3));
            case 1 -> log.appendHole(random.nextBoolean() ? 2 : Page.OFFSETS - random.nextInt(20));
            default -> log.append(1 + random.nextInt(5), random, world.wallMs);
        }
    }

    private void disturb(SimulatedLeader leader) {
        long someOffset = Math.max(log.startOffset(), log.endOffset() - 1 - random.nextInt(15));
        switch (random.nextInt(14)) {
            case 0 -> leader.drop();
            case 1, 2 -> {
                log.elect(random.nextBoolean() ? someOffset : log.endOffset());
                log.append(1 + random.nextInt(8), random, world.wallMs);
                addLeader();
            }
            case 3, 4 -> {
                if (world.coordinator.crash(random.nextInt(3), random.nextBoolean())) {
                    world.invariants.stateWasLost();
                    leaders.forEach(SimulatedLeader::stateWasLost);
                }
            }
            case 5 -> log.compact(someOffset);
            case 6 -> deleteBefore(Math.min(log.endOffset(), log.startOffset() + random.nextInt(8)));
            case 7, 8, 9, 10 -> {
                long before = leader.leads()
                        ? leader.finishedBefore()
                        : world.coordinator.settledState().head().position().finishedBefore(log);
                world.invariants.deleting(before);
                deleteBefore(before);
            }
            case 11 -> {
                if (leader.isLoaded()) {
                    leader.queue().outOfMemory(random.nextInt(3) == 0);
                }
            }
            default -> {
                long session = firstSession + random.nextInt(SESSIONS);
                if (leader.isLoaded()) {
                    leader.holdersGone(holder -> holder == session);
                }
            }
        }
    }

    private void deleteBefore(long offset) {
        log.deleteBefore(offset);
        leaders.stream()
                .filter(SimulatedLeader::isLoaded)
                .forEach(leader -> leader.queue().advance(world.now()));
    }

    /** Only the wall clock jumps. */
    private void pass(long ms, long jumpMs) {
        world.steadyMs += ms;
        world.wallMs += ms + jumpMs;
        leaders.stream().filter(SimulatedLeader::isLoaded).forEach(SimulatedLeader::wake);
    }

    /** Some stay behind, and are overtaken. */
    private void deliverMessages() {
        List<Runnable> messages = List.copyOf(world.messages);
        world.messages.clear();
        for (Runnable message : messages) {
            if (world.fault(3)) {
                world.later(message);
            } else {
                message.run();
            }
        }
    }

    private SimulatedLeader leader() {
        if (leaders.isEmpty() || leaders.get(leaders.size() - 1).isDropped()) {
            addLeader();
        }
        return leaders.get(leaders.size() - 1);
    }

    /** Sessions end with their leader. */
    private void addLeader() {
        leaders.add(new SimulatedLeader(world));
        firstSession += SESSIONS;
    }

    private void check() {
        world.invariants.checkStored(world.wallMs);
        if (leader().leads()) {
            leader().check();
        }
    }

    /** No more faults. Nothing is polled: time passes only up to a deadline that the partition has named. */
    private void calmDown() {
        world.isCalm = true;
        leaders.subList(0, leaders.size() - 1).forEach(SimulatedLeader::drop);
        for (int round = 0; round < CALM_ROUNDS; round++) {
            SimulatedLeader leader = leader();
            if (!leader.isLoaded()) {
                leader.load();
            } else if (!work(leader) && isOver(leader)) {
                world.invariants.checkEnd(leader.queue());
                return;
            }
            deliverMessages();
            world.coordinator.settle().forEach(Runnable::run);
            check();
        }
        throw new AssertionError("NothingHangs: the work does not end");
    }

    /** Returns whether there was any. */
    private boolean work(SimulatedLeader leader) {
        leader.queue().outOfMemory(false);
        boolean hasWork = !deliveries.isEmpty()
                || leader.queue().firstAvailable(log.endOffset()).isPresent()
                || leader.queue()
                        .firstAvailable(log.endOffset(), Claim.Others.EXCLUDED)
                        .isPresent();
        lead(leader);
        answer(leader);
        if (leader.wantsToWrite()) {
            leader.write();
        }
        return hasWork || !world.messages.isEmpty();
    }

    private boolean isOver(SimulatedLeader leader) {
        QueuePartition queue = leader.queue();
        if (queue.nextLockEndMs() != Long.MAX_VALUE) {
            pass(queue.nextLockEndMs() - world.steadyMs, 0);
        } else if (queue.nextDueMs() != Long.MAX_VALUE) {
            pass(0, queue.nextDueMs() - world.wallMs);
        } else {
            return leader.isSureOfItsOwner();
        }
        return false;
    }
}
