package io.minikafka.broker.feature.queue.rules;

import io.minikafka.common.RedrivePosition;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.api.EndTxn;
import io.minikafka.common.api.FindCoordinator;
import io.minikafka.common.api.InitProducerId;
import io.minikafka.common.api.OffsetCommit;
import io.minikafka.common.api.Produce;
import io.minikafka.common.api.TransactionalProducer;
import io.minikafka.common.api.TxnOffsetCommit;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.Compression;
import io.minikafka.common.record.RecordBatchBuilder;
import io.minikafka.common.rpc.RpcError;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Writes the copies of dead letters together with the position after them, so that each is copied once wherever this stops. All
 * transactions of a queue have one transactional id, so a new one fences the one before, and only then is the position certain.
 */
record LetterTransaction(
        QueueCalls calls,
        LetterTopic topic,
        TransactionalProducer producer,
        Optional<Compression> compression,
        long nowMs) {
    /** If this process dies, its open transaction holds up the workers for so long, unless another step ends it. */
    private static final int TIMEOUT_MS = 15_000;

    private static final int WRITE_TIMEOUT_MS = 5_000;
    private static final int BATCH_BYTES = 512 << 10;

    /** Aborts the open transaction of any earlier step, and fences its producer. */
    static LetterTransaction begin(QueueCalls calls, LetterTopic topic, Optional<Compression> compression, long nowMs) {
        String id = topic.redriveId();
        InitProducerId.Result started = Retries.patiently(() -> {
            calls.call(
                    new FindCoordinator.Request("transaction", id)); // a cluster creates its transaction log for this
            return calls.call(new InitProducerId.Request(Optional.of(id), TIMEOUT_MS, -1, -1));
        });
        TransactionalProducer producer = new TransactionalProducer(id, started.producerId, started.producerEpoch);
        return new LetterTransaction(calls, topic, producer, compression, nowMs);
    }

    /** @param topicIds of the topics that get copies, by name */
    void commit(
            int partition,
            RedrivePosition goal,
            Map<TopicPartition, List<Letter>> copies,
            Map<String, String> topicIds) {
        try {
            store(partition, goal); // before the copies, which a queue with read_uncommitted gets at once
            copies.forEach((target, letters) -> copy(target, topicIds.get(target.topic()), partition, letters));
        } catch (RuntimeException e) {
            abort(e);
            throw e;
        }
        Retries.patiently(() -> calls.call(new EndTxn.Request(producer, true)));
    }

    private void abort(RuntimeException reason) {
        try {
            Retries.patiently(() -> calls.call(new EndTxn.Request(producer, false)));
        } catch (BrokerException e) {
            reason.addSuppressed(e); // the next step or the timeout aborts it
        }
    }

    private void store(int partition, RedrivePosition goal) {
        OffsetCommit.Partition position = new OffsetCommit.Partition(
                topic.partition(partition), Optional.of(topic.topicId), goal.offset(), goal.metadata());
        OffsetCommit.Request offsets = new OffsetCommit.Request(topic.redriveId(), "", -1, List.of(position));
        Retries.patiently(() -> {
            OffsetCommit.Result result = calls.call(new TxnOffsetCommit.Request(producer, offsets));
            RpcError.throwIf(result.partitions.get(0).error);
            return result;
        });
    }

    /** Halves a batch that the topic refuses as too large. A single record that large was compressed by its producer. */
    private void copy(TopicPartition target, String topicId, int partition, List<Letter> letters) {
        Compression usual = compression.orElse(Compression.NONE);
        long maxBytes = BATCH_BYTES;
        for (int done = 0; done < letters.size(); ) {
            long bytes = letters.get(done).heapBytes;
            int end = done + 1;
            while (end < letters.size() && bytes + letters.get(end).heapBytes <= maxBytes) {
                bytes += letters.get(end++).heapBytes;
            }
            List<Letter> batch = letters.subList(done, end);
            Optional<RpcError> refusal = write(target, topicId, batch, done, usual);
            if (refusal.isPresent() && batch.size() > 1) {
                maxBytes = bytes / 2;
                continue;
            }
            if (refusal.isPresent() && compression.isEmpty()) {
                refusal = write(target, topicId, batch, done, Compression.GZIP); // the only codec that all clients have
            }
            if (refusal.isPresent()) {
                throw new BrokerException(
                        ErrorCode.MESSAGE_TOO_LARGE,
                        "the dead letter at " + partition + ":" + batch.get(0).offset + " cannot be copied: "
                                + refusal.get().message);
            }
            done = end;
        }
    }

    /** Returns the error if the batch is too large, and throws any other. The sequence lets a write be repeated. */
    private Optional<RpcError> write(
            TopicPartition target, String topicId, List<Letter> letters, int sequence, Compression codec) {
        RecordBatchBuilder builder = new RecordBatchBuilder(new byte[1024], codec);
        letters.forEach(letter -> builder.append(nowMs, letter.key, letter.value, letter.copiedHeaders()));
        ByteBuffer batch = builder.buildTransactional(producer.producerId, (short) producer.producerEpoch, sequence);
        Produce.Partition element = new Produce.Partition(
                target.topic(), target.partition(), Optional.of(topicId), batch.remaining(), Optional.empty());
        Produce.Request request = new Produce.Request(
                Produce.ACKS_ALL,
                WRITE_TIMEOUT_MS,
                Optional.of(TransactionalProducer.ofBatches(producer.transactionalId)),
                List.of(element));
        return Retries.patiently(() -> {
            Optional<RpcError> error = calls.callLeader(target, request, batch.duplicate())
                    .result()
                    .partitions
                    .get(0)
                    .error;
            if (!Lookups.is(error, ErrorCode.MESSAGE_TOO_LARGE)) {
                RpcError.throwIf(error);
            }
            return error;
        });
    }
}
