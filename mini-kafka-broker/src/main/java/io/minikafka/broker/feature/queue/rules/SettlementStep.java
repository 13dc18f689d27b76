package io.minikafka.broker.feature.queue.rules;

import io.minikafka.common.IsolationLevel;
import io.minikafka.common.OffsetRanges;
import io.minikafka.common.RedrivePosition;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.DescribeQueues;
import io.minikafka.common.api.LetterPlace;
import io.minikafka.common.api.LetterRange;
import io.minikafka.common.api.ListOffsets;
import io.minikafka.common.api.Metadata;
import io.minikafka.common.api.QueueDefaults;
import io.minikafka.common.api.SettleDeadLetters;
import io.minikafka.common.api.Settlement;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.Compression;
import io.minikafka.common.rpc.RpcError;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** One call of {@code settleDeadLetters}. Nothing is kept between two calls but the stored position and the caller's cursor. */
public final class SettlementStep {
    private final QueueCalls calls;
    private final Lookups lookups;
    private final SettleDeadLetters.Request request;
    private final boolean isRetry;
    private final boolean isList;
    private final boolean isApplied;
    private final Optional<Compression> compression;
    private final long nowMs;
    private final DescribeQueues.Group queue;
    private final LetterTopic topic;

    /** What the step does if the position is still that from which it was planned. */
    private static final class Plan {
        int partition;
        LetterScan scan;
        StepRanges left;
        RedrivePosition goal;
        boolean changes;
        final Map<String, String> targetIds = new TreeMap<>(); // by topic
        final Set<String> checkedTopics = new TreeSet<>();
        OtherReaders readers;
    }

    private SettlementStep(QueueCalls calls, SettleDeadLetters.Request request, long nowMs) {
        this.calls = calls;
        this.lookups = new Lookups(calls);
        this.request = request;
        this.nowMs = nowMs;
        this.isRetry = request.action.equals(SettleDeadLetters.RETRY);
        this.isList = request.action.equals(SettleDeadLetters.LIST);
        this.isApplied = !isList && !request.dryRun;
        this.compression = request.compression.map(SettlementStep::codec);
        this.queue = lookups.queue(request.groupId);
        this.topic = findTopic();
    }

