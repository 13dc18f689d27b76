package io.minikafka.broker.cluster.controller;

import io.minikafka.broker.cluster.controller.ControllerRequest.BrokerGone;
import io.minikafka.broker.cluster.controller.ControllerRequest.Heartbeat;
import io.minikafka.broker.cluster.controller.ControllerRequest.RegisterBroker;
import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.BrokerImage.State;
import io.minikafka.broker.storage.PreviousRelease;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.IntPredicate;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/** Which brokers are registered and alive. */
final class BrokerTable {
    /** The first metadata format whose brokers store the epoch of their last start. */
    private static final int STORES_EPOCH = 9;

    /** The first whose brokers say after a power cut which of their replicas commit without an fsync. */
    private static final int REPORTS_UNSYNCED = 13;

    private final LongSupplier sessionTimeoutMs;
    private final Map<Integer, Long> heardMs = new TreeMap<>();
    private final Map<Integer, Set<TopicPartition>> offline = new TreeMap<>(); // as in the last heartbeats
    private final Map<Integer, AsideReason> aside = new TreeMap<>(); // the same
    private final Map<Integer, Long> starting =
            new TreeMap<>(); // the previous epochs of brokers without a heartbeat yet
    private final Map<Integer, Set<TopicPartition>> intact = new TreeMap<>(); // see seemsIntact

    BrokerTable(LongSupplier sessionTimeoutMs) {
        this.sessionTimeoutMs = sessionTimeoutMs;
    }

    void register(RegisterBroker request, Draft draft) {
        requireFormat(request.id(), request.format(), ErrorCode.UNSUPPORTED_VERSION, draft);
        BrokerImage before = draft.brokers().get(request.id());
        if (before != null
                && before.state() == State.ACTIVE
                && !before.folderId().equals(request.folderId())) {
            throw new BrokerException(
                    ErrorCode.DUPLICATE_BROKER_REGISTRATION,
                    "broker " + request.id() + " is alive on " + before.host() + ":" + before.port());
        }
        if (!request.role().hasPartitions() && Placement.load(draft).containsKey(request.id())) {
            throw new BrokerException(
                    ErrorCode.KAFKA_INVALID_REQUEST,
                    "process.roles is controller, and broker " + request.id()
                            + " has partitions; allowed: the role broker" + " too, until \"cluster remove "
                            + request.id() + "\" has moved them away");
        }
        boolean newFolder = before == null || !before.folderId().equals(request.folderId());
        boolean leaving = before != null && before.leaving();
        draft.put(new BrokerImage(
                request.id(),
                request.folderId(),
                draft.nextVersion(),
                request.host(),
                request.port(),
                request.rack(),
                request.format(),
                State.FENCED,
                leaving,
                request.endpoints(),
                request.role()));
        heardMs.put(request.id(), draft.nowMs);
        offline.remove(request.id());
        aside.remove(request.id());
        if (newFolder || isOldCopy(request, before)) {
            intact.remove(request.id());
            loseTails(request.id(), id -> true, draft);
        } else if (request.tailLost()) {
            List<TopicPartition> inSync = loseTails(request.id(), id -> true, draft);
            if (before.epoch() > 0 && before.format() >= REPORTS_UNSYNCED) {
                intact.computeIfAbsent(request.id(), id -> new HashSet<>()).addAll(inSync);
            }
        }
        starting.put(request.id(), request.previousEpoch());
        draft.leaveIsrs(request.id());
    }

    /**
     * Whether the replica was in sync until a power cut, syncs each commit, and has noticed no loss. That is not enough to elect it, because a
     * snapshot of a running broker looks the same. False if the broker has registered with another controller.
     */
    boolean seemsIntact(int id, TopicPartition partition) {
        return intact.getOrDefault(id, Set.of()).contains(partition);
    }

