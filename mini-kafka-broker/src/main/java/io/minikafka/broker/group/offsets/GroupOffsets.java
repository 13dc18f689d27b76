package io.minikafka.broker.group.offsets;

import io.minikafka.broker.coordinator.StateRecord;
import io.minikafka.broker.group.members.Members;
import io.minikafka.broker.group.model.CommittedOffset;
import io.minikafka.broker.group.model.GroupTopic;
import io.minikafka.broker.group.model.GroupTopics;
import io.minikafka.broker.group.model.OffsetOrigin;
import io.minikafka.broker.group.store.GroupContext;
import io.minikafka.broker.group.store.GroupJournal;
import io.minikafka.broker.group.store.GroupMemory;
import io.minikafka.broker.group.store.GroupRecords;
import io.minikafka.common.Redrive;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.AlterOffsets;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.api.OffsetFetch;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BiConsumer;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The committed offsets of one group. A commit belongs to a topic id: when the topic has been deleted, nobody sees the
 * commit any more, even if it could not be removed yet and another topic has the name. On the coordinator's owner only.
 */
public final class GroupOffsets {
    /** Begins the metadata in which a listener stores finished offsets above the commit. New records may get those offsets, too. */
    private static final String LISTENER_RANGES = "listener/";

    /** So many offsets are copied in no time, so an idle group keeps them in an immutable map, which is smaller. */
    private static final int FEW = 16;

    /** Time is divided into periods of this length. A commit that repeats one of the same period changes the time in memory only. */
    private static final long PERIOD_MS = 1_800_000;

    private final String groupId;
    private final GroupContext context;
    private final Supplier<GroupTopics> topics;
    private final GroupMemory.Account memory; // also has the charge for the group itself
    private Map<TopicPartition, CommittedOffset> offsets; // changed through writable()
    private Map<Long, PendingOffsets> pending; // by producer id; changed through writablePending()
    private int markedEpoch = -1; // of the member whose commit has last updated CommittedOffset.isLeft

    public GroupOffsets(
            String groupId,
            GroupContext context,
            Supplier<GroupTopics> topics,
            Map<TopicPartition, CommittedOffset> offsets,
            Map<Long, PendingOffsets> pending) {
        this.groupId = groupId;
        this.context = context;
        this.topics = topics;
        this.offsets = new HashMap<>(offsets);
        this.pending = new HashMap<>(pending);
        this.memory = context.memory().account(groupId);
        memory.set(GroupMemory.bytesOfGroup(groupId)
                + offsets.values().stream().mapToLong(GroupMemory::bytesOf).sum()
                + pending.values().stream().mapToLong(PendingOffsets::bytes).sum());
    }

    /**
     * Lowers a limit for the time of commits, so that it also holds for their repetitions, which are not stored. Those before the load of
     * the shard at {@code loadedMs} are not known.
     */
    public static long withRepetitions(long upToMs, long loadedMs) {
        return upToMs >= loadedMs ? upToMs : upToMs - Math.floorMod(upToMs, PERIOD_MS) - 1;
    }

    /** The latest time at which a commit may have been repeated. */
    public static long lastRepetitionMs(long commitMs, long loadedMs) {
        return Math.clamp(loadedMs, commitMs, commitMs + PERIOD_MS);
    }

    /** See {@code GroupMemory.Account.usedBy}. */
    public void usedBy(String host) {
        memory.usedBy(host);
    }

    /** Frees what only changes need. */
    public void compact() {
        if (offsets.size() <= FEW) {
            offsets = offsets.isEmpty() ? Map.of() : Map.copyOf(offsets);
        }
        if (pending.isEmpty()) {
            pending = Map.of();
        }
    }

    private Map<TopicPartition, CommittedOffset> writable() {
        offsets = offsets instanceof HashMap ? offsets : new HashMap<>(offsets);
        return offsets;
    }

    private Map<Long, PendingOffsets> writablePending() {
        pending = pending instanceof HashMap ? pending : new HashMap<>(pending);
        return pending;
    }

    /** The time of the latest commit; 0 if there is none. */
    public long lastCommitMs() {
        return offsets.values().stream()
                .mapToLong(CommittedOffset::commitTimeMs)
                .reduce(0, Math::max);
    }

    public void close() {
        memory.set(0);
    }

