package io.minikafka.broker.cluster.controller;

import io.minikafka.broker.metadata.BrokerImage;
import io.minikafka.broker.metadata.MetadataCommand;
import io.minikafka.broker.metadata.MetadataEntry;
import io.minikafka.broker.metadata.MetadataImage;
import io.minikafka.common.error.BrokerException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.LongSupplier;

/**
 * Decides about the cluster. Whatever must survive a change of the controller is in the image; this object only knows when it
 * has heard of whom. The caller has one decision in the metadata log at a time, and collects requests meanwhile.
 */
public final class Controller {
    private static final long TICK_MS = 500;

    private final BrokerTable brokers;
    private final UncleanElections uncleanElections;
    final DamagedReplicas damaged = new DamagedReplicas();
    private final Reassignments reassignments;

    /** Of an image whose partitions need no decision, or -1. So the heartbeats of an idle cluster look at none of them. */
    private long settledVersion = -1;

    private Set<Integer> voters = Set.of();

    public Controller(long sessionTimeoutMs, ElectionConfig elections) {
        this(sessionTimeoutMs, elections, () -> 0);
    }

    /** @param ownDelayMs how long this node has lately been held up, so that it may not have read heartbeats. Sessions last that much longer */
    public Controller(long sessionTimeoutMs, ElectionConfig elections, LongSupplier ownDelayMs) {
        brokers = new BrokerTable(() -> sessionTimeoutMs + ownDelayMs.getAsLong());
        uncleanElections = new UncleanElections(elections.unclean());
        reassignments = new Reassignments(elections.preferred(), damaged);
    }

    /**
     * Returns the image as it would be after a command.
     *
     * @throws BrokerException if the controller would refuse it
     */
    public static MetadataImage preview(MetadataImage image, MetadataCommand command) {
        Draft draft = new Draft(image, 0);
        Commands.apply(command, draft);
        return new MetadataEntry(image.version(), draft.changes()).applyTo(image);
    }

    /** Tells which brokers elect the controller now. That is not in the image. */
    public void setVoters(Set<Integer> current) {
        if (!voters.equals(current)) {
            voters = Set.copyOf(current);
            settledVersion = -1;
        }
    }

    /** As in the broker's last heartbeat. */
    public AsideReason asideReason(int broker) {
        return brokers.asideReason(broker);
    }

    /** Whether another voter should take over, because this controller gets no heartbeats from a majority. Valid after a decision. */
    public boolean shouldResign(long nowMs) {
        return brokers.hasLostMajority(voters, nowMs);
    }

    public ReportedDamage damage() {
        return damaged.reported();
    }

    /** The replicas that running brokers cannot serve. */
    public ReportedDamage offline(MetadataImage image) {
        return brokers.offlineOn(
                id -> image.brokers().containsKey(id) && image.brokers().get(id).state() != BrokerImage.State.FENCED);
    }

    public Decision decide(MetadataImage image, List<ControllerRequest> requests, long nowMs) {
        Draft draft = new Draft(image, nowMs);
        List<Decision.Answer> answers = new ArrayList<>();
        for (ControllerRequest request : requests) {
            Optional<BrokerException> refusal = Optional.empty();
            try {
                apply(request, draft);
            } catch (BrokerException e) {
                refusal = Optional.of(e);
            }
            answers.add(new Decision.Answer(refusal, draft.nextProducerId()));
        }
        brokers.fenceSilent(voters, draft);
        if (image.version() != settledVersion
                || draft.hasChanges()
                || damaged.hasChanged()
                || uncleanElections.isWaiting()
                || reassignments.isWaiting()) {
            draft.electLeaders();
            uncleanElections.elect(brokers, draft);
            reassignments.advance(voters, draft);
            damaged.replaceLeaders(draft);
            settledVersion = draft.hasChanges() ? -1 : image.version();
        }
        return new Decision(draft.changes(), answers, Math.min(brokers.nextTimeoutMs(draft), nowMs + TICK_MS));
    }

    /** @throws BrokerException if the request is refused. Then it has changed nothing. */
    void apply(ControllerRequest request, Draft draft) {
        switch (request) {
            case ControllerRequest.RegisterBroker register -> brokers.register(register, draft);
            case ControllerRequest.Heartbeat heartbeat -> {
                brokers.heartbeat(heartbeat, draft);
                uncleanElections.report(heartbeat);
                damaged.report(heartbeat.id(), heartbeat.damaged());
            }
            case ControllerRequest.BrokerGone gone -> brokers.gone(gone, draft);
            case ControllerRequest.AlterPartition alter -> {
                BrokerTable.requireEpoch(draft, alter.id(), alter.epoch());
                IsrChanges.alter(alter, brokers, draft);
            }
            case ControllerRequest.ChangeMetadata(MetadataCommand command, boolean repeated) -> {
                if (!repeated || !command.isDone(draft.image())) {
                    Commands.apply(command, draft);
                }
            }
            case ControllerRequest.ReassignPartition move ->
                Reassignments.begin(move.partition(), move.target(), move.mayResize(), draft);
            case ControllerRequest.RemoveBroker remove -> Removal.begin(remove.id(), remove.loss(), damage(), draft);
            case ControllerRequest.ElectPreferred elect -> {
                damaged.requireIntactFirstReplica(elect.partition(), draft);
                Reassignments.preferFirstReplica(elect.partition(), draft);
            }
            case ControllerRequest.ElectUnclean elect -> uncleanElections.electUnclean(elect.partition(), draft);
        }
    }
}
