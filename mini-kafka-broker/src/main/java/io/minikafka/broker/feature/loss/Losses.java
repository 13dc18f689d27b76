package io.minikafka.broker.feature.loss;

import io.minikafka.broker.feature.CallsOfClient;
import io.minikafka.common.IsolationLevel;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.CheckLoss.Loss;
import io.minikafka.common.api.DeleteRecords;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.api.ListOffsets;
import io.minikafka.common.api.Metadata;
import io.minikafka.common.config.SettingText;
import io.minikafka.common.error.BrokerException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Counts the records and jobs that one change endangers, and names the affected groups. What cannot be found out is called unknown.
 * Each offset counts as a record.
 *
 * <p>Threads: one that may wait.
 */
final class Losses {
    private static final String COMPACTS_JOBS = "compaction can delete unfinished jobs without dead letters in queue ";
    private static final String COMES_BACK =
            "a producer that still runs will create it again, with the default partitions and configs;"
                    + " stop the producers first";

    private final CallsOfClient calls;
    private final long nowMs;
    private final boolean autoCreatesTopics;
    private final Readers readers;

    Losses(CallsOfClient calls, long nowMs, boolean autoCreatesTopics) {
        this.calls = calls;
        this.nowMs = nowMs;
        this.autoCreatesTopics = autoCreatesTopics;
        this.readers = new Readers(calls);
    }

    /** Both maps include the defaults. Empty if the topic keeps all that it keeps now. */
    Optional<Loss> ofTopicConfigs(String topic, Map<String, String> before, Map<String, String> after) {
        LossCauses change = new LossCauses(before, after);
        return change.ofTopic().map(cause -> {
            OptionalLong records = records(topic);
            StringBuilder size = new StringBuilder("the topic has " + upTo(records) + Counts.of(records, "record"));
            change.tightened("retention.ms").ifPresent(ms -> size.append(expired(topic, records, ms)));
            change.tightened("retention.bytes")
                    .ifPresent(bytes ->
                            size.append(", and each partition may keep only its newest " + Counts.of(bytes, "byte")));
            List<String> effects = new ArrayList<>(List.of(cause, size.toString()));
            if (change.startsCompaction()) {
                readers.queuesOf(topic).forEach(queue -> effects.add(COMPACTS_JOBS + queue));
            }
            return ofTopic(topic, records, Losses::all, effects.toArray(new String[0]));
        });
    }

    /** An empty topic loses nothing, unless it will compact the later jobs of a queue. */
    static boolean isHarmless(Loss loss) {
        return loss.records.equals(OptionalLong.of(0))
                && loss.effects.stream().noneMatch(effect -> effect.startsWith(COMPACTS_JOBS));
    }

    /** As {@link #ofTopicConfigs}. */
    Optional<Loss> ofQueueConfigs(String groupId, Map<String, String> before, Map<String, String> after) {
        return new LossCauses(before, after).ofQueue().map(cause -> ofQueue(groupId, OptionalLong.empty(), cause));
    }

    Loss ofDeletedTopic(String topic) {
        OptionalLong records = records(topic);
        String count = records.isPresent() ? Counts.of(records.getAsLong()) : "an unknown number";
        Loss loss =
                ofTopic(topic, records, Losses::all, "this deletes all its records (" + upTo(records) + count + ")");
        Optional<String> caution = Optional.of(COMES_BACK).filter(_ -> autoCreatesTopics && !isHarmless(loss));
        return new Loss(loss.type, topic, records, loss.groups, loss.effects, caution);
    }

    /** The cuts are all of this topic. */
    Loss ofTrim(String topic, List<DeleteRecords.Partition> cuts) {
        Map<TopicPartition, Long> newStarts = new HashMap<>();
        cuts.forEach(cut ->
                newStarts.put(cut.partition, cut.offset == DeleteRecords.HIGH_WATERMARK ? Long.MAX_VALUE : cut.offset));
        ToLongFunction<TopicPartition> newStart = partition -> newStarts.getOrDefault(partition, 0L);
        OptionalLong records = recordsBefore(List.copyOf(newStarts.keySet()), newStart);
        String effect = records.isPresent() ? "this deletes up to " : "this deletes ";
        return ofTopic(topic, records, newStart, effect + Counts.of(records, "record"));
    }

