package io.minikafka.broker.group.members;

import io.minikafka.broker.group.classic.Bytes;
import io.minikafka.broker.group.classic.ClassicMember;
import io.minikafka.broker.group.classic.ClassicMembers;
import io.minikafka.broker.group.classic.ConsumerProtocol;
import io.minikafka.broker.group.classic.JoinGroup;
import io.minikafka.broker.group.classic.JoinedGroup;
import io.minikafka.broker.group.classic.MemberGeneration;
import io.minikafka.broker.group.classic.Protocol;
import io.minikafka.broker.group.classic.SyncGroup;
import io.minikafka.broker.group.classic.SyncedGroup;
import io.minikafka.broker.group.model.Member;
import io.minikafka.broker.group.model.MemberConnection;
import io.minikafka.broker.group.model.MemberDetails;
import io.minikafka.broker.group.model.MemberHeartbeat;
import io.minikafka.broker.group.model.MemberHeartbeat.LeaveReason;
import io.minikafka.broker.group.model.RequestChecks;
import io.minikafka.broker.group.store.GroupContext;
import io.minikafka.common.api.ConsumerGroupHeartbeat;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Supplier;

/**
 * Members of a consumer group whose clients speak the classic group protocol, so that the members of a group can change from
 * one protocol to the other one by one. The broker assigns their partitions, too. A JoinGroup request is a heartbeat that
 * names what the member owns, and a SyncGroup request reads the assignment. The answer to a Heartbeat request says when to
 * join again. The epoch of the member is its generation. On the coordinator's owner only.
 */
final class ClassicClients {
    private final GroupContext context;
    private final Supplier<Membership> membership;
    private final Sessions sessions;
    private final BiFunction<MemberHeartbeat, MemberConnection, ConsumerGroupHeartbeat.Result> heartbeats;
    private final Map<String, Waiting> waiting = new HashMap<>(); // heartbeats, by member id

    private record Waiting(MemberGeneration sender, CompletableFuture<Void> answer) {}

    /** @param heartbeats serves a heartbeat of the other protocol */
    ClassicClients(
            GroupContext context,
            Supplier<Membership> membership,
            Sessions sessions,
            BiFunction<MemberHeartbeat, MemberConnection, ConsumerGroupHeartbeat.Result> heartbeats) {
        this.context = context;
        this.membership = membership;
        this.sessions = sessions;
        this.heartbeats = heartbeats;
    }

    boolean contains(Member member) {
        return !member.subscription().protocols().isEmpty() || sessions.usesClassicProtocol(member.id());
    }

    JoinedGroup join(JoinGroup request, MemberConnection from) {
        ClassicMember sender = request.member();
        Optional<String> instanceId = sender.identity().instanceId();
        if (sender.id().isEmpty()
                && instanceId.isEmpty()
                && request.support() != JoinGroup.ClientSupport.BASIC) { // it joins with any id that it is given
            return JoinedGroup.memberIdRequired(
                    sender.identity().clientId() + "-" + context.memberIds().get());
        }
        Protocol protocol = ClassicUpgrade.protocol(request);
        if (sender.id().isEmpty()) { // the next process of a static member: the classic protocol waits for no other
            instanceId.flatMap(membership.get()::memberOfInstance).ifPresent(old -> sessions.released(old.id()));
        } else {
            membership.get().checkInstance(sender.id(), instanceId);
        }
        MemberHeartbeat heartbeat = heartbeat(sender, protocol);
        RequestChecks.heartbeat(heartbeat, context.config());
        ConsumerGroupHeartbeat.Result answer = heartbeats.apply(heartbeat, from);
        String noLeader = "";
        return new JoinedGroup(
                answer.memberEpoch,
                ConsumerProtocol.TYPE,
                protocol.name(),
                noLeader,
                answer.memberId,
                List.of(),
                false);
    }

