package io.minikafka.broker.kafka.api;

import static io.minikafka.broker.kafka.Messages.each;

import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.security.QuotaEntity;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.api.AlterQuotas;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.DescribeQuotas;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.wire.message.AlterClientQuotasRequest;
import io.minikafka.wire.message.AlterClientQuotasResponse;
import io.minikafka.wire.message.DescribeClientQuotasRequest;
import io.minikafka.wire.message.DescribeClientQuotasRequest.ComponentData;
import io.minikafka.wire.message.DescribeClientQuotasResponse;
import io.minikafka.wire.message.DescribeClientQuotasResponse.EntityData;
import io.minikafka.wire.message.DescribeClientQuotasResponse.EntryData;
import io.minikafka.wire.message.DescribeClientQuotasResponse.ValueData;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** DescribeClientQuotas and AlterClientQuotas, for {@code kafka-configs}. */
final class QuotaApi {
    private static final String USER = "user";
    private static final String CLIENT_ID = "client-id";
    private static final String IP = "ip"; // has no quotas here

    /** How a filter matches names. */
    private static final int EXACT = 0;

    private static final int DEFAULT = 1;

    private QuotaApi() {}

    static void addTo(KafkaHandlers handlers) {
        handlers.add(
                DescribeClientQuotasRequest.API,
                (request, call) -> {
                    call.client().access().requireCluster(AclOperation.DESCRIBE_CONFIGS);
                    Map<String, ComponentData> filter = filter(request);
                    call.ask(
                            ApiMethod.DESCRIBE_QUOTAS,
                            new DescribeQuotas.Request(),
                            known -> described(known.quotas, filter, request.strict));
                },
                (request, call, failure) -> {
                    DescribeClientQuotasResponse answer = new DescribeClientQuotasResponse();
                    call.setError(answer, failure);
                    answer.entries = null;
                    return answer;
                });
        handlers.add(
                AlterClientQuotasRequest.API,
                QuotaApi::alter,
                (request, call, failure) -> altered(call, Elements.refused(request.entries, failure), List.of()));
    }

    /** By the type of the entity. */
    private static Map<String, ComponentData> filter(DescribeClientQuotasRequest request) {
        Map<String, ComponentData> filter = new HashMap<>();
        for (ComponentData component : request.components) {
            checkType(component.entityType, request.components.size() == 1);
            if (filter.put(component.entityType, component) != null) {
                throw refused("the request names " + component.entityType + " twice");
            }
        }
        return filter;
    }

    private static void checkType(String type, boolean mayBeIp) {
        if (!type.equals(USER) && !type.equals(CLIENT_ID) && !(mayBeIp && type.equals(IP))) {
            throw refused("the broker has no quotas for " + type + "; allowed: " + USER + " and " + CLIENT_ID);
        }
    }

    private static BrokerException refused(String message) {
        return BrokerException.ofElement(ErrorCode.KAFKA_INVALID_REQUEST, message);
    }

    private static DescribeClientQuotasResponse described(
            List<DescribeQuotas.Quotas> known, Map<String, ComponentData> filter, boolean strict) {
        DescribeClientQuotasResponse answer = new DescribeClientQuotasResponse();
        answer.errorMessage = null;
        answer.entries = known.stream()
                .filter(quotas -> !filter.containsKey(IP)
                        && matches(filter.get(USER), quotas.user, strict)
                        && matches(filter.get(CLIENT_ID), quotas.clientId, strict))
                .map(QuotaApi::entry)
                .toList();
        return answer;
    }

    /** @param filter null if the request does not name this type of entity */
    private static boolean matches(ComponentData filter, Optional<String> name, boolean strict) {
        if (filter == null) {
            return !strict || name.isEmpty();
        }
        return switch (filter.matchType) {
            case EXACT -> name.equals(Optional.ofNullable(filter.match));
            case DEFAULT -> name.equals(Optional.of(DescribeQuotas.Quotas.DEFAULT));
            default -> name.isPresent();
        };
    }

