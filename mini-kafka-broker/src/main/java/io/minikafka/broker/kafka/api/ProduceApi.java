package io.minikafka.broker.kafka.api;

import io.minikafka.broker.kafka.BatchingPause;
import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.kafka.NamedLeaders;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.records.BatchWriter;
import io.minikafka.broker.records.PartitionWrites;
import io.minikafka.broker.records.TransactionalWrites;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.topic.Partition;
import io.minikafka.broker.topic.TopicRegistry;
import io.minikafka.broker.transaction.TransactionEntry;
import io.minikafka.broker.transaction.TransactionVersion;
import io.minikafka.common.acl.AclOperation;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.CurrentLeader;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.record.RecordBatch;
import io.minikafka.common.record.RecordErrorsException;
import io.minikafka.wire.message.ProduceRequest;
import io.minikafka.wire.message.ProduceRequest.PartitionProduceData;
import io.minikafka.wire.message.ProduceRequest.TopicProduceData;
import io.minikafka.wire.message.ProduceResponse;
import io.minikafka.wire.message.ProduceResponse.BatchIndexAndErrorMessage;
import io.minikafka.wire.message.ProduceResponse.PartitionProduceResponse;
import io.minikafka.wire.message.ProduceResponse.TopicProduceResponse;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.BiFunction;

/** Produce: writes the batches of a request from where they lie in its frame. */
public record ProduceApi(TopicRegistry topics, BatchWriter writer, TransactionEntry coordinator, int batchingPauseMs) {
    /** From this version on topics have ids instead of names. */
    private static final int TOPIC_IDS = 13;

    /** From this version on a batch brings its partition into the transaction. */
    private static final int TRANSACTION_V2 = 12;

    private static final int ACKS_ALL = -1;

    public void addTo(KafkaHandlers handlers) {
        handlers.add(ProduceRequest.API, this::produce, ProduceApi::failed);
    }

    private void produce(ProduceRequest request, KafkaCall<ProduceResponse> call) {
        if (request.acks != 0 && request.acks != 1 && request.acks != ACKS_ALL) {
            throw BrokerException.ofElement(
                    ErrorCode.INVALID_REQUIRED_ACKS, "acks is " + request.acks + "; allowed: 0, 1 or -1 for all");
        }
        call.turn().setSmallBatches(BatchingPause.smallBatches(request));
        TransactionVersion version = call.version() < TRANSACTION_V2 ? TransactionVersion.V1 : TransactionVersion.V2;
        TransactionalWrites transaction = request.transactionalId == null
                ? TransactionalWrites.NONE
                : new TransactionalWrites(call.client().access(), coordinator, request.transactionalId, version);
        int timeoutMs = Math.max(0, request.timeoutMs);
        new PartitionWrites(writer, call.exchange(), transaction, request.acks, timeoutMs, new Writing(request, call))
                .start();
    }

    private static ProduceResponse failed(
            ProduceRequest request, KafkaCall<ProduceResponse> call, BrokerException failure) {
        return response(request, (topic, data) -> fail(new PartitionProduceResponse(), call, failure));
    }

    /** An answer with an element for each partition of the request. */
    private static ProduceResponse response(
            ProduceRequest request,
            BiFunction<TopicProduceData, PartitionProduceData, PartitionProduceResponse> partition) {
        ProduceResponse response = new ProduceResponse();
        response.responses = new ArrayList<>(request.topicData.size());
        for (TopicProduceData topic : request.topicData) {
            TopicProduceResponse answer = new TopicProduceResponse();
            answer.name = topic.name;
            answer.topicId = topic.topicId;
            answer.partitionResponses = new ArrayList<>(topic.partitionData.size());
            for (PartitionProduceData data : topic.partitionData) {
                PartitionProduceResponse element = partition.apply(topic, data);
                element.index = data.index;
                answer.partitionResponses.add(element);
            }
            response.responses.add(answer);
        }
        return response;
    }

    private static PartitionProduceResponse fail(
            PartitionProduceResponse answer, KafkaCall<?> call, BrokerException failure) {
        answer.errorCode = call.code(failure.code());
        answer.errorMessage = failure.getMessage();
        answer.baseOffset = -1;
        return answer;
    }

    private static BatchIndexAndErrorMessage recordError(RecordErrorsException.RecordError error) {
        BatchIndexAndErrorMessage listed = new BatchIndexAndErrorMessage();
        listed.batchIndex = error.index;
        listed.batchIndexErrorMessage = error.message;
        return listed;
    }

