package io.minikafka.broker.feature.queue.rules;

import io.minikafka.common.OffsetRanges;
import io.minikafka.common.RedrivePosition;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.CountDeadLetters;
import io.minikafka.common.api.DescribeConfigs;
import io.minikafka.common.api.LetterPlace;
import io.minikafka.common.api.LetterRange;
import io.minikafka.common.api.ListOffsets;
import io.minikafka.common.api.Metadata;
import io.minikafka.common.api.QueueDefaults;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;

/**
 * {@code countDeadLetters}. It reads each record of a dead-letter topic once, from the queue's position on, and remembers the offsets
 * of the queue's own dead letters. Offsets that it has not read count as pending.
 *
 * <p>Threads: one at a time.
 */
public final class LetterCounts {
    private static final long MAX_READ_BYTES = 16 << 20;
    private static final Duration MAX_READ_TIME = Duration.ofSeconds(5);
    private static final int MAX_RANGES_OF_PARTITION = 10_000;

    /** Beyond this, the partitions that were not counted for the longest time are forgotten. */
    private static final int MAX_RANGES = 100_000;

    private final Map<List<Object>, Scan> scans = new LinkedHashMap<>(16, 0.75f, true);

    /** The dead letters of a queue, settled or not, between two offsets of a partition. */
    private static final class Scan {
        int leaderEpoch; // another leader may have other records
        long from;
        long next;
        OffsetRanges letters = new OffsetRanges();
    }

    public CountDeadLetters.Result count(QueueCalls calls, CountDeadLetters.Request request) {
        try {
            Counting counting = new Counting(calls, request.groups);
            return new CountDeadLetters.Result(
                    request.groups.stream().map(counting::count).toList());
        } finally {
            long ranges =
                    scans.values().stream().mapToLong(LetterCounts::weight).sum();
            for (Iterator<Scan> oldest = scans.values().iterator(); ranges > MAX_RANGES; oldest.remove()) {
                ranges -= weight(oldest.next());
            }
        }
    }

    private static int weight(Scan scan) {
        return 5 + scan.letters.ranges().size();
    }

    private static void addTo(List<LetterRange> ranges, int partition, OffsetRanges offsets) {
        offsets.ranges().forEach((first, to) -> ranges.add(new LetterRange(partition, first, to)));
    }

    /** One request. */
    private final class Counting {
        private final QueueCalls calls;
        private final Map<String, DescribeConfigs.Topic> configs = new HashMap<>(); // by group
        private final Map<String, Metadata.Topic> topics = new HashMap<>(); // those that the user can see
        private final Map<TopicPartition, ListOffsets.Found> starts;
        private final Map<TopicPartition, ListOffsets.Found> ends;
        private final long deadlineNanos = System.nanoTime() + MAX_READ_TIME.toNanos();
        private long bytes;

        /** Asks only for what the user may see, because a console repeats the request every few seconds. */
        Counting(QueueCalls calls, List<String> groups) {
            this.calls = calls;
            Lookups lookups = new Lookups(calls);
            lookups.groupConfigs(groups.stream()
                            .filter(id -> calls.allows(AclOperation.DESCRIBE_CONFIGS, ResourceType.GROUP, id))
                            .toList())
                    .forEach(group -> configs.put(group.name, group));
            lookups
                    .topics(configs.values().stream()
                            .map(group -> Lookups.value(group.configs, QueueDefaults.DEAD_LETTER_TOPIC))
                            .filter(name ->
                                    !name.isEmpty() && calls.allows(AclOperation.DESCRIBE, ResourceType.TOPIC, name))
                            .distinct()
                            .toList())
                    .stream()
                    .filter(topic -> topic.error.isEmpty())
                    .forEach(topic -> topics.put(topic.name, topic));
            List<TopicPartition> partitions = topics.values().stream()
                    .flatMap(topic -> Lookups.partitions(topic).stream())
                    .toList();
            this.starts = lookups.offsets(partitions, ListOffsets.EARLIEST);
            this.ends = lookups.offsets(partitions, ListOffsets.LATEST);
        }

        CountDeadLetters.Group count(String groupId) {
            DescribeConfigs.Topic group = configs.get(groupId);
            if (group == null) {
                String message = calls.user() + " has no permission to describe configs of group " + groupId;
                return unknown(groupId, "", Optional.of(new RpcError(ErrorCode.GROUP_AUTHORIZATION_FAILED, message)));
            }
            String name = Lookups.value(group.configs, QueueDefaults.DEAD_LETTER_TOPIC);
            Metadata.Topic topic = topics.get(name);
            return topic == null
                            || Lookups.partitions(topic).stream()
                                    .anyMatch(one -> starts.get(one).error.isPresent()
                                            || ends.get(one).error.isPresent())
                    ? unknown(groupId, name, group.error)
                    : count(new LetterTopic(calls, groupId, topic));
        }

