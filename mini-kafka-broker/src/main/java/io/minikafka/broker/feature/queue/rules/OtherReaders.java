package io.minikafka.broker.feature.queue.rules;

import io.minikafka.common.api.ApiRequest;
import io.minikafka.common.api.DescribeGroups;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.api.ListGroups;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.error.ErrorDetail;
import io.minikafka.common.rpc.RpcError;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** The other groups that read the topics of a queue, as far as the user may see them. They would get the copies of a retry too. */
final class OtherReaders {

    final Set<String> groups = new TreeSet<>();
    /** The topics whose {@code retention.consumed.by} the user may not read. */
    final Set<String> uncheckedTopics = new TreeSet<>();

    private OtherReaders() {}

    /** Fails while a group has no working coordinator, because that group may be a reader. */
    static OtherReaders find(QueueCalls calls, String groupId, Set<String> topics) {
        OtherReaders readers = new OtherReaders();
        try {
            topics.forEach(topic -> readers.addAwaited(calls, topic));
            List<ListGroups.Group> all = topics.isEmpty() ? List.of() : calls.call(new ListGroups.Request(true)).groups;
            for (int from = 0; from < all.size(); from += ApiRequest.MAX_NAMES) {
                readers.addAmong(calls, all.subList(from, Math.min(all.size(), from + ApiRequest.MAX_NAMES)), topics);
            }
        } catch (BrokerException e) {
            throw e.explaining("cannot tell whether other groups read " + String.join(", ", topics))
                    .with(ErrorDetail.SKIPPED_BY, "force");
        }
        readers.groups.remove(groupId);
        return readers;
    }

    private void addAwaited(QueueCalls calls, String topic) {
        try {
            groups.addAll(new Lookups(calls).consumedBy(topic));
        } catch (BrokerException e) {
            if (e.code() != ErrorCode.TOPIC_AUTHORIZATION_FAILED) {
                throw e;
            }
            uncheckedTopics.add(topic);
        }
    }

    private void addAmong(QueueCalls calls, List<ListGroups.Group> listed, Set<String> topics) {
        Map<Boolean, List<String>> ids = listed.stream()
                .collect(Collectors.partitioningBy(
                        group -> group.type.equals("share"),
                        Collectors.mapping(group -> group.groupId, Collectors.toList())));
        for (DescribeQueues.Group queue : calls.call(new DescribeQueues.Request(ids.get(true))).groups) {
            add(queue.groupId, queue.error, topics.stream().anyMatch(topic -> Lookups.reads(queue, topic)));
        }
        for (DescribeGroups.Group group : calls.call(new DescribeGroups.Request(ids.get(false))).groups) {
            add(
                    group.groupId,
                    group.error,
                    group.partitions.stream().anyMatch(one -> topics.contains(one.partition.topic()))
                            || group.members.stream()
                                    .anyMatch(member -> !Collections.disjoint(member.subscribedTopics, topics)));
        }
    }

    /** A group that cannot be described may be a reader. */
    private void add(String groupId, Optional<RpcError> error, boolean reads) {
        RpcError.throwIf(error.filter(failure -> failure.code.retriable()));
        if (error.isPresent() ? error.get().code != ErrorCode.GROUP_ID_NOT_FOUND : reads) {
            groups.add(groupId);
        }
    }
}
