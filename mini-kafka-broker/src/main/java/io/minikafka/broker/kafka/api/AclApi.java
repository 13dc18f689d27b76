package io.minikafka.broker.kafka.api;

import static io.minikafka.broker.kafka.Messages.each;
import static java.util.stream.Collectors.groupingBy;

import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.security.AclCheck;
import io.minikafka.common.acl.Acl;
import io.minikafka.common.acl.AclFilter;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.AclPermission;
import io.minikafka.common.acl.PatternMatch;
import io.minikafka.common.acl.PatternType;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.CreateAcls;
import io.minikafka.common.api.DeleteAcls;
import io.minikafka.common.api.DescribeAcls;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import io.minikafka.wire.message.CreateAclsRequest;
import io.minikafka.wire.message.CreateAclsRequest.AclCreation;
import io.minikafka.wire.message.CreateAclsResponse;
import io.minikafka.wire.message.CreateAclsResponse.AclCreationResult;
import io.minikafka.wire.message.DeleteAclsRequest;
import io.minikafka.wire.message.DeleteAclsRequest.DeleteAclsFilter;
import io.minikafka.wire.message.DeleteAclsResponse;
import io.minikafka.wire.message.DeleteAclsResponse.DeleteAclsFilterResult;
import io.minikafka.wire.message.DeleteAclsResponse.DeleteAclsMatchingAcl;
import io.minikafka.wire.message.DescribeAclsRequest;
import io.minikafka.wire.message.DescribeAclsResponse;
import io.minikafka.wire.message.DescribeAclsResponse.AclDescription;
import io.minikafka.wire.message.DescribeAclsResponse.DescribeAclsResource;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Optional;
import java.util.function.ToIntFunction;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** DescribeAcls, CreateAcls and DeleteAcls, for {@code kafka-acls}. */
final class AclApi {
    /** In filters: all values. */
    private static final byte ANY = 1;

    private AclApi() {}

    static void addTo(KafkaHandlers handlers) {
        handlers.add(DescribeAclsRequest.API, (request, call) -> {
            call.client().access().requireCluster(AclOperation.DESCRIBE); // before it is told what is wrong
            call.ask(
                    ApiMethod.DESCRIBE_ACLS, new DescribeAcls.Request(filter(request)), found -> described(found.acls));
        });
        handlers.add(
                CreateAclsRequest.API,
                AclApi::create,
                (request, call, failure) -> created(call, Elements.refused(request.creations, failure)));
        handlers.add(
                DeleteAclsRequest.API,
                AclApi::delete,
                (request, call, failure) -> deleted(call, Elements.refused(request.filters, failure), List.of()));
    }

    private static DescribeAclsResponse described(List<Acl> acls) {
        DescribeAclsResponse answer = new DescribeAclsResponse();
        answer.errorMessage = null;
        answer.resources = acls.stream()
                .collect(groupingBy(
                        acl -> List.of(acl.type, acl.pattern, acl.name), LinkedHashMap::new, Collectors.toList()))
                .values()
                .stream()
                .map(AclApi::resource)
                .toList();
        return answer;
    }

    private static DescribeAclsResource resource(List<Acl> acls) {
        DescribeAclsResource resource = new DescribeAclsResource();
        resource.resourceType = acls.get(0).type.code;
        resource.resourceName = acls.get(0).name;
        resource.patternType = acls.get(0).pattern.code;
        resource.acls = each(acls, AclDescription::new, (acl, description) -> {
            description.principal = acl.principal;
            description.host = acl.host;
            description.operation = acl.operation.code;
            description.permissionType = acl.permission.code;
        });
        return resource;
    }

    private static void create(CreateAclsRequest request, KafkaCall<CreateAclsResponse> call) {
        Elements<AclCreation, Acl> acls = new Elements<>(request.creations, AclApi::acl);
        call.ask(ApiMethod.CREATE_ACLS, new CreateAcls.Request(acls.accepted()), done -> created(call, acls));
    }

    private static Acl acl(AclCreation creation) {
        return AclCheck.checked(new Acl(
                one("resource type", creation.resourceType, ResourceType.values(), type -> type.code),
                one("pattern type", creation.resourcePatternType, PatternType.values(), type -> type.code),
                creation.resourceName,
                creation.principal,
                creation.host,
                one("operation", creation.operation, AclOperation.values(), operation -> operation.code),
                one("permission", creation.permissionType, AclPermission.values(), permission -> permission.code)));
    }