    /** Makes one step. Its copies get the timestamp {@code nowMs}. */
    public static SettleDeadLetters.Result run(QueueCalls calls, SettleDeadLetters.Request request, long nowMs) {
        if (!List.of(SettleDeadLetters.RETRY, SettleDeadLetters.DISCARD, SettleDeadLetters.LIST)
                .contains(request.action)) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMS,
                    "params.action is '" + request.action + "'; allowed: retry, discard or list");
        }
        request.selection.ifPresent(LetterFilter::check);
        return new SettlementStep(calls, request, nowMs).run();
    }

    private static Compression codec(String name) {
        if (!Arrays.asList(Compression.configNames()).contains(name)) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMS,
                    "params.compression is '" + name + "'; allowed: " + String.join(", ", Compression.configNames()));
        }
        return Compression.ofName(name);
    }

    private LetterTopic findTopic() {
        String name = Lookups.value(lookups.groupConfigs(request.groupId), QueueDefaults.DEAD_LETTER_TOPIC);
        if (name.isEmpty()) {
            throw new BrokerException(
                    ErrorCode.POLICY_VIOLATION, "queue " + request.groupId + " has no dead-letter topic");
        }
        calls.require(AclOperation.READ, ResourceType.TOPIC, name);
        LetterTopic found = new LetterTopic(calls, request.groupId, lookups.topic(name));
        request.cursor.ifPresent(cursor -> found.requireSame(cursor.topicId));
        return found;
    }

    private SettleDeadLetters.Result run() {
        if (!isRetry && !isList) {
            requireNotMirrored(topic.metadata);
        }
        if (isRetry) {
            request.cursor.ifPresent(cursor -> cursor.checkedTopics.forEach(this::requireStillRead));
        }
        Map<TopicPartition, RedrivePosition> positions = topic.positions();
        List<LetterRange> ranges = request.cursor.isPresent() ? request.cursor.get().ranges : pending(positions);
        StepRanges all = newRanges(ranges);
        if (all.isEmpty()) {
            all.requirePlacesPending();
            return new SettleDeadLetters.Result(
                    topic.name,
                    topic.topicId,
                    List.of(),
                    0,
                    0,
                    List.of(),
                    List.of(),
                    List.of(),
                    List.of(),
                    Optional.empty());
        }
        RedrivePosition position = positions.get(topic.partition(all.partition()));
        if (position == null) {
            throw new BrokerException(
                    ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                    "topic " + topic.name + " has no partition " + all.partition());
        }
        if (request.cursor.isPresent()) {
            requireInLog(topic.partition(all.partition()), all.end());
        }
        Plan plan = plan(all, position);
        return result(isApplied && plan.changes ? apply(plan, position, ranges) : plan);
    }

    /** The caller expects copies in this topic, but its dead letters would now be skipped. */
    private void requireStillRead(String target) {
        if (queue.partitions.stream().noneMatch(one -> one.partition.topic().equals(target))) {
            throw new BrokerException(
                    ErrorCode.POLICY_VIOLATION,
                    "queue " + request.groupId + " no longer reads topic " + target
                            + ", so the dead letters from there cannot be copied");
        }
    }

    /** The step would otherwise wait for records that do not exist, and delay those of all other queues. */
    private void requireInLog(TopicPartition partition, long rangeEnd) {
        long end = Retries.patiently(() -> offset(partition, ListOffsets.LATEST));
        if (rangeEnd > end) {
            throw new BrokerException(
                    ErrorCode.OFFSET_OUT_OF_RANGE,
                    "a range of the cursor ends at offset " + rangeEnd + " of " + partition + "; allowed: at most "
                            + end);
        }
    }

    private long offset(TopicPartition partition, long timestamp) {
        ListOffsets.Found found = lookups.offsets(List.of(partition), timestamp).get(partition);
        RpcError.throwIf(found.error);
        return found.offset;
    }

    private StepRanges newRanges(List<LetterRange> ranges) {
        StepRanges all = new StepRanges(topic, ranges, request.selection.flatMap(selection -> selection.places));
        if (request.cursor.isEmpty()) {
            all.notePlacesOutside();
        }
        return all;
    }

    /** The offsets at which dead letters can be pending now. Those that come later are left for another run. */
    private List<LetterRange> pending(Map<TopicPartition, RedrivePosition> positions) {
        List<TopicPartition> partitions = Lookups.partitions(topic.metadata);
        List<LetterRange> ranges = new ArrayList<>();
        var written = lookups.offsets(partitions, ListOffsets.LATEST, IsolationLevel.READ_UNCOMMITTED);
        lookups.offsets(partitions, ListOffsets.LATEST).forEach((partition, end) -> {
            RpcError.throwIf(end.error.or(() -> written.get(partition).error));
            if (end.offset < written.get(partition).offset) { // clients repeat the request until their timeout
                throw new BrokerException(
                        ErrorCode.CONCURRENT_TRANSACTIONS,
                        "an open transaction holds back the records of " + partition + " from offset " + end.offset
                                + " on, so the result would be incomplete");
            }
            ranges.add(new LetterRange(
                    partition.partition(), positions.get(partition).offset(), end.offset));
        });
        return ranges;
    }

    private Plan apply(Plan planned, RedrivePosition position, List<LetterRange> ranges) {
        calls.require(AclOperation.READ, ResourceType.GROUP, topic.redriveId());
        planned.targetIds.keySet().forEach(target -> calls.require(AclOperation.WRITE, ResourceType.TOPIC, target));
        calls.require(AclOperation.WRITE, ResourceType.TRANSACTIONAL_ID, topic.redriveId());
        LetterTransaction transaction = LetterTransaction.begin(calls, topic, compression, nowMs);
        RedrivePosition certain = topic.stablePosition(planned.partition);
        Plan plan = certain.equals(position) ? planned : plan(newRanges(ranges), certain);
        if (plan.changes) {
            OffsetRanges none = new OffsetRanges();
            RedrivePosition goal = plan.goal.withOutcomes(
                    certain,
                    isRetry ? plan.scan.chosen : none,
                    isRetry ? none : plan.scan.chosen,
                    calls.maxMetadataBytes());
            transaction.commit(plan.partition, goal, plan.scan.copies, plan.targetIds);
            awaitVisible(plan.partition);
        }
        return plan;
    }

    /** A commit is decided before the coordinator of the group knows it. The caller's next request should see the new position. */
    private void awaitVisible(int partition) {
        try {
            topic.stablePosition(partition);
        } catch (BrokerException e) {
            return; // the step is done all the same, and the next one waits for the position again
        }
    }

    private Plan plan(StepRanges ranges, RedrivePosition position) {
        Plan plan = new Plan();
        plan.partition = ranges.partition();
        TopicPartition id = topic.partition(plan.partition);
        long start = offset(id, ListOffsets.EARLIEST);
        Optional<Map<String, Integer>> targets = isRetry
                ? Optional.of(queue.partitions.stream()
                        .collect(Collectors.toMap(one -> one.partition.topic(), one -> 1, Integer::sum)))
                : Optional.empty();
        plan.scan = new LetterScan(
                topic,
                plan.partition,
                request.selection.map(some -> new LetterFilter(calls, topic, some)),
                targets,
                isApplied ? calls.producerByteRate() : Long.MAX_VALUE);
        plan.scan.read(position, Math.max(start, ranges.first()), ranges.end(), ranges::isWanted, allowed());
        ranges.pass(plan.scan);
        ranges.requirePlacesPending();
        plan.left = ranges;
        RedrivePosition before = request.cursor
                .filter(cursor -> request.dryRun && cursor.plannedOffset >= 0)
                .flatMap(cursor -> RedrivePosition.parse(cursor.plannedOffset, cursor.plannedMetadata))
                .orElse(position);
        plan.goal = plan.scan.goal(before, start);
        // Records of other queues are passed too if more steps follow, or the position could never move past them.
        plan.changes = !isList
                && (!plan.scan.chosen.isEmpty() || (ranges.continuesIn(plan.partition) && !plan.goal.equals(before)));
        checkTopics(plan);
        if (plan.changes) {
            requireNotMirrored(topic.metadata);
            requireListFits(id, plan.goal);
        }
        return plan;
    }

    /** How many dead letters this step may select. */
    private long allowed() {
        return request.selection
                        .map(selection -> selection.max.orElse(Long.MAX_VALUE))
                        .orElse(Long.MAX_VALUE)
                - selectedBefore();
    }

    private long selectedBefore() {
        return request.cursor.map(cursor -> cursor.selected).orElse(0L);
    }

    private void checkTopics(Plan plan) {
        // The description of a queue leaves out the topics that the user may not see, which would look like other
        // topics.
        if (!plan.scan.skippedTopics.isEmpty()) {
            for (Metadata.Topic named : lookups.topics(List.copyOf(plan.scan.skippedTopics))) {
                RpcError.throwIf(named.error.filter(error -> error.code == ErrorCode.TOPIC_AUTHORIZATION_FAILED));
            }
        }
        for (TopicPartition target : plan.scan.copies.keySet()) {
            plan.targetIds.computeIfAbsent(
                    target.topic(),
                    name -> requireNotMirrored(lookups.topic(name)).topicId.orElseThrow());
        }
        request.cursor.ifPresent(cursor -> plan.checkedTopics.addAll(cursor.checkedTopics));
        Set<String> unchecked = new TreeSet<>(request.force ? Set.of() : plan.targetIds.keySet());
        unchecked.removeAll(plan.checkedTopics);
        plan.readers = OtherReaders.find(calls, request.groupId, unchecked);
        plan.checkedTopics.addAll(unchecked);
        if (isApplied) {
            plan.readers.uncheckedTopics.forEach(lookups::consumedBy); // fails with the missing permission
            if (!plan.readers.groups.isEmpty()) {
                throw new BrokerException(
                        ErrorCode.POLICY_VIOLATION,
                        Settlement.aboutReaders(unchecked, plan.readers.groups) + "; force copies them anyway");
            }
        }
    }

    /**
     * A position that is changed here would no longer follow the source of the mirror, so a dead letter that is retried there would be
     * retried again after the promotion.
     */
    private static Metadata.Topic requireNotMirrored(Metadata.Topic topic) {
        if (topic.mirror.isPresent()) {
            throw new BrokerException(
                    ErrorCode.POLICY_VIOLATION,
                    "topic " + topic.name + " is read-only while mirror " + topic.mirror.get()
                            + " copies it; retry or discard dead letters at the source, or after mini-kafka mirror promote "
                            + topic.mirror.get());
        }
        return topic;
    }

    private void requireListFits(TopicPartition partition, RedrivePosition goal) {
        String metadata = goal.metadata();
        if (RedrivePosition.listsOffsets(metadata) && metadata.length() > calls.maxMetadataBytes()) {
            throw new BrokerException(
                    ErrorCode.OFFSET_METADATA_TOO_LARGE,
                    "too many retried or discarded dead letters would lie between others that still wait: metadata of "
                            + partition + " has " + metadata.length() + " bytes; allowed: at most "
                            + calls.maxMetadataBytes()
                            + "; retry or discard the oldest dead letters first, or raise offset.metadata.max.bytes of the brokers");
        }
    }

    private SettleDeadLetters.Result result(Plan plan) {
        LetterScan scan = plan.scan;
        boolean hasPlaces =
                request.selection.flatMap(selection -> selection.places).isPresent();
        boolean isLast = plan.left.isEmpty() || (scan.selected >= allowed() && !hasPlaces);
        boolean carriesGoal = request.dryRun && !isList && plan.left.continuesIn(plan.partition);
        SettleDeadLetters.Cursor cursor = new SettleDeadLetters.Cursor(
                topic.topicId,
                plan.left.left(),
                selectedBefore() + scan.selected,
                List.copyOf(plan.checkedTopics),
                carriesGoal ? plan.goal.offset() : -1,
                carriesGoal ? plan.goal.metadata() : "");
        return new SettleDeadLetters.Result(
                topic.name,
                topic.topicId,
                scan.chosen.stream()
                        .mapToObj(offset -> new LetterPlace(plan.partition, offset))
                        .toList(),
                (int) scan.selected - scan.skipped,
                scan.skipped,
                scan.chosenRanges(),
                List.copyOf(plan.targetIds.keySet()),
                List.copyOf(plan.readers.groups),
                List.copyOf(plan.readers.uncheckedTopics),
                isLast ? Optional.empty() : Optional.of(cursor));
    }
}