    /**
     * Whether the broker has run with a later state of its data directory. That is not so if it only repeats its registration, and
     * not known if its last start was that of a release which does not store its epoch.
     */
    private boolean isOldCopy(RegisterBroker request, BrokerImage before) {
        return before.epoch() > 0 // otherwise it has just founded the cluster
                && before.format() >= STORES_EPOCH
                && request.previousEpoch() != before.epoch()
                && !Long.valueOf(request.previousEpoch()).equals(starting.get(request.id()));
    }

    /** An older broker would skip what it does not know, and act on the rest. */
    private static void requireFormat(int id, int format, ErrorCode refusal, Draft draft) {
        if (format < draft.formatInUse()) {
            throw new BrokerException(
                    refusal,
                    "broker " + id + " is of an older release, which knows metadata formats up to " + format
                            + ", and the cluster uses format " + draft.formatInUse() + "; upgrade the broker"
                            + (format < PreviousRelease.METADATA_FORMAT ? ". " + PreviousRelease.HOW_TO_UPGRADE : ""));
        }
    }

    void heartbeat(Heartbeat request, Draft draft) {
        BrokerImage broker = requireEpoch(draft, request.id(), request.epoch());
        // It may have been running since before the upgrade. All releases end their process at this error.
        requireFormat(broker.id(), broker.format(), ErrorCode.STALE_BROKER_EPOCH, draft);
        heardMs.put(request.id(), draft.nowMs);
        starting.remove(request.id());
        offline.put(request.id(), request.offline());
        if (!request.offline().isEmpty()) {
            loseTails(request.id(), request.offline()::contains, draft);
            intact.getOrDefault(request.id(), new HashSet<>()).removeAll(request.offline());
        }
        aside.remove(request.id());
        if (request.stopping()) {
            retire(broker, State.STOPPING, draft);
        } else if (request.aside() != AsideReason.NONE) {
            aside.put(request.id(), request.aside());
            stepAside(broker, draft);
        } else if (broker.state() != State.ACTIVE && request.version() >= broker.epoch()) {
            draft.put(broker.with(State.ACTIVE));
        }
    }

    /** The broker leaves each ISR that has a healthy member. It stays active only for the partitions that nobody else can lead. */
    private void stepAside(BrokerImage broker, Draft draft) {
        int id = broker.id();

        if (broker.state() != State.ACTIVE) {
            return;
        }
        draft.partitions((partitionId, partition) -> partition.isr().contains(id)
                        && partition.isr().stream().anyMatch(other -> mayTakeOver(other, draft)))
                .forEach(partitionId -> draft.change(partitionId, partition -> partition.removeFromIsr(id)));
        if (asideReason(id) == AsideReason.NETWORK) {
            handOverToEligible(id, draft);
        }
        if (draft.inSync(id).isEmpty()) {
            retire(broker, State.FENCED, draft);
        }
    }

    /** Followers that could not reach their leader have left its ISR. Those that stayed eligible have all committed records. */
    private void handOverToEligible(int id, Draft draft) {
        for (TopicPartition led : draft.partitions((partitionId, partition) -> partition.leader() == id)) {
            draft.partition(led).elr().stream()
                    .filter(other -> mayTakeOver(other, draft))
                    .findFirst()
                    .ifPresent(successor -> draft.change(led, partition -> {
                        partition.removeFromIsr(id);
                        partition.lead(successor);
                    }));
        }
    }

    private boolean mayTakeOver(int id, Draft draft) {
        return draft.isActive(id) && asideReason(id) == AsideReason.NONE;
    }

    AsideReason asideReason(int id) {
        return aside.getOrDefault(id, AsideReason.NONE);
    }

    /** Whether the broker has said that it cannot serve its replica of the partition. */
    boolean isOffline(int id, TopicPartition partition) {
        return asideReason(id) != AsideReason.NONE
                || offline.getOrDefault(id, Set.of()).contains(partition);
    }

    /** The replicas that these brokers cannot serve. */
    ReportedDamage offlineOn(IntPredicate brokers) {
        Map<Integer, Set<TopicPartition>> reported = new TreeMap<>(offline);
        reported.entrySet().removeIf(broker -> broker.getValue().isEmpty() || !brokers.test(broker.getKey()));
        return new ReportedDamage(reported);
    }