    private static CreateAclsResponse created(KafkaCall<?> call, Elements<AclCreation, Acl> acls) {
        CreateAclsResponse answer = new CreateAclsResponse();
        List<Optional<RpcError>> success =
                acls.accepted().stream().map(acl -> Optional.<RpcError>empty()).toList();
        answer.results = acls.answers(
                success,
                (creation, error) -> Optional.of(error),
                (creation, error) -> call.setError(new AclCreationResult(), error));
        return answer;
    }

    private static void delete(DeleteAclsRequest request, KafkaCall<DeleteAclsResponse> call) {
        Elements<DeleteAclsFilter, AclFilter> filters = new Elements<>(
                request.filters,
                filter -> filter(
                        filter.resourceTypeFilter,
                        filter.patternTypeFilter,
                        filter.resourceNameFilter,
                        filter.principalFilter,
                        filter.hostFilter,
                        filter.operation,
                        filter.permissionType));
        call.ask(
                ApiMethod.DELETE_ACLS,
                new DeleteAcls.Request(filters.accepted()),
                deleted -> deleted(call, filters, deleted.acls));
    }

    private static DeleteAclsResponse deleted(
            KafkaCall<?> call, Elements<DeleteAclsFilter, AclFilter> filters, List<Acl> acls) {
        DeleteAclsResponse answer = new DeleteAclsResponse();
        List<DeleteAclsFilterResult> results =
                filters.accepted().stream().map(filter -> deleted(filter, acls)).toList();
        answer.filterResults = filters.answers(
                results,
                (filter, error) -> call.setError(new DeleteAclsFilterResult(), Optional.of(error)),
                (filter, result) -> result);
        return answer;
    }

    private static DeleteAclsFilterResult deleted(AclFilter filter, List<Acl> acls) {
        DeleteAclsFilterResult result = new DeleteAclsFilterResult();
        result.errorMessage = null;
        List<Acl> matching = acls.stream().filter(filter::matches).toList();
        result.matchingAcls = each(matching, DeleteAclsMatchingAcl::new, (acl, match) -> {
            match.errorMessage = null;
            match.resourceType = acl.type.code;
            match.resourceName = acl.name;
            match.patternType = acl.pattern.code;
            match.principal = acl.principal;
            match.host = acl.host;
            match.operation = acl.operation.code;
            match.permissionType = acl.permission.code;
        });
        return result;
    }

    private static AclFilter filter(DescribeAclsRequest request) {
        return filter(
                request.resourceTypeFilter,
                request.patternTypeFilter,
                request.resourceNameFilter,
                request.principalFilter,
                request.hostFilter,
                request.operation,
                request.permissionType);
    }

    private static AclFilter filter(
            byte type, byte pattern, String name, String principal, String host, byte operation, byte permission) {
        if (type > ResourceType.TRANSACTIONAL_ID.code
                || operation > AclOperation.IDEMPOTENT_WRITE.code
                || (host != null && !AclCheck.isHost(host))) {
            // Only Kafka has such ACLs. The result is empty, because no principal lacks a prefix.
            return filter(ANY, ANY, null, "nobody", null, ANY, ANY);
        }
        return AclCheck.checked(new AclFilter(
                oneOrAny("resource type", type, ResourceType.values(), value -> value.code),
                one("pattern type", pattern, PatternMatch.values(), value -> value.code),
                Optional.ofNullable(name),
                Optional.ofNullable(principal),
                Optional.ofNullable(host),
                oneOrAny("operation", operation, AclOperation.values(), value -> value.code),
                oneOrAny("permission", permission, AclPermission.values(), value -> value.code)));
    }

    private static <E> Optional<E> oneOrAny(String what, byte code, E[] values, ToIntFunction<E> codes) {
        return code == ANY ? Optional.empty() : Optional.of(one(what, code, values, codes));
    }

    private static <E> E one(String what, byte code, E[] values, ToIntFunction<E> codes) {
        return Stream.of(values)
                .filter(value -> codes.applyAsInt(value) == code)
                .findFirst()
                .orElseThrow(() -> BrokerException.ofElement(
                        ErrorCode.KAFKA_INVALID_REQUEST, "the broker has no ACLs with " + what + " " + code));
    }
}
