package io.minikafka.broker.group.members;

import io.minikafka.broker.group.classic.JoinGroup;
import io.minikafka.broker.group.classic.JoinedGroup;
import io.minikafka.broker.group.classic.MemberGeneration;
import io.minikafka.broker.group.classic.SyncGroup;
import io.minikafka.broker.group.classic.SyncedGroup;
import io.minikafka.broker.group.model.MemberConnection;
import io.minikafka.broker.group.model.MemberHeartbeat;
import io.minikafka.common.api.ConsumerGroupHeartbeat;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** The members of a {@code GroupKind}, which refuse the requests of classic members and consumers with Kafka's errors. */
public interface MembersOfKind extends Members {
    BrokerException refusal(ErrorCode code);

    @Override
    default Optional<String> checkCommit(OffsetCommit.Request request, OffsetCommit.Partition element) {
        throw refusal(ErrorCode.GROUP_ID_NOT_FOUND);
    }

    @Override
    default ConsumerGroupHeartbeat.Result heartbeat(MemberHeartbeat heartbeat, MemberConnection from) {
        throw refusal(ErrorCode.GROUP_ID_NOT_FOUND);
    }

    @Override
    default CompletableFuture<JoinedGroup> join(JoinGroup request, MemberConnection from) {
        throw refusal(ErrorCode.INCONSISTENT_GROUP_PROTOCOL);
    }

    @Override
    default CompletableFuture<SyncedGroup> sync(SyncGroup request) {
        throw refusal(ErrorCode.UNKNOWN_MEMBER_ID);
    }

    @Override
    default CompletableFuture<Void> classicHeartbeat(MemberGeneration sender, int maxWaitMs) {
        throw refusal(ErrorCode.UNKNOWN_MEMBER_ID);
    }
}