    void gone(BrokerGone request, Draft draft) {
        retire(requireEpoch(draft, request.id(), request.epoch()), State.FENCED, draft);
    }

    /**
     * Fences the brokers whose session has ended, unless most voters are silent too. Then this controller is probably the one that cannot be
     * reached. Sessions end a little apart, so a voter already counts as silent after half of one.
     */
    void fenceSilent(Set<Integer> voters, Draft draft) {
        draft.brokers()
                .keySet()
                .forEach(id -> heardMs.putIfAbsent(id, draft.nowMs)); // a new controller has heard nobody yet
        long sessionMs = sessionTimeoutMs.getAsLong();
        if (hearsMajority(voters, draft.nowMs - sessionMs / 2)) {
            for (BrokerImage broker : List.copyOf(draft.brokers().values())) {
                if (draft.nowMs - heardMs.get(broker.id()) >= sessionMs) {
                    retire(broker, State.FENCED, draft);
                }
            }
        }
    }

    /** Whether the sessions of half of the voters have ended. */
    boolean hasLostMajority(Set<Integer> voters, long nowMs) {
        return !hearsMajority(voters, nowMs - sessionTimeoutMs.getAsLong());
    }

    /** A single voter has nobody to whom it could leave the decision. */
    private boolean hearsMajority(Set<Integer> voters, long sinceMs) {
        long heard = voters.stream()
                .filter(id -> heardMs.getOrDefault(id, Long.MAX_VALUE) > sinceMs)
                .count();
        return voters.size() <= 1 || 2 * heard > voters.size();
    }

    /** The earliest end of a session. */
    long nextTimeoutMs(Draft draft) {
        return draft.brokers().values().stream()
                .filter(broker -> broker.state() != State.FENCED)
                .mapToLong(broker -> heardMs.get(broker.id()) + sessionTimeoutMs.getAsLong())
                .filter(endMs -> endMs > draft.nowMs)
                .min()
                .orElse(Long.MAX_VALUE);
    }

    private static void retire(BrokerImage broker, State state, Draft draft) {
        if (broker.state() != state) {
            draft.put(broker.with(state));
            draft.leaveIsrs(broker.id());
        }
    }

    /** The broker may lack the ends of some logs, even if it was in sync before. Returns those where it was. */
    private static List<TopicPartition> loseTails(int id, Predicate<TopicPartition> lost, Draft draft) {
        List<TopicPartition> inSync = draft.partitions((partitionId, partition) ->
                (partition.isr().contains(id) || partition.elr().contains(id)) && lost.test(partitionId));
        inSync.forEach(partitionId -> draft.change(partitionId, partition -> partition.lostTail(id)));
        return inSync;
    }

    /**
     * The broker, if this is its newest start.
     *
     * @throws BrokerException if not. {@link ErrorCode#NOT_CONTROLLER} if this controller was replaced, and does not know the
     *     newest start
     */
    static BrokerImage requireEpoch(Draft draft, int id, long epoch) {
        if (epoch >= draft.nextVersion()) {
            throw new BrokerException(
                    ErrorCode.NOT_CONTROLLER, "broker " + id + " was registered by a newer controller than this one");
        }
        BrokerImage broker = registered(draft.brokers(), id);
        if (broker.epoch() != epoch) {
            throw new BrokerException(
                    ErrorCode.STALE_BROKER_EPOCH, "broker " + id + " has epoch " + broker.epoch() + ", not " + epoch);
        }
        return broker;
    }

    static BrokerImage registered(Map<Integer, BrokerImage> brokers, int id) {
        BrokerImage broker = brokers.get(id);
        if (broker == null) {
            throw new BrokerException(ErrorCode.BROKER_ID_NOT_REGISTERED, "broker " + id + " is not registered");
        }
        return broker;
    }
}