    private static EntryData entry(DescribeQuotas.Quotas quotas) {
        EntryData entry = new EntryData();
        entry.entity = new ArrayList<>();
        quotas.user.ifPresent(name -> entry.entity.add(entity(USER, name)));
        quotas.clientId.ifPresent(name -> entry.entity.add(entity(CLIENT_ID, name)));
        entry.values = each(quotas.values.entrySet(), ValueData::new, (quota, value) -> {
            value.key = quota.getKey();
            value.value = quota.getValue();
        });
        return entry;
    }

    private static EntityData entity(String type, String name) {
        EntityData entity = new EntityData();
        entity.entityType = type;
        entity.entityName = name.equals(DescribeQuotas.Quotas.DEFAULT) ? null : name;
        return entity;
    }

    private static void alter(AlterClientQuotasRequest request, KafkaCall<AlterClientQuotasResponse> call) {
        Elements<AlterClientQuotasRequest.EntryData, AlterQuotas.Change> changes =
                Elements.once(request.entries, QuotaApi::shown, QuotaApi::change);
        call.ask(
                ApiMethod.ALTER_QUOTAS,
                new AlterQuotas.Request(changes.accepted(), request.validateOnly),
                done -> altered(call, changes, done.changes));
    }

    /** Such as {@code the quotas of [client-id billing, default user]}. */
    private static String shown(AlterClientQuotasRequest.EntryData entry) {
        return "the quotas of "
                + entry.entity.stream()
                        .map(entity -> entity.entityName == null
                                ? "default " + entity.entityType
                                : entity.entityType + " " + entity.entityName)
                        .sorted()
                        .toList();
    }

    /** As in Kafka, it is no error to remove a quota that cannot exist. Tools do that with each key that they leave unset. */
    private static AlterQuotas.Change change(AlterClientQuotasRequest.EntryData entry) {
        Map<String, String> names = new HashMap<>();
        entry.entity.forEach(entity -> {
            checkType(
                    entity.entityType,
                    entry.entity.size() == 1 && entry.ops.stream().allMatch(op -> op.remove));
            String name = entity.entityName == null ? DescribeQuotas.Quotas.DEFAULT : entity.entityName;
            if (names.put(entity.entityType, name) != null) {
                throw refused("the request names " + entity.entityType + " twice");
            }
        });
        if (names.containsKey(IP)) { // changes nothing, but needs the same permission
            return new AlterQuotas.Change(Optional.empty(), Optional.of(QuotaEntity.DEFAULT), Map.of(), List.of());
        }
        Map<String, Double> set = new HashMap<>();
        List<String> removed = new ArrayList<>();
        entry.ops.forEach(op -> {
            if (op.remove) {
                removed.add(op.key);
            } else if (set.put(op.key, op.value) != null) {
                throw refused("the request changes " + op.key + " twice");
            }
        });
        removed.retainAll(QuotaEntity.NAMES);
        return new AlterQuotas.Change(
                Optional.ofNullable(names.get(USER)), Optional.ofNullable(names.get(CLIENT_ID)), set, removed);
    }

    private static AlterClientQuotasResponse altered(
            KafkaCall<?> call,
            Elements<AlterClientQuotasRequest.EntryData, AlterQuotas.Change> changes,
            List<AlterQuotas.Outcome> outcomes) {
        return new AlterClientQuotasResponse(changes.answers(
                outcomes, (entry, error) -> new AlterQuotas.Outcome(Optional.of(error)), (entry, outcome) -> {
                    AlterClientQuotasResponse.EntryData result = new AlterClientQuotasResponse.EntryData();
                    call.setError(result, outcome.error);
                    result.entity = each(entry.entity, AlterClientQuotasResponse.EntityData::new, (asked, entity) -> {
                        entity.entityType = asked.entityType;
                        entity.entityName = asked.entityName;
                    });
                    return result;
                }));
    }
}