        private CountDeadLetters.Group unknown(String groupId, String topic, Optional<RpcError> error) {
            Optional<String> name = Optional.of(topic).filter(text -> !text.isEmpty());
            return new CountDeadLetters.Group(
                    groupId,
                    name,
                    OptionalLong.empty(),
                    false,
                    Optional.empty(),
                    Optional.empty(),
                    List.of(),
                    List.of(),
                    List.of(),
                    error);
        }

        private CountDeadLetters.Group count(LetterTopic topic) {
            List<String> reasons = new ArrayList<>();
            boolean isEmpty = Lookups.partitions(topic.metadata).stream()
                    .allMatch(one -> starts.get(one).offset >= ends.get(one).offset);
            Optional<Map<TopicPartition, RedrivePosition>> positions =
                    isEmpty ? Optional.of(Map.of()) : positions(topic, reasons);
            boolean mayRead = calls.allows(AclOperation.READ, ResourceType.TOPIC, topic.name);
            if (!mayRead && !isEmpty) {
                reasons.add(calls.user() + " has no permission to read topic " + topic.name);
            }
            List<LetterRange> settled = new ArrayList<>();
            List<LetterRange> retried = new ArrayList<>();
            List<LetterRange> discarded = new ArrayList<>();
            List<LetterPlace> oldest = new ArrayList<>();
            long found = 0;
            long unread = 0;
            for (Metadata.Partition one : topic.metadata.partitions) {
                TopicPartition id = topic.partition(one.partition);
                RedrivePosition position = positions.map(all -> all.get(id)).orElse(RedrivePosition.START);
                long from = Math.max(starts.get(id).offset, position.offset());
                long end = ends.get(id).offset;
                Scan scan = mayRead && position.mostWaiting(from, end) > 0
                        ? scan(topic, one, from, end, reasons)
                        : new Scan();
                OffsetRanges pending = position.waitingAmong(scan.letters);
                found += pending.size();
                unread += position.mostWaiting(Math.max(from, scan.next), end);
                pending.first(0).ifPresent(offset -> oldest.add(new LetterPlace(one.partition, offset)));
                addTo(settled, one.partition, position.settled());
                addTo(retried, one.partition, position.retried());
                addTo(discarded, one.partition, position.discarded());
            }
            return new CountDeadLetters.Group(
                    topic.groupId,
                    Optional.of(topic.name),
                    OptionalLong.of(found + unread),
                    unread == 0 && (positions.isPresent() || found == 0),
                    reasons.stream().findFirst(),
                    positions.map(known -> settled),
                    retried,
                    discarded,
                    oldest,
                    Optional.empty());
        }

        private Optional<Map<TopicPartition, RedrivePosition>> positions(LetterTopic topic, List<String> reasons) {
            if (!calls.allows(AclOperation.DESCRIBE, ResourceType.GROUP, topic.redriveId())) {
                reasons.add(calls.user() + " has no permission to describe group " + topic.redriveId());
                return Optional.empty();
            }
            try {
                return Optional.of(topic.positions());
            } catch (BrokerException e) {
                reasons.add(e.getMessage());
                return Optional.empty();
            }
        }

        /** Continues the scan of a partition. It starts again after a reset of the position, or if the log may be another one. */
        private Scan scan(LetterTopic topic, Metadata.Partition partition, long from, long end, List<String> reasons) {
            Scan scan = scans.computeIfAbsent(
                    List.of(topic.groupId, topic.topicId, partition.partition), key -> new Scan());
            boolean isValid = scan.leaderEpoch == partition.leaderEpoch && scan.from <= from && scan.next <= end;
            scan.leaderEpoch = partition.leaderEpoch;
            scan.letters = isValid ? scan.letters.between(from, end) : new OffsetRanges();
            scan.next = isValid ? Math.max(from, scan.next) : from;
            scan.from = from;
            try {
                while (scan.next < end
                        && bytes < MAX_READ_BYTES
                        && System.nanoTime() - deadlineNanos < 0
                        && scan.letters.ranges().size() < MAX_RANGES_OF_PARTITION) {
                    LetterTopic.Page page = topic.read(partition.partition, scan.next, end);
                    page.letters.forEach(letter -> scan.letters.add(letter.offset));
                    scan.next = page.next;
                    bytes += page.bytes;
                }
            } catch (BrokerException e) {
                reasons.add(e.getMessage());
            }
            return scan;
        }
    }
}
