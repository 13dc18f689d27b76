package io.minikafka.broker.feature.queue;

import io.minikafka.broker.feature.queue.core.Claim;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Finds out whether it is a suspect record that crashes workers, and not another one that they held. A worker that asks for its
 * partition is reserved: no broker gives it further records. When it has finished all that it held, it gets the suspect, and nothing
 * else until that delivery has ended.
 *
 * <p>Only members of Kafka's protocol ask several brokers at once, so only they are reserved at the other brokers too. If two brokers
 * want the same member, the one with the lower id gets it.
 *
 * <p>Threads: that of the queues.
 */
final class Reservations {
    private static final long NEVER = Long.MAX_VALUE;

    private final LeaderGroup group;
    private final OtherLeaders others;
    private final Set<Worker> members = new HashSet<>(); // that have got records here
    private final Map<Worker, Reservation> own = new HashMap<>();
    private final Map<String, Map<Integer, Long>> leaseEndsMs =
            new HashMap<>(); // by member, and by the broker that has it

    /** This broker has reserved a worker for a suspect of {@code queue}. */
    final class Reservation {
        final LeaderQueue queue;
        private final Worker worker;
        private long freeSince = NEVER; // the stamp at which a member was found to hold nothing at any broker
        private boolean isAsking;
        private boolean isDelivered;

        private Reservation(Worker worker, LeaderQueue queue) {
            this.worker = worker;
            this.queue = queue;
        }

        /**
         * Whether a fetch that began at {@code stamp} may take the suspect. A member's earlier fetch may not: the member could hold
         * nothing because it has just crashed, and this broker has not noticed that yet.
         */
        boolean isReadyFor(long stamp) {
            return !isDelivered && (worker.isMember() ? freeSince < stamp : holdsNothing(worker));
        }

        void delivered() {
            isDelivered = true;
        }

        private boolean isOver() {
            return worker.hasLeft || (isDelivered ? !queue.hasHolder(worker) : queue.suspects() == 0);
        }

        private void ask() {
            if (worker.isMember() && !isAsking) {
                isAsking = true;
                group.thread.after(
                        () -> others.reserve(group.id, worker.member), this::answered, why -> answered(false));
            }
        }

        private void answered(boolean isFreeElsewhere) {
            isAsking = false;
            if (own.get(worker) != this) {
                return;
            }
            if (isDelivered) {
                if (!isFreeElsewhere) {
                    queue.holdsOthers(worker);
                }
            } else if (!isFreeElsewhere || !holdsNothing(worker)) {
                freeSince = NEVER;
            } else if (freeSince == NEVER) {
                freeSince = group.writer.nextStamp();
                List.copyOf(worker.fetches).forEach(QueueFetch::end); // so that it asks again at once
            }
        }
    }

    Reservations(LeaderGroup group) {
        this.group = group;
        this.others = group.context.otherLeaders();
    }

    /** The reservation of a worker that asks for these queues. It begins one if they have a suspect that needs the worker. */
    Optional<Reservation> of(Worker worker, List<LeaderQueue> queues) {
        Reservation known = own.get(worker);
        if (known != null && (known.isOver() || !(known.isDelivered || queues.contains(known.queue)))) {
            end(known);
            known = null;
        }
        for (int i = 0; i < queues.size() && known == null; i++) {
            if (queues.get(i).suspects() > 0 && needs(queues.get(i), worker)) {
                known = new Reservation(worker, queues.get(i));
                own.put(worker, known);
            }
        }
        if (known != null && known.freeSince == NEVER) {
            known.ask();
        }
        return Optional.ofNullable(known);
    }

    /** One busy worker for each suspect is enough, but an idle one may be free sooner. */
    private boolean needs(LeaderQueue queue, Worker worker) {
        long waiting = own.values().stream()
                .filter(one -> one.queue == queue && !one.isDelivered)
                .count();
        return !leaseEndsMs.containsKey(worker.member) && (waiting < queue.suspects() || holdsNothing(worker));
    }

    /** Whether a worker gets no ordinary records now. */
    boolean isReserved(Worker worker) {
        return own.containsKey(worker) || leaseEndsMs.containsKey(worker.member);
    }

    /** What is known of the records that a worker holds, for an ordinary claim that is the first of its response. */
    Claim.Others othersOf(Worker worker, LeaderQueue queue) {
        boolean isAlone =
                queue.offersLastDelivery() && !(worker.isMember() && others.canReserve()) && holdsNothing(worker);
        return isAlone ? Claim.Others.NONE : Claim.Others.POSSIBLE;
    }

    /** A worker has locked records. A last delivery that it held before is not alone any more. */
    void acquired(Worker worker, LeaderQueue queue, Claim claim) {
        if (worker.aloneIn != null && !claim.isAlone()) {
            worker.aloneIn.holdsOthers(worker);
        }
        worker.aloneIn = claim.isAlone() ? queue : null;
        if (worker.isMember()) {
            members.add(worker);
        }
    }

    private boolean holdsNothing(Worker worker) {
        return worker.partitions.stream()
                .flatMap(partition -> group.loaded(partition).stream())
                .noneMatch(queue -> queue.hasHolder(worker));
    }

    /** Serves {@link OtherLeaders#reserve} for another broker. */
    boolean reserveFor(int broker, String member) {
        for (Reservation mine : List.copyOf(own.values())) {
            if (mine.worker.member.equals(member)) {
                if (!mine.isOver()
                        && (mine.isDelivered || group.context.leaders().brokerId() < broker)) {
                    return false;
                }
                end(mine);
            }
        }
        leaseEndsMs
                .computeIfAbsent(member, first -> new HashMap<>())
                .put(broker, group.thread.steadyMs() + OtherLeaders.LEASE_MS);
        return members.stream().filter(worker -> worker.member.equals(member)).allMatch(this::holdsNothing);
    }

    /** Serves {@link OtherLeaders#release} for another broker. */
    void releaseFor(int broker, String member) {
        Map<Integer, Long> leases = leaseEndsMs.get(member);
        if (leases != null && leases.remove(broker) != null && leases.isEmpty()) {
            leaseEndsMs.remove(member);
            wakeFetches();
        }
    }

    /** Ends finished reservations and expired leases, and renews this broker's other reservations. Returns whether any remain. */
    boolean tick(long nowMs) {
        members.removeIf(worker -> worker.hasLeft);
        for (Reservation one : List.copyOf(own.values())) {
            if (one.isOver()) {
                end(one);
            } else {
                one.ask();
            }
        }
        leaseEndsMs.values().forEach(leases -> leases.values().removeIf(endMs -> endMs <= nowMs));
        if (leaseEndsMs.values().removeIf(Map::isEmpty)) {
            wakeFetches();
        }
        return !own.isEmpty() || !leaseEndsMs.isEmpty();
    }

    private void end(Reservation reservation) {
        own.remove(reservation.worker);
        if (reservation.worker.isMember()) {
            others.release(group.id, reservation.worker.member);
        }
        wakeFetches();
    }

    private void wakeFetches() {
        group.queues().forEach(LeaderQueue::changed);
    }
}