    /** Those with a commit that clients see. */
    public SortedSet<TopicPartition> partitions() {
        SortedSet<TopicPartition> partitions = new TreeSet<>(offsets.keySet());
        partitions.removeAll(ofDeletedTopics());
        return partitions;
    }

    public Optional<CommittedOffset> of(TopicPartition partition) {
        return Optional.ofNullable(offsets.get(partition)).filter(committed -> topicExists(partition, committed));
    }

    /** {@link OffsetFetch#NONE} if there is none. */
    public long offsetOf(TopicPartition partition) {
        return Math.max(
                OffsetFetch.NONE, of(partition).map(CommittedOffset::offset).orElse(OffsetFetch.NONE));
    }

    private boolean topicExists(TopicPartition partition, CommittedOffset committed) {
        return topics.get()
                .topicOf(partition)
                .filter(topic -> topic.id().equals(committed.topicId()))
                .isPresent();
    }

    /** The number of stored commits, including those of deleted topics. */
    public int size() {
        return offsets.size();
    }

    /** The partitions of all stored commits, including those of deleted topics. */
    public Collection<TopicPartition> all() {
        return Set.copyOf(offsets.keySet());
    }

    public Collection<TopicPartition> ofDeletedTopics() {
        return offsets.keySet().stream()
                .filter(partition -> of(partition).isEmpty())
                .toList();
    }

    /** At most {@code most} partitions of these topics whose commit is of this time or older, and which no transaction may change. */
    public List<TopicPartition> committedBy(long timeMs, Predicate<String> among, int most) {
        return offsets.entrySet().stream()
                .filter(entry -> entry.getValue().commitTimeMs() <= timeMs)
                .filter(entry -> among.test(entry.getKey().topic()) && !isPending(entry.getKey()))
                .map(Map.Entry::getKey)
                .limit(most)
                .toList();
    }

    /**
     * Gives a new time to copied offsets that have used a tenth of their retention or of seven days, if their topic is still mirrored. They must neither
     * expire while the mirror is paused or has no source, nor soon after the promotion.
     *
     * @return how many it has renewed, at most {@code most}
     */
    public int renewCopies(int most) {
        long nowMs = context.clock().ageMillis();
        long oldMs = nowMs - Math.min(context.offsetsRetentionMs(), GroupContext.IDLE_MS) / 10;
        return rewrite(
                most,
                (topic, old) -> old.commitTimeMs() <= oldMs
                                && old.origin() != OffsetOrigin.LOCAL
                                && context.config().live().isMirrored(topic)
                        ? old.at(nowMs)
                        : old);
    }

    /** Stores the commits that {@code change} alters, at most {@code most}, and returns their number. It gets the topic's name. */
    private int rewrite(int most, BiFunction<String, CommittedOffset, CommittedOffset> change) {
        Map<TopicPartition, CommittedOffset> changed = new HashMap<>();
        List<StateRecord> records = new ArrayList<>();
        offsets.forEach((partition, old) -> {
            CommittedOffset next = change.apply(partition.topic(), old);
            if (changed.size() < most && !next.equals(old)) {
                changed.put(partition, next);
                records.add(GroupRecords.offset(groupId, partition, next));
            }
        });
        context.write(records);
        changed.forEach((partition, next) -> writable().put(partition, next));
        return changed.size();
    }

    /**
     * Removes these commits, or none if that cannot be written.
     *
     * @param last further records to write with it
     */
    public void remove(Collection<TopicPartition> partitions, List<StateRecord> last) {
        List<StateRecord> records = new ArrayList<>();
        partitions.forEach(partition -> records.add(GroupRecords.noOffset(groupId, partition)));
        records.addAll(last);
        context.write(records);
        long bytes = memory.bytes();
        for (TopicPartition partition : partitions) {
            CommittedOffset removed = writable().remove(partition);
            bytes -= removed == null ? 0 : GroupMemory.bytesOf(removed);
        }
        memory.set(bytes);
    }

