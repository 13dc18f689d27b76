package io.minikafka.broker.kafka.api;

import static io.minikafka.broker.kafka.Messages.byTopic;
import static io.minikafka.broker.kafka.Messages.each;
import static io.minikafka.broker.kafka.Messages.partitions;

import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.DescribeLogDirs;
import io.minikafka.common.error.BrokerException;
import io.minikafka.wire.message.DescribeLogDirsRequest;
import io.minikafka.wire.message.DescribeLogDirsResponse;
import io.minikafka.wire.message.DescribeLogDirsResponse.DescribeLogDirsPartition;
import io.minikafka.wire.message.DescribeLogDirsResponse.DescribeLogDirsResult;
import io.minikafka.wire.message.DescribeLogDirsResponse.DescribeLogDirsTopic;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;

/** DescribeLogDirs: this broker has one log folder. */
final class LogDirsApi {
    private LogDirsApi() {}

    static void addTo(KafkaHandlers handlers) {
        handlers.add(DescribeLogDirsRequest.API, LogDirsApi::describeLogDirs, LogDirsApi::failed);
    }

    private static void describeLogDirs(DescribeLogDirsRequest request, KafkaCall<DescribeLogDirsResponse> call) {
        Optional<List<String>> topics = Optional.ofNullable(request.topics)
                .map(list -> list.stream().map(topic -> topic.topic).distinct().toList());
        Optional<Set<TopicPartition>> asked = Optional.ofNullable(request.topics)
                .map(list -> new HashSet<>(partitions(list, topic -> topic.topic, topic -> topic.partitions)));
        call.ask(ApiMethod.DESCRIBE_LOG_DIRS, new DescribeLogDirs.Request(topics), folder -> answer(folder, asked));
    }

    /** @param asked empty for all partitions; those that do not exist are left out of the answer */
    private static DescribeLogDirsResponse answer(DescribeLogDirs.Result folder, Optional<Set<TopicPartition>> asked) {
        List<DescribeLogDirs.Partition> logs = folder.partitions.stream()
                .filter(log -> log.error.isEmpty()
                        && asked.map(some -> some.contains(log.partition)).orElse(true))
                .toList();
        DescribeLogDirsResult result = new DescribeLogDirsResult();
        result.logDir = folder.dir;
        result.totalBytes = folder.totalBytes;
        result.usableBytes = folder.usableBytes;
        result.topics = each(byTopic(logs, log -> log.partition), DescribeLogDirsTopic::new, (name, own, topic) -> {
            topic.name = name;
            topic.partitions = each(own, DescribeLogDirsPartition::new, (log, partition) -> {
                partition.partitionIndex = log.partition.partition();
                partition.partitionSize = log.sizeBytes;
            });
        });
        return new DescribeLogDirsResponse(List.of(result));
    }

    /** Versions below 3 have an error for each folder only. */
    private static DescribeLogDirsResponse failed(
            DescribeLogDirsRequest request, KafkaCall<DescribeLogDirsResponse> call, BrokerException failure) {
        DescribeLogDirsResult result = new DescribeLogDirsResult();
        result.errorCode = call.code(failure.code());
        DescribeLogDirsResponse answer = new DescribeLogDirsResponse();
        answer.errorCode = result.errorCode;
        answer.results = List.of(result);
        return answer;
    }
}
