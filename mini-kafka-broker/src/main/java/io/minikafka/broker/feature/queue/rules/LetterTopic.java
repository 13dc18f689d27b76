package io.minikafka.broker.feature.queue.rules;

import io.minikafka.common.IsolationLevel;
import io.minikafka.common.OffsetRanges;
import io.minikafka.common.QueueHeaders;
import io.minikafka.common.Redrive;
import io.minikafka.common.RedrivePosition;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.Fetch;
import io.minikafka.common.api.Metadata;
import io.minikafka.common.api.OffsetFetch;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.filter.Search;
import io.minikafka.common.record.AbortedFilter;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordBatches;
import io.minikafka.common.record.RecordCursor;
import io.minikafka.common.rpc.RpcError;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The dead-letter topic of one queue, and the queue's redrive position in it. Other queues may use the same topic. */
final class LetterTopic {
    private static final int FETCH_BYTES = 1 << 20;
    private static final int PAGE_BYTES = 4 << 20;
    private static final int MAX_SHOWN_CHARACTERS = 100;

    final String groupId;
    final String name;
    final String topicId;
    final Metadata.Topic metadata;
    private final QueueCalls calls;

    /** The queue's dead letters in a part of a partition, whether or not they are settled. */
    static final class Page {
        final List<Letter> letters = new ArrayList<>();
        long next; // the first offset that was not read
        long bytes; // of all records, including those of other queues
    }

    LetterTopic(QueueCalls calls, String groupId, Metadata.Topic metadata) {
        this.calls = calls;
        this.groupId = groupId;
        this.metadata = metadata;
        this.name = metadata.name;
        this.topicId = metadata.topicId.orElseThrow();
    }

    /** The consumer group and transactional id with which dead letters of the queue are retried and discarded. */
    String redriveId() {
        return groupId + Redrive.SUFFIX;
    }

    TopicPartition partition(int number) {
        return new TopicPartition(name, number);
    }

    /** The position in each partition. It does not wait for the open transaction of a step that was interrupted. */
    Map<TopicPartition, RedrivePosition> positions() {
        return positions(Lookups.partitions(metadata), false);
    }

    /** The position as soon as no open transaction can change it. */
    RedrivePosition stablePosition(int partition) {
        return Retries.patiently(() -> positions(List.of(partition(partition)), true))
                .get(partition(partition));
    }

    private Map<TopicPartition, RedrivePosition> positions(List<TopicPartition> partitions, boolean requireStable) {
        Map<TopicPartition, RedrivePosition> positions = new HashMap<>();
        for (OffsetFetch.Committed one : calls.call(
                        new OffsetFetch.Request(redriveId(), Optional.of(partitions), requireStable, true))
                .partitions) {
            RpcError.throwIf(one.error);
            one.topicId.ifPresent(this::requireSame);
            positions.put(
                    one.partition,
                    RedrivePosition.parse(one.offset, one.metadata).orElseThrow(() -> foreign(one)));
        }
        return positions;
    }

    /** Fails if another topic has this name by now. Its offsets would be those of other dead letters. */
    void requireSame(String otherTopicId) {
        if (!topicId.equals(otherTopicId)) {
            throw new BrokerException(
                    ErrorCode.INCONSISTENT_TOPIC_ID,
                    "topic " + name + " was deleted and created again; none of its new dead letters was changed");
        }
    }

    private BrokerException foreign(OffsetFetch.Committed commit) {
        String shown = commit.metadata.substring(0, Math.min(commit.metadata.length(), MAX_SHOWN_CHARACTERS));
        return new BrokerException(
                ErrorCode.POLICY_VIOLATION,
                "the commit of group " + redriveId() + " in " + commit.partition + " has the metadata '" + shown
                        + "'; allowed: none, or a list such as settled:7,12-15; mini-kafka groups reset-offsets "
                        + redriveId() + " --topic " + name + ":" + commit.partition.partition() + " --to "
                        + Math.max(0, commit.offset) + " removes it; all dead letters from that offset on then wait");
    }

    /** Reads committed records from {@code from} on, at least one offset and none from {@code to} on. */
    Page read(int partition, long from, long to) {
        return Retries.patiently(() -> {
            QueueCalls.Response<Fetch.Result> response =
                    calls.callLeader(partition(partition), fetch(partition, from), ByteBuffer.allocate(0));
            Fetch.Records fetched = response.result().partitions.get(0);
            RpcError.throwIf(fetched.error);
            Page page = parse(response.batches(), new AbortedFilter(fetched.abortedTransactions), partition, from, to);
            requireProgress(partition, from, page.next);
            return page;
        });
    }

    /** Adds the offsets of the records that match to {@code found}, at least up to {@code to}. */
    void search(int partition, long from, long to, Search search, OffsetRanges found) {
        for (long next = from; next < to; ) {
            long offset = next;
            next = Retries.patiently(() -> {
                Fetch.Records fetched = calls.call(fetch(partition, offset).searching(search))
                        .partitions
                        .get(0);
                RpcError.throwIf(fetched.error);
                long reached =
                        fetched.searched.map(progress -> progress.nextOffset).orElse(offset);
                requireProgress(partition, offset, reached);
                fetched.records.orElseThrow().forEach(record -> found.add(record.offset));
                return reached;
            });
        }
    }

    private Fetch.Request fetch(int partition, long offset) {
        Fetch.Partition asked = new Fetch.Partition(partition(partition), Optional.of(topicId), offset, FETCH_BYTES);
        return new Fetch.Request(0, 0, FETCH_BYTES, IsolationLevel.READ_COMMITTED, false, List.of(asked));
    }

    /** A new leader may not show the records yet, and those of a tiered topic are downloaded first. */
    private void requireProgress(int partition, long offset, long reached) {
        if (reached <= offset) {
            throw new BrokerException(
                    ErrorCode.OFFSET_NOT_AVAILABLE,
                    "the leader of " + partition(partition) + " returns no record from offset " + offset);
        }
    }

    private Page parse(ByteBuffer batches, AbortedFilter aborted, int partition, long from, long to) {
        Page page = new Page();
        page.next = from;
        for (RecordBatch batch : RecordBatches.in(batches)) {
            if (!batch.isCrcValid()) {
                throw new BrokerException(
                        ErrorCode.CORRUPT_MESSAGE,
                        "the batch at offset " + batch.baseOffset() + " of " + partition(partition) + " is damaged");
            }
            if (!aborted.isAborted(batch) && !batch.isControl() && !addAll(batch, page, to)) {
                break;
            }
            page.next = Math.min(to, Math.max(page.next, batch.nextOffset()));
        }
        return page;
    }

    /** Returns false if the page ends inside the batch. */
    private boolean addAll(RecordBatch batch, Page page, long to) {
        try (RecordCursor record = batch.records()) {
            while (record.next()) {
                if (record.offset() >= to || page.bytes >= PAGE_BYTES) {
                    page.next = Math.min(to, record.offset());
                    return false;
                }
                if (record.offset() >= page.next) {
                    Letter letter = new Letter(record);
                    page.bytes += letter.heapBytes;
                    if (letter.header(QueueHeaders.DEAD_GROUP).equals(groupId)) {
                        page.letters.add(letter);
                    }
                }
            }
        }
        return true;
    }
}
