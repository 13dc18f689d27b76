package io.minikafka.broker.kafka.api;

import static io.minikafka.broker.kafka.Messages.each;

import io.minikafka.broker.group.GroupCoordinator;
import io.minikafka.broker.group.model.GroupDescription;
import io.minikafka.broker.group.model.GroupListing;
import io.minikafka.broker.group.model.GroupState;
import io.minikafka.broker.group.model.GroupType;
import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaErrors;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.security.Access;
import io.minikafka.common.api.DeleteGroups;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import io.minikafka.wire.message.DeleteGroupsRequest;
import io.minikafka.wire.message.DeleteGroupsResponse;
import io.minikafka.wire.message.DeleteGroupsResponse.DeletableGroupResult;
import io.minikafka.wire.message.DescribeGroupsRequest;
import io.minikafka.wire.message.DescribeGroupsResponse;
import io.minikafka.wire.message.DescribeGroupsResponse.DescribedGroup;
import io.minikafka.wire.message.DescribeGroupsResponse.DescribedGroupMember;
import io.minikafka.wire.message.ListGroupsRequest;
import io.minikafka.wire.message.ListGroupsResponse;
import io.minikafka.wire.message.ListGroupsResponse.ListedGroup;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;

/** ListGroups, DescribeGroups and DeleteGroups. */
public record GroupAdminApi(GroupCoordinator groups) {
    /** From this version on a description of a group that does not exist is an error. */
    private static final int UNKNOWN_GROUP_IS_AN_ERROR = 6;

    void addTo(KafkaHandlers handlers) {
        handlers.add(ListGroupsRequest.API, this::list);
        handlers.add(DescribeGroupsRequest.API, this::describe, GroupAdminApi::notDescribed);
        handlers.add(DeleteGroupsRequest.API, this::delete, GroupAdminApi::notDeleted);
    }

    private void list(ListGroupsRequest request, KafkaCall<ListGroupsResponse> call) {
        call.replyOffloadedWith(groups.listings(call.client().access()), listed -> {
            Set<GroupState> states = asked(request.statesFilter, GroupState.values(), GroupState::kafkaName);
            Set<GroupType> types = asked(request.typesFilter, GroupType.values(), GroupType::wireName);
            List<GroupListing> matching = listed.stream()
                    .filter(group -> states.contains(group.state()) && types.contains(group.type()))
                    .toList();
            return new ListGroupsResponse(each(matching, ListedGroup::new, (group, part) -> {
                part.groupId = group.groupId();
                part.protocolType = group.protocolType();
                part.groupState = group.state().kafkaName();
                part.groupType = group.type().wireName();
            }));
        });
    }

    /** Which of {@code all} pass the filter; an empty one lets everything pass. It is read once, not for each group. */
    private static <T> Set<T> asked(List<String> filter, T[] all, Function<T, String> name) {
        return Arrays.stream(all)
                .filter(one -> filter.isEmpty() || filter.stream().anyMatch(name.apply(one)::equalsIgnoreCase))
                .collect(Collectors.toSet());
    }

    private void describe(DescribeGroupsRequest request, KafkaCall<DescribeGroupsResponse> call) {
        call.replyOffloadedWith(
                groups.descriptions(call.client().access(), request.groups),
                described -> new DescribeGroupsResponse(each(described, DescribedGroup::new, (group, part) -> {
                    describe(group, part, call);
                    if (request.includeAuthorizedOperations && part.errorCode == KafkaErrors.NONE) {
                        part.authorizedOperations =
                                AuthorizedOperations.ofGroup(call.client().access(), part.groupId);
                    }
                })));
    }

    /** A group of the other protocol is unknown here, so that the client asks with ConsumerGroupDescribe. */
    private static void describe(GroupDescription group, DescribedGroup answer, KafkaCall<?> call) {
        answer.groupId = group.group().groupId();
        if (group.refusal().isPresent()) {
            call.setError(answer, group.refusal());
        } else if (group.group().state() == GroupState.DEAD || group.group().type() != GroupType.CLASSIC) {
            answer.groupState = GroupState.DEAD.kafkaName();
            if (call.version() >= UNKNOWN_GROUP_IS_AN_ERROR) {
                answer.errorCode = call.code(ErrorCode.GROUP_ID_NOT_FOUND);
                answer.errorMessage = notFound(group.group(), GroupType.CLASSIC);
            }
        } else {
            answer.groupState = group.group().state().kafkaName();
            answer.protocolType = group.group().protocolType();
            boolean isStable = group.group().state() == GroupState.STABLE;
            answer.protocolData = isStable ? group.protocol() : "";
            answer.members = group.members().stream()
                    .map(member -> described(member, isStable))
                    .toList();
        }
    }

    /** The message of GROUP_ID_NOT_FOUND in a description. It is Apache Kafka's, because tools print it and scripts look for it. */
    public static String notFound(GroupListing group, GroupType asked) {
        return "Group " + group.groupId()
                + (group.state() == GroupState.DEAD ? " not found." : " is not a " + asked.wireName() + " group.");
    }

    /** During a rebalance, the metadata and the assignment may belong to different generations, so both are left out. */
    private static DescribedGroupMember described(GroupDescription.Member member, boolean isStable) {
        DescribedGroupMember answer = new DescribedGroupMember();
        answer.memberId = member.identity().memberId();
        answer.groupInstanceId = member.identity().instanceId().orElse(null);
        answer.clientId = member.identity().clientId();
        answer.clientHost = "/" + member.identity().host();
        member.classic().filter(bytes -> isStable).ifPresent(bytes -> {
            answer.memberMetadata = bytes.metadata().array();
            answer.memberAssignment = bytes.assignment().array();
        });
        return answer;
    }

    private static DescribeGroupsResponse notDescribed(
            DescribeGroupsRequest request, KafkaCall<DescribeGroupsResponse> call, BrokerException failure) {
        return new DescribeGroupsResponse(each(request.groups, DescribedGroup::new, (id, group) -> {
            group.groupId = id;
            group.errorCode = call.code(failure.code());
        }));
    }

    private void delete(DeleteGroupsRequest request, KafkaCall<DeleteGroupsResponse> call) {
        DeleteGroups.Request delete =
                new DeleteGroups.Request(request.groupsNames.stream().distinct().toList());
        Access access = call.client().access();
        call.replyWith(
                call.dispatcher().audited(access, delete.method().wireName(), delete, groups.delete(access, delete)),
                result -> new DeleteGroupsResponse(result.groups.stream()
                        .map(deleted -> deleted(deleted.groupId, deleted.error, call))
                        .toList()));
    }

    private static DeletableGroupResult deleted(
            String groupId, Optional<RpcError> error, KafkaCall<DeleteGroupsResponse> call) {
        DeletableGroupResult result = new DeletableGroupResult();
        result.groupId = groupId;
        result.errorCode = error.map(some -> call.code(some.code)).orElse(KafkaErrors.NONE);
        // Kafka sends no message with these two errors, and its own tests demand that.
        result.errorMessage = error.filter(
                        some -> some.code != ErrorCode.NON_EMPTY_GROUP && some.code != ErrorCode.GROUP_ID_NOT_FOUND)
                .map(some -> some.message)
                .orElse(null);
        return result;
    }

    private static DeleteGroupsResponse notDeleted(
            DeleteGroupsRequest request, KafkaCall<DeleteGroupsResponse> call, BrokerException failure) {
        return new DeleteGroupsResponse(request.groupsNames.stream()
                .distinct()
                .map(id -> deleted(id, Optional.of(RpcError.of(failure)), call))
                .toList());
    }
}