    private MemberHeartbeat heartbeat(ClassicMember sender, Protocol protocol) {
        MemberHeartbeat.Subscription subscription = new MemberHeartbeat.Subscription(
                ConsumerProtocol.topics(protocol.metadata()).map(List::copyOf),
                Optional.of(""),
                Optional.of(""),
                Optional.of(sender.rebalanceTimeoutMs()),
                Optional.of(sender.sessionTimeoutMs()),
                sender.protocols());
        return new MemberHeartbeat(
                sender.identity(),
                membership.get().member(sender.id()).map(Member::epoch).orElse(MemberHeartbeat.JOIN),
                subscription,
                Optional.of(ConsumerProtocol.ownedPartitions(protocol.metadata())),
                MemberHeartbeat.Client.CLASSIC,
                LeaveReason.NONE,
                MemberDetails.NONE);
    }

    SyncedGroup sync(SyncGroup request) {
        Member member = heard(request.sender());
        List<Protocol> protocols = member.subscription().protocols();
        Optional<Protocol> used = protocols.stream()
                .filter(protocol ->
                        request.protocol().map(protocol.name()::equals).orElse(true))
                .findFirst();
        String type = request.protocolType().orElse(ConsumerProtocol.TYPE);
        if (!type.equals(ConsumerProtocol.TYPE) || (used.isEmpty() && !protocols.isEmpty())) {
            throw new BrokerException(
                    ErrorCode.INCONSISTENT_GROUP_PROTOCOL,
                    "member " + member.id() + " names " + request.protocol().orElse("") + " of type " + type
                            + "; it has not joined with that");
        }
        Bytes subscription = used.map(Protocol::metadata).orElse(Bytes.EMPTY);
        return new SyncedGroup(
                type, request.protocol().orElse(""), ConsumerProtocol.assignment(member.assigned(), subscription));
    }

    /** See {@code GroupCoordinator.classicHeartbeat}. */
    CompletableFuture<Void> heartbeat(MemberGeneration sender, int maxWaitMs) {
        Member member = heard(sender);
        checkAssignment(member);
        endHeartbeat(member.id());
        CompletableFuture<Void> answer = new CompletableFuture<>();
        int waitMs = Math.min(maxWaitMs, member.subscription().sessionTimeoutMs() / 3);
        if (waitMs > 0) {
            waiting.put(member.id(), new Waiting(sender, answer));
            context.clock().schedule(() -> answer.complete(null), TimeUnit.MILLISECONDS.toNanos(waitMs));
        } else {
            answer.complete(null);
        }
        return answer;
    }

    /** Answers the heartbeat that waits, if there is one. */
    void endHeartbeat(String memberId) {
        Optional.ofNullable(waiting.remove(memberId))
                .ifPresent(heartbeat -> heartbeat.answer().complete(null));
    }

    /** Answers the heartbeats of members that have to join again, and of those that are no members any more. */
    void notifyMembers() {
        for (Waiting heartbeat : List.copyOf(waiting.values())) {
            try {
                checkAssignment(member(heartbeat.sender()));
            } catch (BrokerException e) {
                waiting.remove(heartbeat.sender().memberId(), heartbeat);
                heartbeat.answer().completeExceptionally(e);
            }
        }
    }

    void close(BrokerException reason) {
        List<Waiting> last = List.copyOf(waiting.values());
        waiting.clear();
        last.forEach(heartbeat -> heartbeat.answer().completeExceptionally(reason));
    }

    private void checkAssignment(Member member) {
        if (membership.get().hasNewAssignment(member) || member.hasToRevoke()) {
            throw ClassicMembers.rebalancing();
        }
    }

    private Member heard(MemberGeneration sender) {
        Member member = member(sender);
        sessions.heard(member.id());
        return member;
    }

    private Member member(MemberGeneration sender) {
        membership.get().checkInstance(sender.memberId(), sender.instanceId());
        Member member = membership
                .get()
                .member(sender.memberId())
                .filter(found -> !sessions.usesKafkaProtocol(found.id()))
                .orElseThrow(() -> new BrokerException(
                        ErrorCode.UNKNOWN_MEMBER_ID, "there is no classic member \"" + sender.memberId() + "\""));
        if (sender.generation() != member.epoch()) {
            throw new BrokerException(
                    ErrorCode.ILLEGAL_GENERATION,
                    "member " + member.id() + " names generation " + sender.generation() + "; it is in "
                            + member.epoch());
        }
        return member;
    }
}