    /**
     * Commits all offsets that pass the checks, or none if they cannot be written.
     *
     * @param journal has the records that have to be there with the first commit
     * @param origin is stored only for mirrored topics. A copy from a mirror or a restore may be older than each growth of its topic
     */
    public OffsetCommit.Result commit(
            OffsetCommit.Request request, Members members, GroupJournal journal, OffsetOrigin origin) {
        // The first commit from outside after the last member is news. Copies are always written.
        long repeatsAfterMs = origin == OffsetOrigin.LOCAL ? journal.metadata().emptySinceMs() : Long.MAX_VALUE;
        return commit(
                request,
                origin,
                members,
                element -> members.checkCommit(request, element),
                journal.first(),
                writable(),
                repeatsAfterMs,
                (partition, committed) -> GroupRecords.offset(groupId, partition, committed));
    }

    /**
     * The same for offsets that count when the producer's transaction is committed. The latest ones count. Older producers of
     * Kafka do not know which member they commit for, so a sender without member id is not checked.
     */
    public OffsetCommit.Result commitInTransaction(
            OffsetCommit.Request request,
            Members members,
            List<StateRecord> first,
            long producerId,
            short producerEpoch) {
        if (isOfRedrive()) {
            RedriveCommits.requireListIsKnown(request, this);
        }
        if (pending.containsKey(producerId) && pending.get(producerId).producerEpoch() != producerEpoch) {
            end(producerId, false); // the end of an earlier transaction was lost
        }
        PendingOffsets transaction = pending.getOrDefault(producerId, PendingOffsets.none(producerEpoch));
        boolean isAnonymous = request.memberId.isEmpty() && request.memberEpoch < 0 && request.instanceId.isEmpty();
        OffsetCommit.Result result = commit(
                request,
                OffsetOrigin.LOCAL,
                members,
                element -> isAnonymous ? Optional.empty() : members.checkCommit(request, element),
                first,
                transaction.offsets(),
                Long.MAX_VALUE,
                (partition, committed) ->
                        GroupRecords.pendingOffset(groupId, producerId, producerEpoch, partition, committed));
        if (!transaction.offsets().isEmpty()) {
            writablePending().put(producerId, transaction);
        }
        return result;
    }

    /**
     * Moves commits that are beyond these ends of logs back to them, or the group would skip the new records at the offsets of
     * lost ones. Returns how many it has moved. They stay moved even if that cannot be written.
     */
    public int moveBackTo(Map<TopicPartition, Long> ends) {
        List<StateRecord> records = new ArrayList<>();
        moveBack(writable(), ends, (partition, moved) -> records.add(GroupRecords.offset(groupId, partition, moved)));
        pending.forEach((producerId, transaction) -> moveBack(
                transaction.offsets(),
                ends,
                (partition, moved) -> records.add(GroupRecords.pendingOffset(
                        groupId, producerId, transaction.producerEpoch(), partition, moved))));
        context.write(records);
        return records.size();
    }

    private void moveBack(
            Map<TopicPartition, CommittedOffset> commits,
            Map<TopicPartition, Long> ends,
            BiConsumer<TopicPartition, CommittedOffset> moved) {
        for (Map.Entry<TopicPartition, CommittedOffset> commit : commits.entrySet()) {
            long end = ends.getOrDefault(commit.getKey(), Long.MAX_VALUE);
            CommittedOffset next =
                    commit.getValue().offset() > end ? commit.getValue().movedTo(end) : commit.getValue();
            if (isOfRedrive()) {
                next = RedriveCommits.withoutLost(next, end);
            } else if (ends.containsKey(commit.getKey()) && next.metadata().startsWith(LISTENER_RANGES)) {
                next = next.withMetadata("");
            }
            if (!next.equals(commit.getValue())) {
                commit.setValue(next);
                moved.accept(commit.getKey(), next);
            }
        }
    }

    private boolean isOfRedrive() {
        return groupId.endsWith(Redrive.SUFFIX);
    }

    /** The transactions that commit offsets when they end, by producer id. */
    public Map<Long, PendingOffsets> pending() {
        return Collections.unmodifiableMap(pending);
    }