    /** Refuses the two older formats as what they are: their bytes would look like a damaged batch. */
    private static void checkFormat(Partition partition, ByteBuffer records) {
        if (!records.hasRemaining()) {
            throw BrokerException.ofElement(
                    ErrorCode.INVALID_RECORD, "no records for " + partition.id() + "; allowed: one at least");
        }
        if (records.remaining() > RecordBatch.MAGIC_AT) {
            byte magic = records.get(records.position() + RecordBatch.MAGIC_AT);
            if (magic == 0 || magic == 1) {
                throw BrokerException.ofElement(
                        ErrorCode.INVALID_RECORD,
                        "records for " + partition.id() + " in the format with magic " + magic + "; allowed: "
                                + RecordBatch.MAGIC);
            }
        }
    }

    /** The writes of one request. */
    private final class Writing implements PartitionWrites.Request {
        private final ProduceRequest request;
        private final KafkaCall<ProduceResponse> call;
        private final Access access;
        private ProduceResponse response; // its elements get their outcomes in place
        private NamedLeaders leaders = NamedLeaders.NONE;
        private int recordErrors; // in the response

        Writing(ProduceRequest request, KafkaCall<ProduceResponse> call) {
            this.request = request;
            this.call = call;
            this.access = call.client().access();
        }

        @Override
        public List<Part> elements() {
            List<Part> parts = new ArrayList<>(request.topicData.size());
            response = response(request, (topic, data) -> {
                parts.add(new Part(topic, data));
                return parts.getLast().answer;
            });
            return parts;
        }

        @Override
        public void appended() {
            response.nodeEndpoints = leaders.endpoints(ProduceResponse.NodeEndpoint::new, (named, endpoint) -> {
                endpoint.nodeId = named.id;
                endpoint.host = named.host;
                endpoint.port = named.port;
            });
            if (batchingPauseMs > 0 && request.acks != 0 && BatchingPause.isDue(call.turn())) {
                response.throttleTimeMs = batchingPauseMs;
                call.dispatcher().requests().pausedForBatching();
            }
        }

        @Override
        public void reply() {
            call.reply(response);
        }

        /** The limit is for the whole response, but each batch lists one record at least. */
        private List<BatchIndexAndErrorMessage> recordErrors(RecordErrorsException refused) {
            List<BatchIndexAndErrorMessage> listed = refused.errors().stream()
                    .limit(Math.max(1, RecordErrorsException.MAX_ERRORS - recordErrors))
                    .map(ProduceApi::recordError)
                    .toList();
            recordErrors += listed.size();
            return listed;
        }

        private void name(CurrentLeader named, PartitionProduceResponse answer) {
            leaders = leaders.with(named);
            answer.currentLeader = new ProduceResponse.LeaderIdAndEpoch();
            answer.currentLeader.leaderId = named.id;
            answer.currentLeader.leaderEpoch = named.leaderEpoch;
        }

        /** One partition of the request, and its element of the response. */
        private final class Part implements PartitionWrites.Element {
            private final TopicProduceData topic;
            private final PartitionProduceData data;
            private final PartitionProduceResponse answer = new PartitionProduceResponse();
            private Partition partition; // null unless it was found

            Part(TopicProduceData topic, PartitionProduceData data) {
                this.topic = topic;
                this.data = data;
            }

            @Override
            public void addTo(TransactionalWrites transaction) {
                if (data.records != null) {
                    (call.version() < TOPIC_IDS ? Optional.of(topic.name) : topics.topicName(topic.topicId))
                            .flatMap(name -> topics.find(access, AclOperation.WRITE, name, data.index))
                            .ifPresent(found -> transaction.add(found, data.records.nioBuffer()));
                }
            }

            @Override
            public int bytes() {
                return data.records == null ? 0 : data.records.readableBytes();
            }

            @Override
            public Partition partition() {
                partition = null; // the topic may have gone since the last call
                partition = call.version() >= TOPIC_IDS
                        ? topics.partition(access, AclOperation.WRITE, topic.topicId, data.index)
                        : topics.partition(access, AclOperation.WRITE, topic.name, data.index);
                TopicNames.checkNotInternal(partition.id().topic(), partition.topicId(), "write");
                return partition;
            }

            @Override
            public ByteBuffer batches() {
                ByteBuffer batches = data.records == null ? ByteBuffer.allocate(0) : data.records.nioBuffer();
                checkFormat(partition, batches);
                return batches;
            }

            @Override
            public void written(BatchWriter.Written batches) {
                answer.baseOffset = batches.appended().baseOffset();
                answer.logAppendTimeMs = batches.appended().logAppendTimeMs();
                answer.logStartOffset = partition.logStartOffset();
            }

            @Override
            public void refused(BrokerException failure) {
                fail(answer, call, failure);
                call.leaderIn(failure).ifPresent(leader -> name(leader, answer));
                if (partition != null) {
                    answer.logStartOffset = partition.logStartOffset();
                }
                if (failure instanceof RecordErrorsException errors) {
                    answer.recordErrors = recordErrors(errors);
                }
            }

            @Override
            public void unsafe(BrokerException failure) {
                fail(answer, call, failure);
            }
        }
    }
}
