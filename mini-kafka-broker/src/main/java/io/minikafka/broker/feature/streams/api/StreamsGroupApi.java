package io.minikafka.broker.feature.streams.api;

import io.minikafka.broker.feature.FeatureContext;
import io.minikafka.broker.feature.streams.StreamsGroups;
import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.kafka.api.AuthorizedOperations;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import io.minikafka.wire.message.StreamsGroupDescribeRequest;
import io.minikafka.wire.message.StreamsGroupDescribeResponse;
import io.minikafka.wire.message.StreamsGroupHeartbeatRequest;
import io.minikafka.wire.message.StreamsGroupHeartbeatResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Kafka's APIs for streams groups. */
public record StreamsGroupApi(StreamsGroups groups, Dispatcher dispatcher, boolean isEnabled) {
    public static void addTo(KafkaHandlers handlers, FeatureContext broker) {
        StreamsGroupApi api = new StreamsGroupApi(
                new StreamsGroups(broker.groups()),
                broker.dispatcher(),
                broker.config().offersStreamsProtocol());
        handlers.add(StreamsGroupHeartbeatRequest.API, api::heartbeat);
        handlers.add(StreamsGroupDescribeRequest.API, api::describe, StreamsGroupApi::notDescribed);
    }

    private void requireEnabled() {
        if (!isEnabled) {
            throw new BrokerException(
                    ErrorCode.UNSUPPORTED_VERSION,
                    "group.coordinator.rebalance.protocols of the broker does not contain streams");
        }
    }

    private void heartbeat(StreamsGroupHeartbeatRequest request, KafkaCall<StreamsGroupHeartbeatResponse> call) {
        requireEnabled();
        Client client = call.client();
        client.access().require(AclOperation.READ, ResourceType.GROUP, request.groupId);
        call.run(
                call.cost(),
                () -> call.replyWith(
                        groups.heartbeat(
                                request.groupId,
                                HeartbeatRequests.read(request, call.clientId(), client.host()),
                                client,
                                new CallerTopicCreator(dispatcher, client)),
                        result -> HeartbeatResponses.of(request, result)));
    }

    private void describe(StreamsGroupDescribeRequest request, KafkaCall<StreamsGroupDescribeResponse> call) {
        requireEnabled();
        call.replyOffloadedWith(
                groups.describe(call.client().access(), request.groupIds),
                described -> response(request, call, described));
    }

    private static StreamsGroupDescribeResponse notDescribed(
            StreamsGroupDescribeRequest request,
            KafkaCall<StreamsGroupDescribeResponse> call,
            BrokerException failure) {
        Optional<RpcError> error = Optional.of(RpcError.of(failure));
        return response(
                request,
                call,
                request.groupIds.stream()
                        .map(id -> new StreamsGroups.Described(id, Optional.empty(), error))
                        .toList());
    }

    private static StreamsGroupDescribeResponse response(
            StreamsGroupDescribeRequest request, KafkaCall<?> call, List<StreamsGroups.Described> groups) {
        StreamsGroupDescribeResponse response = new StreamsGroupDescribeResponse();
        response.groups = new ArrayList<>();
        for (StreamsGroups.Described described : groups) {
            var group = described
                    .group()
                    .map(DescribeResponses::of)
                    .orElseGet(StreamsGroupDescribeResponse.DescribedGroup::new);
            group.groupId = described.groupId();
            call.setError(group, described.error());
            if (request.includeAuthorizedOperations && described.error().isEmpty()) {
                group.authorizedOperations =
                        AuthorizedOperations.ofGroup(call.client().access(), group.groupId);
            }
            response.groups.add(group);
        }
        return response;
    }
}
