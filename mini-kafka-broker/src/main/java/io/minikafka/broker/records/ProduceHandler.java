package io.minikafka.broker.records;

import io.minikafka.broker.log.producer.AppendResult;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.request.EachElement;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.Handler;
import io.minikafka.broker.request.SlowWriteException;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.broker.topic.Topics;
import io.minikafka.broker.transaction.ProducerIdAndEpoch;
import io.minikafka.broker.transaction.TransactionEntry;
import io.minikafka.broker.transaction.TransactionVersion;
import io.minikafka.common.TopicName;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.acl.ResourceType;
import io.minikafka.common.api.Produce;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** {@code produce}: writes batches and JSON records. Creates missing topics first if that is allowed. */
record ProduceHandler(
        Topics topics,
        TopicRegistry registry,
        JsonBatches jsonBatches,
        BatchWriter writer,
        TransactionEntry coordinator,
        boolean autoCreate)
        implements Handler<Produce.Request, Produce.Result> {
    private static final Logger LOG = LoggerFactory.getLogger(ProduceHandler.class);

    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    @Override
    public void handle(Produce.Request request, Exchange<Produce.Result> exchange) {
        checkAcks(request);
        checkSizes(request, exchange.attachment().readableBytes());
        writer.order().add(exchange, new Writing(request, exchange));
    }

    private static void checkAcks(Produce.Request request) {
        if (request.acks != 0 && request.acks != 1 && request.acks != Produce.ACKS_ALL) {
            throw new BrokerException(
                    ErrorCode.INVALID_REQUIRED_ACKS, "params.acks is " + request.acks + "; allowed: 0, 1 or \"all\"");
        }
    }

    private static void checkSizes(Produce.Request request, int attachmentBytes) {
        long sizes = 0;
        for (Produce.Partition partition : request.partitions) {
            sizes += partition.size;
        }
        if (sizes != attachmentBytes) {
            throw new BrokerException(
                    ErrorCode.INVALID_PARAMS,
                    "the sizes of params.partitions add up to " + sizes + " bytes and the attachment has "
                            + attachmentBytes + "; allowed: the same number");
        }
    }

    private Set<String> missingTopics(Access access, Produce.Request request) {
        Set<String> missing = new LinkedHashSet<>();
        if (autoCreate) {
            for (Produce.Partition partition : request.partitions) {
                if (access.allows(AclOperation.WRITE, ResourceType.TOPIC, partition.topic)
                        && registry.partitionCount(access, AclOperation.WRITE, partition.topic) == 0) {
                    missing.add(partition.topic);
                }
            }
        }
        return missing;
    }

    /** The writes of one request, and their outcomes in order. */
    private final class Writing implements WriteOrder.Writes {
        private final Produce.Request request;
        private final Exchange<Produce.Result> exchange;
        private final Access access;
        private final TransactionalWrites transaction;
        private final List<Produce.Written> written = new ArrayList<>();
        private final PartitionWrites writes;
        private Map<String, BrokerException> notCreated = Map.of(); // by topic
        private Map<TopicPartition, ByteBuffer> built =
                Map.of(); // of the JSON records of the next element, not yet written
        private int next; // element of the request
        private int position; // of its batches in the attachment

        Writing(Produce.Request request, Exchange<Produce.Result> exchange) {
            this.request = request;
            this.exchange = exchange;
            this.access = exchange.client().access();
            this.transaction = request.transaction
                    .map(producer -> new TransactionalWrites(
                            access, coordinator, producer.transactionalId, TransactionVersion.V2))
                    .orElse(TransactionalWrites.NONE);
            this.writes = new PartitionWrites(
                    writer,
                    exchange.client(),
                    transaction,
                    request.acks,
                    PartitionWrites.FormatCheck.NONE,
                    partitionsOf(request));
        }

        /** At most: the records of an element without a partition are spread over its topic. */
        private static int partitionsOf(Produce.Request request) {
            int partitions = 0;
            for (Produce.Partition element : request.partitions) {
                partitions +=
                        element.partition < 0 ? element.records.map(List::size).orElse(1) : 1;
            }
            return partitions;
        }

        @Override
        public boolean outliveClient() {
            return request.acks == 0;
        }

        @Override
        public CompletableFuture<?> prepare() {
            Set<String> missing = missingTopics(access, request);
            if (missing.isEmpty()) {
                return join();
            }
            Map<String, BrokerException> failures = new ConcurrentHashMap<>();
            notCreated = failures;
            return EachElement.all(
                            List.copyOf(missing),
                            topic -> topics.autoCreate(access, topic).exceptionally(failure -> {
                                failures.put(topic, BrokerException.of(failure));
                                return null;
                            }))
                    .thenComposeAsync(created -> join(), exchange.client()::onLoop);
        }

        private CompletableFuture<?> join() {
            if (request.transaction.isEmpty()) {
                return DONE;
            }
            ByteBuffer attachment = exchange.attachment().nioBuffer();
            int begin = 0;
            for (Produce.Partition element : request.partitions) {
                Optional<Partition> partition =
                        registry.find(access, AclOperation.WRITE, element.topic, element.partition);
                if (partition.isPresent() && element.records.isPresent()) {
                    transaction.add(partition.get(), ProducerIdAndEpoch.of(request.transaction.get()));
                } else if (partition.isPresent()) {
                    transaction.add(partition.get(), attachment.slice(begin, element.size));
                }
                begin += element.size;
            }
            return transaction.join();
        }

        @Override
        public Runnable write(WorkBudget work) throws SlowWriteException {
            ByteBuffer attachment = exchange.attachment().nioBuffer();
            while (next < request.partitions.size()) {
                Produce.Partition element = request.partitions.get(next);
                work.requireTime(element.size);
                write(element, attachment.slice(position, element.size), work);
                built = Map.of();
                position += element.size;
                next++;
            }
            writes.end();
            return this::reply;
        }

        private void write(Produce.Partition element, ByteBuffer batches, WorkBudget work) throws SlowWriteException {
            try {
                if (notCreated.containsKey(element.topic)) {
                    throw notCreated.get(element.topic);
                }
                TopicName.check(element.topic);
                String topicId = registry.topicId(element.topic).orElse(TopicNames.SCHEMAS_ID);
                TopicNames.checkNotInternal(element.topic, topicId, "write");
                if (element.records.isPresent()) {
                    appendRecords(element, work);
                } else {
                    append(new TopicPartition(element.topic, element.partition), element, batches, work);
                }
            } catch (BrokerException e) {
                written.add(refused(idOf(element), element, e));
            } catch (RuntimeException e) {
                LOG.error("A write to {}-{} failed", element.topic, element.partition, e);
                BrokerException failure = new BrokerException(ErrorCode.INTERNAL_ERROR, "internal error: " + e, e);
                written.add(failed(idOf(element), failure));
            }
        }

        /** Writes the records of one element. After a {@link SlowWriteException} it goes on with the same batches. */
        private void appendRecords(Produce.Partition element, WorkBudget work) throws SlowWriteException {
            if (built.isEmpty()) {
                built = jsonBatches.build(access, element, request.transaction);
            }
            for (TopicPartition id : List.copyOf(built.keySet())) {
                append(id, element, built.get(id), work);
                built.remove(id);
            }
        }

        private void append(TopicPartition id, Produce.Partition element, ByteBuffer batches, WorkBudget work)
                throws SlowWriteException {
            try {
                Partition partition = writes.handedOff(written.size())
                        .orElseGet(() -> registry.partition(access, AclOperation.WRITE, id, element.topicId));
                BatchWriter.Written batch = writes.append(written.size(), partition, batches, work);
                AppendResult appended = batch.appended();
                written.add(new Produce.Written(
                        id, appended.baseOffset(), batch.count(), appended.logAppendTimeMs(), Optional.empty()));
            } catch (BrokerException e) {
                written.add(refused(id, element, e));
            }
        }

        /** With {@code acks} 0 the answer says nothing about the outcome, and waits for nothing. */
        private void reply() {
            if (request.acks == 0) {
                exchange.reply(new Produce.Result(withoutOutcome(written)));
            } else if (!writes.arePending()) {
                exchange.reply(new Produce.Result(written));
            } else {
                exchange.releaseAttachment();
                writes.whenSafe(
                        request.timeoutMs,
                        (index, failure) -> written.set(index, failed(written.get(index).partition, failure)),
                        () -> exchange.reply(new Produce.Result(written)));
            }
        }
    }

    /** The partition is -1 if the broker should have chosen one, but failed before. */
    private static TopicPartition idOf(Produce.Partition element) {
        return new TopicPartition(element.topic, element.partition == Produce.ANY_PARTITION ? -1 : element.partition);
    }

    /** A failure before the append. The same error after it leaves open whether the next leader has the records. */
    private static Produce.Written refused(TopicPartition id, Produce.Partition element, BrokerException e) {
        return e.code() == ErrorCode.NOT_LEADER_OR_FOLLOWER && element.records.isPresent()
                ? Produce.Written.unwritten(id, RpcError.of(e))
                : failed(id, e);
    }

    private static Produce.Written failed(TopicPartition id, BrokerException e) {
        return new Produce.Written(id, -1, 0, -1, Optional.of(RpcError.of(e)));
    }

    private static List<Produce.Written> withoutOutcome(List<Produce.Written> written) {
        List<Produce.Written> answers = new ArrayList<>();
        for (Produce.Written element : written) {
            answers.add(new Produce.Written(element.partition, -1, 0, -1, Optional.empty()));
        }
        return answers;
    }
}