    /** A producer's transaction has ended. Commits its offsets or forgets them, or fails and changes nothing. */
    public void end(long producerId, boolean committed) {
        PendingOffsets ended = pending.get(producerId);
        long now = context.clock().epochMillis();
        long bytes = memory.bytes() - ended.bytes();
        List<StateRecord> records = new ArrayList<>();
        Map<TopicPartition, CommittedOffset> commits = new HashMap<>();
        for (Map.Entry<TopicPartition, CommittedOffset> one : ended.offsets().entrySet()) {
            TopicPartition partition = one.getKey();
            records.add(GroupRecords.noPendingOffset(groupId, producerId, partition));
            if (committed && topicExists(partition, one.getValue())) {
                CommittedOffset commit = one.getValue().at(now);
                records.add(GroupRecords.offset(groupId, partition, commit));
                commits.put(partition, commit);
                CommittedOffset before = offsets.get(partition);
                bytes += GroupMemory.bytesOf(commit) - (before == null ? 0 : GroupMemory.bytesOf(before));
            }
        }
        context.write(records);
        writablePending().remove(producerId);
        writable().putAll(commits);
        memory.set(bytes);
    }

    /** Throws a {@code BrokerException} with UNSTABLE_OFFSET_COMMIT while a transaction has pending offsets. */
    public void requireNonePending() {
        if (!pending.isEmpty()) {
            throw new BrokerException(
                    ErrorCode.UNSTABLE_OFFSET_COMMIT,
                    "open transactions of producers " + pending.keySet() + " commit offsets of group " + groupId);
        }
    }

    private OffsetCommit.Result commit(
            OffsetCommit.Request request,
            OffsetOrigin origin,
            Members members,
            Function<OffsetCommit.Partition, Optional<String>> memberCheck,
            List<StateRecord> first,
            Map<TopicPartition, CommittedOffset> known,
            long repeatsAfterMs,
            BiFunction<TopicPartition, CommittedOffset, StateRecord> record) {
        long now = context.clock().epochMillis();
        List<OffsetCommit.Committed> answers = new ArrayList<>();
        List<StateRecord> records = new ArrayList<>();
        Map<TopicPartition, CommittedOffset> accepted = new HashMap<>();
        FirstPartitions counts = new FirstPartitions(this, topics.get());
        long newBytes = memory.bytes();
        for (OffsetCommit.Partition element : request.partitions) {
            Optional<RpcError> refused = Optional.empty();
            try {
                String topicId = checkedTopicId(element, memberCheck.apply(element));
                checkValues(element);
                boolean isMirrored = context.config().live().isMirrored(element.partition.topic());
                CommittedOffset committed = new CommittedOffset(
                        topicId,
                        element.offset,
                        element.leaderEpoch,
                        element.metadata,
                        now,
                        isMirrored ? origin : OffsetOrigin.UNKNOWN,
                        origin == OffsetOrigin.SOURCE ? 0 : counts.of(element.partition),
                        false);
                CommittedOffset before = accepted.getOrDefault(element.partition, known.get(element.partition));
                long grown =
                        newBytes + GroupMemory.bytesOf(committed) - (before == null ? 0 : GroupMemory.bytesOf(before));
                if (members.size() == 0) {
                    memory.checkWithoutMembers(grown, ErrorCode.INVALID_COMMIT_OFFSET_SIZE);
                } else {
                    memory.check(grown, ErrorCode.INVALID_COMMIT_OFFSET_SIZE);
                }
                newBytes = grown;
                records.add(record.apply(element.partition, committed));
                accepted.put(before == null ? withSharedName(element.partition) : element.partition, committed);
            } catch (BrokerException e) {
                refused = Optional.of(RpcError.of(e));
            }
            answers.add(new OffsetCommit.Committed(element.partition, refused));
        }
        if (!accepted.isEmpty()) {
            markLeft(members, request.memberEpoch);
            records.addAll(0, first);
            if (!accepted.entrySet().stream()
                    .allMatch(one -> repeats(one.getValue(), known.get(one.getKey()), repeatsAfterMs))) {
                context.write(records);
            }
            known.putAll(accepted);
            memory.set(newBytes);
        }
        return new OffsetCommit.Result(answers);
    }

    /** The answer to a repetition still waits until the commit that it repeats is safe. {@code before} is null if there is none. */
    private static boolean repeats(CommittedOffset commit, CommittedOffset before, long afterMs) {
        return before != null
                && before.commitTimeMs() > afterMs
                && before.commitTimeMs() / PERIOD_MS == commit.commitTimeMs() / PERIOD_MS
                && before.at(commit.commitTimeMs()).equals(commit);
    }

