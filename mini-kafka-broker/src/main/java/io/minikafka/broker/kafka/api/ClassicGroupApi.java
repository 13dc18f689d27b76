package io.minikafka.broker.kafka.api;

import static io.minikafka.broker.kafka.Messages.each;

import io.minikafka.broker.group.GroupCoordinator;
import io.minikafka.broker.group.classic.Bytes;
import io.minikafka.broker.group.classic.ClassicMember;
import io.minikafka.broker.group.classic.JoinGroup;
import io.minikafka.broker.group.classic.JoinedGroup;
import io.minikafka.broker.group.classic.LeavingMember;
import io.minikafka.broker.group.classic.MemberGeneration;
import io.minikafka.broker.group.classic.MemberIdentity;
import io.minikafka.broker.group.classic.Protocol;
import io.minikafka.broker.group.classic.SyncGroup;
import io.minikafka.broker.group.classic.SyncedGroup;
import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaErrors;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.security.Access;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.wire.message.HeartbeatRequest;
import io.minikafka.wire.message.HeartbeatResponse;
import io.minikafka.wire.message.JoinGroupRequest;
import io.minikafka.wire.message.JoinGroupResponse;
import io.minikafka.wire.message.JoinGroupResponse.JoinGroupResponseMember;
import io.minikafka.wire.message.LeaveGroupRequest;
import io.minikafka.wire.message.LeaveGroupResponse;
import io.minikafka.wire.message.LeaveGroupResponse.MemberResponse;
import io.minikafka.wire.message.SyncGroupRequest;
import io.minikafka.wire.message.SyncGroupResponse;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** The classic group protocol, in which a member assigns the partitions: JoinGroup, SyncGroup, Heartbeat, LeaveGroup. */
record ClassicGroupApi(GroupCoordinator groups) {
    /** From this version on LeaveGroup names several members. */
    private static final int SEVERAL_MEMBERS = 3;

    /**
     * A heartbeat of the Java client, which comes every 3 s, waits so long for a rebalance: the member learns of it at once.
     * Its heartbeats have a thread of their own. Other clients are answered at once, since they may do nothing else
     * meanwhile.
     */
    private static final int HEARTBEAT_WAIT_MS = 2_500;

    private static final String JAVA_CLIENT = "apache-kafka-java";

    void addTo(KafkaHandlers handlers) {
        handlers.add(JoinGroupRequest.API, this::join, ClassicGroupApi::notJoined);
        handlers.add(SyncGroupRequest.API, this::sync);
        handlers.add(HeartbeatRequest.API, this::heartbeat);
        handlers.add(LeaveGroupRequest.API, this::leave);
    }

    private void join(JoinGroupRequest request, KafkaCall<JoinGroupResponse> call) {
        // Version 0 has no rebalance timeout.
        int rebalanceTimeoutMs = request.rebalanceTimeoutMs < 0 ? request.sessionTimeoutMs : request.rebalanceTimeoutMs;
        List<Protocol> protocols = request.protocols.stream()
                .map(protocol -> new Protocol(protocol.name, Bytes.of(protocol.metadata)))
                .toList();
        ClassicMember member = new ClassicMember(
                new MemberIdentity(
                        request.memberId,
                        Optional.ofNullable(request.groupInstanceId),
                        call.clientId(),
                        call.client().host()),
                request.sessionTimeoutMs,
                rebalanceTimeoutMs,
                protocols,
                Bytes.EMPTY);
        JoinGroup join = new JoinGroup(
                request.groupId,
                member,
                request.protocolType,
                JoinGroup.ClientSupport.ofVersion(call.version()),
                request.reason == null ? "" : request.reason);
        call.replyWith(untilStop(groups.joinGroup(join, call.client()), call), joined -> joined(joined, call));
    }

    /** A request that waits for other members would delay the stop of this broker. */
    private static <T> CompletableFuture<T> untilStop(CompletableFuture<T> answer, KafkaCall<?> call) {
        CompletableFuture<T> result = answer.copy();
        failAtStop(result, call.client());
        return result;
    }

    private static void failAtStop(CompletableFuture<?> result, Client client) {
        CompletableFuture<Void> wanted = new CompletableFuture<>();
        wanted.thenRun(() -> {
            if (client.inFlight().isDraining()) {
                result.completeExceptionally(BrokerException.ofElement(ErrorCode.NOT_COORDINATOR, "the broker stops"));
            } else if (client.channel().isActive()) { // a later request wants an answer now, but there is none
                failAtStop(result, client);
            }
        });
        result.whenComplete((done, failure) -> wanted.cancel(false));
        client.inFlight().waitFor(wanted);
    }

