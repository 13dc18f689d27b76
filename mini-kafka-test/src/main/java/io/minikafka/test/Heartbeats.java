package io.minikafka.test;

import io.minikafka.common.api.ConsumerGroupHeartbeat;
import io.minikafka.common.api.ShareGroupHeartbeat;
import io.minikafka.wire.message.ConsumerGroupHeartbeatRequest;
import io.minikafka.wire.message.ConsumerGroupHeartbeatResponse;
import io.minikafka.wire.message.HeartbeatRequest;
import io.minikafka.wire.message.HeartbeatResponse;
import io.minikafka.wire.message.JoinGroupRequest;
import io.minikafka.wire.message.ShareGroupHeartbeatRequest;
import io.minikafka.wire.message.ShareGroupHeartbeatResponse;
import io.minikafka.wire.message.StreamsGroupHeartbeatRequest;
import io.minikafka.wire.message.StreamsGroupHeartbeatResponse;
import java.util.Optional;

/** Answers that tell a member of a group that nothing has changed. */
final class Heartbeats {
    private static final int INTERVAL_MS = 1_000;

    private Heartbeats() {}

    /**
     * The answer to a request of any protocol; empty if the request is not a heartbeat that only says that the member
     * is alive.
     */
    static Optional<Object> unchanged(Object request) {
        if (request instanceof HeartbeatRequest) {
            return Optional.of(new HeartbeatResponse());
        }
        if (request instanceof ConsumerGroupHeartbeatRequest heartbeat && heartbeat.memberEpoch > 0) {
            ConsumerGroupHeartbeatResponse answer = new ConsumerGroupHeartbeatResponse();
            answer.memberId = heartbeat.memberId;
            answer.memberEpoch = heartbeat.memberEpoch;
            answer.heartbeatIntervalMs = INTERVAL_MS;
            return Optional.of(answer);
        }
        if (request instanceof ShareGroupHeartbeatRequest heartbeat && heartbeat.memberEpoch > 0) {
            ShareGroupHeartbeatResponse answer = new ShareGroupHeartbeatResponse();
            answer.memberId = heartbeat.memberId;
            answer.memberEpoch = heartbeat.memberEpoch;
            answer.heartbeatIntervalMs = INTERVAL_MS;
            return Optional.of(answer);
        }
        if (request instanceof StreamsGroupHeartbeatRequest heartbeat && heartbeat.memberEpoch > 0) {
            StreamsGroupHeartbeatResponse answer = new StreamsGroupHeartbeatResponse();
            answer.memberId = heartbeat.memberId;
            answer.memberEpoch = heartbeat.memberEpoch;
            answer.heartbeatIntervalMs = INTERVAL_MS;
            answer.endpointInformationEpoch = heartbeat.endpointInformationEpoch;
            return Optional.of(answer);
        }
        if (request instanceof ShareGroupHeartbeat.Request heartbeat && heartbeat.memberEpoch > 0) {
            return Optional.of(new ConsumerGroupHeartbeat.Result(
                    heartbeat.memberId, heartbeat.memberEpoch, INTERVAL_MS, Optional.empty()));
        }
        if (request instanceof ConsumerGroupHeartbeat.Request heartbeat && heartbeat.memberEpoch > 0) {
            return Optional.of(new ConsumerGroupHeartbeat.Result(
                    heartbeat.memberId, heartbeat.memberEpoch, INTERVAL_MS, Optional.empty()));
        }
        return Optional.empty();
    }

    /** Whether a request of any protocol joins a group. */
    static boolean joins(Object request) {
        return request instanceof JoinGroupRequest
                || (request instanceof ConsumerGroupHeartbeatRequest consumer && consumer.memberEpoch == 0)
                || (request instanceof ShareGroupHeartbeatRequest worker && worker.memberEpoch == 0)
                || (request instanceof StreamsGroupHeartbeatRequest streams && streams.memberEpoch == 0)
                || (request instanceof ConsumerGroupHeartbeat.Request rpcConsumer && rpcConsumer.memberEpoch == 0)
                || (request instanceof ShareGroupHeartbeat.Request rpcWorker && rpcWorker.memberEpoch == 0);
    }
}
