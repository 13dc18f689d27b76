package io.minikafka.broker.cluster.repair;

import io.minikafka.broker.cluster.controller.ReportedDamage;
import io.minikafka.broker.log.LogManager;
import io.minikafka.broker.log.LogSpec;
import io.minikafka.broker.log.PartitionLog;
import io.minikafka.broker.log.recovery.Damage;
import io.minikafka.broker.log.sync.OutOfService;
import io.minikafka.broker.metadata.PartitionImage;
import io.minikafka.broker.storage.HeadroomException;
import io.minikafka.broker.topic.Partition;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The last remedy for a follower. A log that is out of service is first opened again, as a restart would do. If that does not help, or
 * if its repair or truncation keeps failing, the log is set aside as a stray and copied from the start.
 *
 * <p>The replica is <em>withdrawn</em> meanwhile: the heartbeats report it as offline, so the controller neither elects it nor lets it
 * join the ISR. Its log changes only after the controller has answered such a heartbeat, and it stays withdrawn until it has caught up.
 *
 * <p>Threads: the cleaner's; {@link #withdrawn} is for any.
 */
public final class NewCopies {
    private static final Logger LOG = LoggerFactory.getLogger(NewCopies.class);
    private static final int FAILED_REPAIRS = 4;
    private static final Set<ErrorCode> PASSING =
            Set.of(ErrorCode.NETWORK_EXCEPTION, ErrorCode.REQUEST_TIMED_OUT, ErrorCode.NOT_LEADER_OR_FOLLOWER);
    /** The pause between two attempts doubles, so that a disk that keeps failing is not filled with strays. */
    private static final long FIRST_PAUSE_NANOS = TimeUnit.SECONDS.toNanos(2);

    private static final long LAST_PAUSE_NANOS = TimeUnit.HOURS.toNanos(6);

    /** What has been tried for one replica. */
    private static final class History {
        int failedRepairs; // in a row, and not because of the other replicas
        boolean cannotBeOpened;
        long pauseNanos;
        long lastNanos;
        CompletableFuture<Void>
                change; // null unless the log is being replaced, or has been while the replica is withdrawn
        int leaderEpoch; // of that change
    }

    private final RepairContext context;
    private final LogManager logs;
    private final Supplier<ReportedDamage> damage;
    private final Map<Partition, History> histories = new HashMap<>();
    private final Set<TopicPartition> withdrawn = ConcurrentHashMap.newKeySet();

    public NewCopies(RepairContext context, LogManager logs, Supplier<ReportedDamage> damage) {
        this.context = context;
        this.logs = logs;
        this.damage = damage;
    }

    /** The replicas that the heartbeats have to report as offline. */
    public Set<TopicPartition> withdrawn() {
        return withdrawn;
    }

    void repairEnded(TopicPartition id, Optional<Throwable> failure) {
        context.others().registry().replica(id).ifPresent(replica -> {
            History history = histories.computeIfAbsent(replica, none -> new History());
            Optional<BrokerException> lasting = failure.map(BrokerException::of).filter(NewCopies::mayLast);
            // The state of the other replicas is no excuse for a failure of this disk. A failed truncation leaves the
            // log closed.
            boolean counts = replica.log().isClosed()
                    || lasting.filter(e -> e.getCause() instanceof IOException || isDispensable(replica))
                            .isPresent();
            history.failedRepairs = counts && canOpenFiles(replica.log()) ? history.failedRepairs + 1 : 0;
        });
    }

    /** A new copy does not help if another broker cannot be reached or reports a failure, or the disk is full. */
    private static boolean mayLast(BrokerException failure) {
        return !PASSING.contains(failure.code())
                && !(failure.getCause() instanceof BrokerException)
                && !(failure.getCause() instanceof HeadroomException);
    }

    /** Takes the next step for each replica that needs one. */
    void poll() {
        Map<TopicPartition, Partition> due = new TreeMap<>();
        for (Partition replica : context.others().registry().troubled()) {
            if (replica.isOutOfService()
                    || context.replicas().needsNewCopy(replica)
                    || histories.containsKey(replica)) {
                due.put(replica.id(), replica);
            }
        }
        histories.keySet().removeIf(replica -> !replica.equals(due.get(replica.id())));
        withdrawn.retainAll(due.keySet());
        due.values().forEach(replica -> step(replica, histories.computeIfAbsent(replica, none -> new History())));
    }

    /** A process that lacks file descriptors fails every repair, although its logs may be intact. */
    private static boolean canOpenFiles(PartitionLog log) {
        try {
            log.files().list(log.folder().getParent());
            return true;
        } catch (IOException e) {
            return false;
        }
    }

