package io.minikafka.broker.kafka.api;

import static io.minikafka.broker.kafka.Messages.each;
import static java.util.stream.Collectors.groupingBy;
import static java.util.stream.Collectors.mapping;
import static java.util.stream.Collectors.toList;

import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.common.api.AlterScramCredentials;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.DescribeUsers;
import io.minikafka.common.api.NamedOutcome;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import io.minikafka.common.sasl.ScramMechanism;
import io.minikafka.wire.message.AlterUserScramCredentialsRequest;
import io.minikafka.wire.message.AlterUserScramCredentialsRequest.ScramCredentialUpsertion;
import io.minikafka.wire.message.AlterUserScramCredentialsResponse;
import io.minikafka.wire.message.AlterUserScramCredentialsResponse.AlterUserScramCredentialsResult;
import io.minikafka.wire.message.DescribeUserScramCredentialsRequest;
import io.minikafka.wire.message.DescribeUserScramCredentialsResponse;
import io.minikafka.wire.message.DescribeUserScramCredentialsResponse.CredentialInfo;
import io.minikafka.wire.message.DescribeUserScramCredentialsResponse.DescribeUserScramCredentialsResult;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** DescribeUserScramCredentials and AlterUserScramCredentials: users, as {@code kafka-configs} sees them. */
final class ScramCredentialsApi {
    private ScramCredentialsApi() {}

    static void addTo(KafkaHandlers handlers) {
        handlers.add(
                DescribeUserScramCredentialsRequest.API,
                (request, call) -> call.ask(
                        ApiMethod.DESCRIBE_USERS,
                        new DescribeUsers.Request(),
                        known -> describe(request, known, call)));
        handlers.add(
                AlterUserScramCredentialsRequest.API,
                (request, call) -> call.ask(
                        ApiMethod.ALTER_SCRAM_CREDENTIALS,
                        new AlterScramCredentials.Request(users(request)),
                        altered -> answer(altered.users, call)),
                ScramCredentialsApi::failed);
    }

    private static DescribeUserScramCredentialsResponse describe(
            DescribeUserScramCredentialsRequest request, DescribeUsers.Result known, KafkaCall<?> call) {
        Map<String, DescribeUsers.User> users =
                known.users.stream().collect(Collectors.toMap(user -> user.name, Function.identity()));
        Map<String, Integer> asked = new LinkedHashMap<>(); // and how often
        Stream.ofNullable(request.users).flatMap(List::stream).forEach(user -> asked.merge(user.name, 1, Integer::sum));
        if (asked.isEmpty()) {
            known.users.forEach(user -> asked.put(user.name, 1));
        }
        DescribeUserScramCredentialsResponse answer = new DescribeUserScramCredentialsResponse();
        answer.errorMessage = null;
        answer.results = each(asked, DescribeUserScramCredentialsResult::new, (name, times, result) -> {
            result.user = name;
            result.errorMessage = null;
            if (times > 1) {
                result.errorCode = call.code(ErrorCode.DUPLICATE_RESOURCE);
                result.errorMessage = "the request names user " + name + " " + times + " times";
            } else if (!users.containsKey(name)) {
                result.errorCode = call.code(ErrorCode.RESOURCE_NOT_FOUND);
                result.errorMessage = "there is no user " + name;
            } else {
                result.credentialInfos = each(users.get(name).credentials, CredentialInfo::new, (credential, info) -> {
                    info.mechanism = ScramMechanism.of(credential.mechanism).orElseThrow().code;
                    info.iterations = credential.iterations;
                });
            }
        });
        return answer;
    }

    /** The changes of each user. */
    private static List<AlterScramCredentials.User> users(AlterUserScramCredentialsRequest request) {
        Map<String, List<String>> removed = request.deletions.stream()
                .collect(groupingBy(
                        deletion -> deletion.name, mapping(deletion -> mechanism(deletion.mechanism), toList())));
        Map<String, List<AlterScramCredentials.Credential>> set = request.upsertions.stream()
                .collect(groupingBy(upsertion -> upsertion.name, mapping(ScramCredentialsApi::credential, toList())));
        return names(request)
                .map(name -> new AlterScramCredentials.User(
                        name, set.getOrDefault(name, List.of()), removed.getOrDefault(name, List.of())))
                .toList();
    }

    private static Stream<String> names(AlterUserScramCredentialsRequest request) {
        return Stream.concat(
                        request.deletions.stream().map(deletion -> deletion.name),
                        request.upsertions.stream().map(upsertion -> upsertion.name))
                .distinct();
    }

    private static AlterScramCredentials.Credential credential(ScramCredentialUpsertion upsertion) {
        return new AlterScramCredentials.Credential(
                mechanism(upsertion.mechanism), upsertion.iterations, upsertion.salt, upsertion.saltedPassword);
    }

    private static String mechanism(byte code) {
        return Stream.of(ScramMechanism.values())
                .filter(mechanism -> mechanism.code == code)
                .map(mechanism -> mechanism.wireName)
                .findFirst()
                .orElse("number " + code);
    }

    private static AlterUserScramCredentialsResponse failed(
            AlterUserScramCredentialsRequest request, KafkaCall<?> call, BrokerException failure) {
        Optional<RpcError> error = Optional.of(RpcError.of(failure));
        return answer(names(request).map(name -> new NamedOutcome(name, error)).toList(), call);
    }

    private static AlterUserScramCredentialsResponse answer(List<NamedOutcome> users, KafkaCall<?> call) {
        return new AlterUserScramCredentialsResponse(
                each(users, AlterUserScramCredentialsResult::new, (user, result) -> {
                    result.user = user.name;
                    call.setError(result, user.error);
                }));
    }
}
