package io.minikafka.broker.group.members;

import io.minikafka.broker.group.classic.Bytes;
import io.minikafka.broker.group.classic.ClassicMember;
import io.minikafka.broker.group.classic.ClassicMembers;
import io.minikafka.broker.group.classic.ClassicRules;
import io.minikafka.broker.group.classic.ConsumerProtocol;
import io.minikafka.broker.group.classic.JoinGroup;
import io.minikafka.broker.group.classic.Protocol;
import io.minikafka.broker.group.model.Member;
import io.minikafka.broker.group.model.MemberSubscription;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeSet;

/**
 * The classic group that a consumer group becomes when only classic members remain.
 *
 * @param members each with all partitions that it may own, and with its epoch as its generation
 * @param rebalances whether they have to join again
 */
public record ClassicDowngrade(ClassicMembers members, boolean rebalances) {
    /** Empty unless all members are classic and have an assignor in common. */
    static Optional<ClassicDowngrade> of(Membership now) {
        if (now.members().stream()
                .anyMatch(member -> member.subscription().protocols().isEmpty())) {
            return Optional.empty();
        }
        return now.members().stream()
                .findFirst()
                .flatMap(first -> members(now, first, first.subscription().protocols()))
                .map(members -> new ClassicDowngrade(members, true));
    }

    /**
     * The same, if this request replaces the last static member that is not classic. The sender becomes the leader, so that
     * one member watches the topics for new partitions. An old client does that only after a rebalance.
     */
    static Optional<ClassicDowngrade> before(JoinGroup request, Membership now) {
        ClassicMember sender = request.member();
        Optional<Member> replaced = sender.identity()
                .instanceId()
                .filter(instanceId -> sender.id().isEmpty())
                .flatMap(now::memberOfInstance);
        if (replaced.isEmpty()) {
            return Optional.empty();
        }
        boolean continues = now.isStable()
                && request.support() == JoinGroup.ClientSupport.SKIP_ASSIGNMENT
                && ConsumerProtocol.topics(ClassicUpgrade.protocol(request).metadata())
                        .equals(Optional.of(replaced.get().subscription().topics()));
        return members(now, replaced.get(), sender.protocols())
                .map(members -> new ClassicDowngrade(members, !continues || !allPreferChosen(members)));
    }

    /** A member that is between its JoinGroup and its SyncGroup expects the assignor that it prefers. */
    private static boolean allPreferChosen(ClassicMembers all) {
        String chosen = all.generation().protocol();
        return all.members().values().stream()
                .allMatch(member -> member.protocols().get(0).name().equals(chosen));
    }

    private static Optional<ClassicMembers> members(Membership now, Member leader, List<Protocol> ofLeader) {
        List<ClassicMember> members = new ArrayList<>();
        Map<String, Integer> epochs = new HashMap<>();
        for (Member member : now.members()) {
            MemberSubscription subscription = member.subscription();
            List<Protocol> protocols = member.id().equals(leader.id()) ? ofLeader : subscription.protocols();
            if (protocols.isEmpty()) {
                return Optional.empty();
            }
            Bytes assignment = ConsumerProtocol.assignment(
                    new TreeSet<>(member.owned().keySet()), protocols.get(0).metadata());
            members.add(new ClassicMember(
                    member.identity(),
                    subscription.sessionTimeoutMs(),
                    subscription.rebalanceTimeoutMs(),
                    protocols,
                    assignment));
            epochs.put(member.id(), member.epoch());
        }
        return Optional.of(ClassicRules.chosenProtocol(members))
                .filter(protocol -> !protocol.isEmpty())
                .map(protocol -> ClassicMembers.stable(
                        new ClassicMembers.Generation(
                                now.epoch() + 1, ConsumerProtocol.TYPE, protocol, leader.id(), epochs),
                        members));
    }
}
