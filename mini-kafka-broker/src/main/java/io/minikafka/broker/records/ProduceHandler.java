package io.minikafka.broker.records;

import io.minikafka.broker.log.producer.AppendResult;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.request.EachElement;
import io.minikafka.broker.request.Exchange;
import io.minikafka.broker.request.Handler;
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

/** {@code produce}: writes batches and JSON records. Creates missing topics first if that is allowed. */
record ProduceHandler(
        Topics topics,
        TopicRegistry registry,
        JsonBatches jsonBatches,
        BatchWriter writer,
        TransactionEntry coordinator,
        boolean autoCreate)
        implements Handler<Produce.Request, Produce.Result> {
    @Override
    public void handle(Produce.Request request, Exchange<Produce.Result> exchange) {
        checkAcks(request);
        checkSizes(request, exchange.attachment().readableBytes());
        TransactionalWrites transaction = request.transaction.isEmpty()
                ? TransactionalWrites.NONE
                : new TransactionalWrites(
                        exchange.client().access(),
                        coordinator,
                        request.transaction.get().transactionalId,
                        TransactionVersion.V2);
        new PartitionWrites(
                        writer, exchange, transaction, request.acks, request.timeoutMs, new Writing(request, exchange))
                .start();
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
    private final class Writing implements PartitionWrites.Request {
        private final Produce.Request request;
        private final Exchange<Produce.Result> exchange;
        private final Access access;
        private final List<Produce.Written> written = new ArrayList<>();
        private Map<String, BrokerException> notCreated = Map.of(); // by topic

        Writing(Produce.Request request, Exchange<Produce.Result> exchange) {
            this.request = request;
            this.exchange = exchange;
            this.access = exchange.client().access();
        }

        @Override
        public Optional<CompletableFuture<?>> createTopics() {
            Set<String> missing = missingTopics(access, request);
            if (missing.isEmpty()) {
                return Optional.empty();
            }
            Map<String, BrokerException> failures = new ConcurrentHashMap<>();
            notCreated = failures;
            return Optional.of(EachElement.all(
                    List.copyOf(missing),
                    topic -> topics.autoCreate(access, topic).exceptionally(failure -> {
                        failures.put(topic, BrokerException.of(failure));
                        return null;
                    })));
        }

        @Override
        public List<Part> elements() {
            ByteBuffer attachment = exchange.attachment().nioBuffer();
            List<Part> elements = new ArrayList<>(request.partitions.size());
            int begin = 0;
            for (Produce.Partition element : request.partitions) {
                int partition = element.partition == Produce.ANY_PARTITION ? -1 : element.partition;
                elements.add(new Part(
                        element, new TopicPartition(element.topic, partition), attachment.slice(begin, element.size)));
                begin += element.size;
            }
            return elements;
        }

        /** With {@code acks} 0 the answer says nothing about the outcome. */
        @Override
        public void reply() {
            if (request.acks == 0) {
                written.replaceAll(part -> new Produce.Written(part.partition, -1, 0, -1, Optional.empty()));
            }
            exchange.reply(new Produce.Result(written));
        }

        /** An element, or those of its JSON records that go to one partition. */
        private final class Part implements PartitionWrites.Element {
            private final Produce.Partition element;
            private final TopicPartition id; // the partition is -1 while the broker has to choose one
            private ByteBuffer batches; // null once they are written, because the response may wait for long
            private int index; // in the response

            Part(Produce.Partition element, TopicPartition id, ByteBuffer batches) {
                this.element = element;
                this.id = id;
                this.batches = batches;
            }

            @Override
            public void addTo(TransactionalWrites transaction) {
                Optional<Partition> partition = registry.find(access, AclOperation.WRITE, id.topic(), id.partition());
                if (partition.isPresent() && element.records.isPresent()) {
                    transaction.add(partition.get(), ProducerIdAndEpoch.of(request.transaction.get()));
                } else if (partition.isPresent()) {
                    transaction.add(partition.get(), batches);
                }
            }

            @Override
            public int bytes() {
                return element.size;
            }

            @Override
            public List<Part> split() {
                if (notCreated.containsKey(element.topic)) {
                    throw notCreated.get(element.topic);
                }
                TopicName.check(element.topic);
                String topicId = registry.topicId(element.topic).orElse(TopicNames.SCHEMAS_ID);
                TopicNames.checkNotInternal(element.topic, topicId, "write");
                if (element.records.isEmpty()) {
                    return List.of(this);
                }
                return jsonBatches.build(access, element, request.transaction).entrySet().stream()
                        .map(built -> new Part(element, built.getKey(), built.getValue()))
                        .toList();
            }

            @Override
            public Partition partition() {
                return registry.partition(access, AclOperation.WRITE, id, element.topicId);
            }

            @Override
            public ByteBuffer batches() {
                return batches;
            }

            @Override
            public void written(BatchWriter.Written batch) {
                AppendResult appended = batch.appended();
                batches = null;
                index = written.size();
                written.add(new Produce.Written(
                        id, appended.baseOffset(), batch.count(), appended.logAppendTimeMs(), Optional.empty()));
            }

            /** The same error after the append leaves open whether the next leader has the records. */
            @Override
            public void refused(BrokerException failure) {
                written.add(
                        failure.code() == ErrorCode.NOT_LEADER_OR_FOLLOWER && element.records.isPresent()
                                ? Produce.Written.unwritten(id, RpcError.of(failure))
                                : failed(id, failure));
            }

            @Override
            public void unsafe(BrokerException failure) {
                written.set(index, failed(id, failure));
            }
        }
    }

    private static Produce.Written failed(TopicPartition id, BrokerException e) {
        return new Produce.Written(id, -1, 0, -1, Optional.of(RpcError.of(e)));
    }
}
