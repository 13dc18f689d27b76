package io.minikafka.broker.group.assignor;

import io.minikafka.common.TopicPartition;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Divides each topic into contiguous ranges, one for each subscriber. If that leaves a rest, the first subscribers get one
 * partition more. So partitions with the same number of several topics belong to the same member.
 */
final class RangeAssignor implements Assignor {
    /** Static members first, by instance id, so that the restart of one changes nothing. */
    private static final Comparator<Candidate> ORDER = Comparator.comparing(
                    (Candidate member) -> member.instanceId().isEmpty())
            .thenComparing(member -> member.instanceId().orElse(""))
            .thenComparing(Candidate::memberId);

    @Override
    public String name() {
        return "range";
    }

    @Override
    public Map<String, SortedSet<TopicPartition>> assign(Input input) {
        Map<String, SortedSet<TopicPartition>> result = new HashMap<>();
        input.members().forEach(member -> result.put(member.memberId(), new TreeSet<>()));
        input.partitionCounts().forEach((topic, partitions) -> {
            List<Candidate> subscribers = input.members().stream()
                    .filter(member -> member.topics().contains(topic))
                    .sorted(ORDER)
                    .toList();
            for (int i = 0; i < subscribers.size(); i++) {
                SortedSet<TopicPartition> own = result.get(subscribers.get(i).memberId());
                int end = rangeStart(i + 1, partitions, subscribers.size());
                for (int p = rangeStart(i, partitions, subscribers.size()); p < end; p++) {
                    own.add(new TopicPartition(topic, p));
                }
            }
        });
        return result;
    }

    private static int rangeStart(int index, int partitions, int subscribers) {
        return index * (partitions / subscribers) + Math.min(index, partitions % subscribers);
    }
}