    /** Subscriptions change only with the epoch. The marks outlast the members. */
    private void markLeft(Members members, int memberEpoch) {
        if (members.size() > 0 && memberEpoch >= 0 && memberEpoch != markedEpoch) {
            Predicate<String> left = members.leftTopics();
            rewrite(Integer.MAX_VALUE, (topic, old) -> old.withLeft(left.test(topic)));
            markedEpoch = memberEpoch;
        }
    }

    /** Each request brings its own copy of a topic's name. */
    private static TopicPartition withSharedName(TopicPartition partition) {
        return new TopicPartition(partition.topic().intern(), partition.partition());
    }

    /**
     * The id of the topic that the commit is for.
     *
     * @param ownedTopicId the topic from which the sender owns the partition; counts if the commit names none
     */
    private String checkedTopicId(OffsetCommit.Partition element, Optional<String> ownedTopicId) {
        Optional<GroupTopic> topic = topics.get().topicOf(element.partition);
        if (topic.isEmpty()) {
            throw BrokerException.ofElement(
                    ownedTopicId.isPresent() ? ErrorCode.UNKNOWN_TOPIC_ID : ErrorCode.UNKNOWN_TOPIC_OR_PARTITION,
                    "there is no partition " + element.partition + (ownedTopicId.isPresent() ? " any more" : ""));
        }
        String id = topic.get().id();
        String meant = element.topicId.or(() -> ownedTopicId).orElse(id);
        if (!meant.equals(id)) {
            throw BrokerException.ofElement(
                    ErrorCode.INCONSISTENT_TOPIC_ID,
                    "the topic of " + element.partition + " was deleted and created again: its id is " + id
                            + "; the commit is for " + meant);
        }
        return id;
    }

    /** Where an administrator's change moves the offset; an error if it cannot be moved. */
    public AlterOffsets.Moved moved(OffsetMove move) {
        long committed = offsetOf(move.partition());
        try {
            checkedTopicId(
                    new OffsetCommit.Partition(move.partition(), Optional.of(move.topicId()), 0, ""), Optional.empty());
            long offset = move.from(committed);
            return new AlterOffsets.Moved(move.partition(), committed, offset, Optional.empty());
        } catch (BrokerException e) {
            return new AlterOffsets.Moved(move.partition(), committed, -1, Optional.of(RpcError.of(e)));
        }
    }

    private void checkValues(OffsetCommit.Partition element) {
        int metadataBytes = element.metadata.getBytes(StandardCharsets.UTF_8).length;
        int allowed = context.config().limits().offsetMetadataMaxBytes();
        if (metadataBytes > allowed) {
            throw BrokerException.ofElement(
                    ErrorCode.OFFSET_METADATA_TOO_LARGE,
                    "metadata of " + element.partition + " has " + metadataBytes + " bytes; allowed: at most "
                            + allowed);
        }
    }

    /** With {@code requireStable}, an offset that a transaction may still change is an error. */
    public OffsetFetch.Result fetch(Optional<List<TopicPartition>> partitions, boolean requireStable) {
        return new OffsetFetch.Result(partitions.orElseGet(() -> List.copyOf(partitions())).stream()
                .map(partition -> requireStable && isPending(partition) ? unstable(partition) : fetched(partition))
                .toList());
    }

    private boolean isPending(TopicPartition partition) {
        return pending.values().stream()
                .anyMatch(transaction -> transaction.offsets().containsKey(partition));
    }

    private OffsetFetch.Committed unstable(TopicPartition partition) {
        return new OffsetFetch.Committed(
                partition,
                topics.get().topicOf(partition).map(GroupTopic::id),
                -1,
                "",
                Optional.of(RpcError.of(BrokerException.ofElement(
                        ErrorCode.UNSTABLE_OFFSET_COMMIT,
                        "an open transaction may still change the offset of " + partition + " in group " + groupId))));
    }

    private OffsetFetch.Committed fetched(TopicPartition partition) {
        Optional<CommittedOffset> committed = of(partition);
        return new OffsetFetch.Committed(
                partition,
                topics.get().topicOf(partition).map(GroupTopic::id),
                committed.map(CommittedOffset::offset).orElse(OffsetFetch.NONE),
                committed.map(CommittedOffset::leaderEpoch).orElse(-1),
                committed.map(CommittedOffset::metadata).orElse(""),
                Optional.empty());
    }
}