    private static JoinGroupResponse joined(JoinedGroup joined, KafkaCall<?> call) {
        JoinGroupResponse answer = new JoinGroupResponse();
        answer.memberId = joined.memberId();
        if (joined.isMemberIdRequired()) {
            answer.errorCode = call.code(ErrorCode.MEMBER_ID_REQUIRED);
            return answer;
        }
        answer.generationId = joined.generation();
        answer.protocolType = joined.protocolType();
        answer.protocolName = joined.protocol();
        answer.leader = joined.leader();
        answer.skipAssignment = joined.skipAssignment();
        answer.members = each(joined.members(), JoinGroupResponseMember::new, (member, element) -> {
            element.memberId = member.memberId();
            element.groupInstanceId = member.instanceId().orElse(null);
            element.metadata = member.metadata().array();
        });
        return answer;
    }

    private static JoinGroupResponse notJoined(
            JoinGroupRequest request, KafkaCall<JoinGroupResponse> call, BrokerException failure) {
        JoinGroupResponse answer = new JoinGroupResponse();
        answer.errorCode = call.code(failure.code());
        // Kafka's consumer groups name no member with this error, and no client joins again after it.
        answer.memberId = failure.code() == ErrorCode.INCONSISTENT_GROUP_PROTOCOL ? "" : request.memberId;
        answer.protocolName = call.version() >= 7 ? null : "";
        return answer;
    }

    private void sync(SyncGroupRequest request, KafkaCall<SyncGroupResponse> call) {
        Map<String, Bytes> assignments = request.assignments.stream()
                .collect(Collectors.toMap(
                        assignment -> assignment.memberId, assignment -> Bytes.of(assignment.assignment), (a, b) -> b));
        SyncGroup sync = new SyncGroup(
                new MemberGeneration(
                        request.groupId,
                        request.memberId,
                        Optional.ofNullable(request.groupInstanceId),
                        request.generationId),
                Optional.ofNullable(request.protocolType),
                Optional.ofNullable(request.protocolName),
                assignments);
        call.replyWith(untilStop(groups.syncGroup(call.client().access(), sync), call), ClassicGroupApi::synced);
    }

    private static SyncGroupResponse synced(SyncedGroup synced) {
        SyncGroupResponse answer = new SyncGroupResponse();
        answer.protocolType = synced.protocolType();
        answer.protocolName = synced.protocol();
        answer.assignment = synced.assignment().array();
        return answer;
    }

    private void heartbeat(HeartbeatRequest request, KafkaCall<HeartbeatResponse> call) {
        MemberGeneration sender = new MemberGeneration(
                request.groupId, request.memberId, Optional.ofNullable(request.groupInstanceId), request.generationId);
        boolean mayWait = call.client()
                .name()
                .filter(name -> name.startsWith(JAVA_CLIENT))
                .isPresent();
        Access access = call.client().access();
        CompletableFuture<Void> answered = groups.classicHeartbeat(access, sender, mayWait ? HEARTBEAT_WAIT_MS : 0);
        if (mayWait) {
            CompletableFuture<Void> wanted = new CompletableFuture<>();
            wanted.thenRun(() -> groups.endClassicHeartbeat(access, sender));
            answered.whenComplete((done, failure) -> wanted.cancel(false));
            call.client().inFlight().waitFor(wanted);
        }
        call.replyWith(answered, done -> new HeartbeatResponse());
    }

    private void leave(LeaveGroupRequest request, KafkaCall<LeaveGroupResponse> call) {
        List<LeavingMember> leaving = call.version() < SEVERAL_MEMBERS
                ? List.of(new LeavingMember(request.memberId, Optional.empty(), ""))
                : request.members.stream()
                        .map(member -> new LeavingMember(
                                member.memberId,
                                Optional.ofNullable(member.groupInstanceId),
                                member.reason == null ? "" : member.reason))
                        .toList();
        call.replyWith(groups.leaveGroup(call.client().access(), request.groupId, leaving), left -> left(left, call));
    }

    private static LeaveGroupResponse left(List<LeavingMember.Result> left, KafkaCall<?> call) {
        LeaveGroupResponse answer = new LeaveGroupResponse();
        if (call.version() < SEVERAL_MEMBERS) {
            answer.errorCode = left.get(0).error().map(call::code).orElse(KafkaErrors.NONE);
            return answer;
        }
        answer.members = each(left, MemberResponse::new, (member, element) -> {
            element.memberId = member.memberId();
            element.groupInstanceId = member.instanceId().orElse(null);
            element.errorCode = member.error().map(call::code).orElse(KafkaErrors.NONE);
        });
        return answer;
    }
}