    private void step(Partition replica, History history) {
        TopicPartition id = replica.id();
        if (history.change != null && !history.change.isDone()) {
            return;
        }
        boolean setsAside = history.cannotBeOpened
                || history.failedRepairs >= FAILED_REPAIRS
                || context.replicas().needsNewCopy(replica);
        if (setsAside ? mayCopy(replica) : mayReopen(replica)) {
            if (withdrawn.add(id)) {
                context.replicas().reportLostTail(id);
            } else if (!context.replicas().lostTails().contains(id) && isDue(history) && canOpenFiles(replica.log())) {
                replaceLog(replica, history, setsAside);
            }
        } else if (mayRejoin(replica, history)) {
            withdrawn.remove(id);
            history.change = null;
        }
    }

    /** The leader may still count on the former log. Its proposals are void after its epoch. */
    private boolean mayRejoin(Partition replica, History history) {
        if (history.change == null) {
            return true;
        }
        return !replica.log().isClosed()
                && (context.replicas().hasCaughtUp(replica.id()) || replica.leaderEpoch() != history.leaderEpoch);
    }

    private boolean isDue(History history) {
        return history.pauseNanos == 0 || context.clock().nanos() - history.lastNanos >= history.pauseNanos;
    }

    /** Damage that no replica can repair would only take the log out of service again. */
    private boolean mayReopen(Partition replica) {
        return replica.log()
                        .durability()
                        .outOfService()
                        .filter(OutOfService::mayReopen)
                        .isPresent()
                && replica.log().damage().all().stream().noneMatch(Damage::isLost)
                && image(replica).filter(this::hasOtherLeader).isPresent();
    }

    private boolean mayCopy(Partition replica) {
        return isDispensable(replica) && hasRoomForCopy(replica.log());
    }

    /** Whether two other replicas, or the only other one, are in sync, and none in sync waits for a repair. */
    private boolean isDispensable(Partition replica) {
        return image(replica)
                .filter(this::hasOtherLeader)
                .filter(image -> {
                    List<Integer> others = image.isr().stream()
                            .filter(id -> id != context.others().brokerId())
                            .toList();
                    return others.size() >= Math.min(2, image.replicas().size() - 1)
                            && others.stream().noneMatch(id -> damage.get().has(id, replica.id()));
                })
                .isPresent();
    }

    private boolean hasOtherLeader(PartitionImage image) {
        return image.leader() != PartitionImage.NO_LEADER
                && image.leader() != context.others().brokerId();
    }

    private Optional<PartitionImage> image(Partition replica) {
        return context.others()
                .metadata()
                .image()
                .topic(replica.id().topic(), replica.topicId())
                .map(topic -> topic.replicas().get(replica.id().partition()));
    }

    private static boolean hasRoomForCopy(PartitionLog log) {
        try {
            long bytes = 0;
            for (Path file : log.files().list(log.folder())) {
                bytes += log.files().size(file);
            }
            return log.files().diskSpace(log.folder().getParent()).usableBytes() > bytes;
        } catch (IOException e) {
            return true; // a follower stops at the headroom in any case
        }
    }

    private void replaceLog(Partition replica, History history, boolean setsAside) {
        LOG.warn(
                setsAside ? "{} cannot be repaired on this broker, so it is copied again" : "{} is opened again",
                replica.id());
        long nowNanos = context.clock().nanos();
        boolean isRecent = nowNanos - history.lastNanos < 2 * LAST_PAUSE_NANOS;
        history.pauseNanos =
                Math.min(LAST_PAUSE_NANOS, Math.max(FIRST_PAUSE_NANOS, isRecent ? 2 * history.pauseNanos : 0));
        history.lastNanos = nowNanos;
        history.leaderEpoch = replica.leaderEpoch();
        LogSpec spec = new LogSpec(replica.topicId(), replica.log().config(), true);
        history.change = context.replicas()
                .replaceLog(replica.id(), log -> setsAside ? logs.replaceWithEmpty(log, spec) : logs.reopen(log, spec))
                .whenCompleteAsync((done, failure) -> replaced(replica, history, failure), context.cleaner());
    }

    private static void replaced(Partition replica, History history, Throwable failure) {
        if (failure == null) {
            history.failedRepairs = 0;
            history.cannotBeOpened = replica.isOutOfService();
        } else if (BrokerException.of(failure).code() != ErrorCode.NOT_LEADER_OR_FOLLOWER) {
            history.cannotBeOpened = true;
            LOG.warn(
                    "{} stays offline on this broker for now: {}",
                    replica.id(),
                    BrokerException.of(failure).getMessage());
        }
    }
}