    /** The queue stops reading these topics. */
    Loss ofAbandonedJobs(DescribeQueues.Group queue, Collection<String> topics) {
        OptionalLong jobs = queue.error.isPresent()
                ? OptionalLong.empty()
                : Counts.unfinished(queue.partitions.stream()
                        .filter(one -> topics.contains(one.partition.topic()))
                        .toList());
        return ofQueue(queue.groupId, jobs, "this abandons " + Counts.of(jobs, "unfinished job"));
    }

    /** Empty if the number is unknown. */
    OptionalLong records(String topic) {
        return partitions(topic)
                .map(partitions -> recordsBefore(partitions, Losses::all))
                .orElse(OptionalLong.empty());
    }

    /** The new start of a partition in which no record is safe. */
    private static long all(TopicPartition partition) {
        return Long.MAX_VALUE;
    }

    /** Transaction markers and compacted records take offsets too. */
    private static String upTo(OptionalLong records) {
        return records.orElse(0) > 0 ? "up to " : "";
    }

    private static Loss ofQueue(String groupId, OptionalLong jobs, String effect) {
        return new Loss(Loss.QUEUE, groupId, jobs, List.of(groupId), List.of(effect));
    }

    private Loss ofTopic(String topic, OptionalLong records, ToLongFunction<TopicPartition> newStart, String... first) {
        List<String> effects = new ArrayList<>(List.of(first));
        List<String> groups = new ArrayList<>();
        for (Readers.Reader reader : readers.of(topic)) {
            if (effects.addAll(reader.effects(newStart))) {
                groups.add(reader.groupId);
            }
        }
        readers.failure().ifPresent(why -> effects.add("its consumers are unknown: " + why));
        return new Loss(Loss.TOPIC, topic, records, groups, effects);
    }

    /** The logs tell only where the first recent record is. Any number of old ones can follow it. */
    private String expired(String topic, OptionalLong records, long retentionMs) {
        String age = SettingText.shortest("retention.ms", Long.toString(retentionMs));
        String withUnit = age.equals(Long.toString(retentionMs)) ? age + " ms" : age;
        long old = partitions(topic)
                .flatMap(partitions -> offsets(partitions, Math.max(0, nowMs - retentionMs))
                        .map(kept -> recordsBefore(partitions, kept::get)))
                .orElse(OptionalLong.empty())
                .orElse(0);
        if (old > 0 && old >= records.orElse(Long.MAX_VALUE)) {
            return ", and all of them are older than " + withUnit;
        }
        String some = old == 0
                ? "some may be"
                : "at least " + Counts.of(old) + " of its offsets " + (old == 1 ? "is" : "are");
        return ", and each expires at an age of " + withUnit + "; " + some + " that old already";
    }

    private OptionalLong recordsBefore(List<TopicPartition> partitions, ToLongFunction<TopicPartition> newStart) {
        return offsets(partitions, ListOffsets.EARLIEST)
                .flatMap(starts -> offsets(partitions, ListOffsets.LATEST)
                        .map(ends -> partitions.stream()
                                .mapToLong(one -> Math.max(
                                        0, Math.min(ends.get(one), newStart.applyAsLong(one)) - starts.get(one)))
                                .sum()))
                .map(OptionalLong::of)
                .orElse(OptionalLong.empty());
    }

    private Optional<List<TopicPartition>> partitions(String name) {
        try {
            Metadata.Topic topic = calls.call(new Metadata.Request(Optional.of(List.of(name)), false))
                    .topics
                    .get(0);
            return topic.error.isPresent()
                    ? Optional.empty()
                    : Optional.of(topic.partitions.stream()
                            .map(one -> new TopicPartition(name, one.partition))
                            .toList());
        } catch (BrokerException unavailable) {
            return Optional.empty();
        }
    }

    /** A partition whose records are all older than the timestamp gets the largest offset. */
    private Optional<Map<TopicPartition, Long>> offsets(List<TopicPartition> partitions, long timestamp) {
        List<ListOffsets.Partition> asked = partitions.stream()
                .map(one -> new ListOffsets.Partition(one, Optional.empty(), timestamp))
                .toList();
        try {
            ListOffsets.Result found = calls.call(new ListOffsets.Request(IsolationLevel.READ_UNCOMMITTED, asked));
            return found.firstError().isPresent()
                    ? Optional.empty()
                    : Optional.of(found.partitions.stream()
                            .collect(Collectors.toMap(
                                    one -> one.partition, one -> one.offset < 0 ? Long.MAX_VALUE : one.offset)));
        } catch (BrokerException unavailable) {
            return Optional.empty();
        }
    }
}
