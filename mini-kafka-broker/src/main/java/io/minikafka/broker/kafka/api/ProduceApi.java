package io.minikafka.broker.kafka.api;

import io.minikafka.broker.kafka.BatchingPause;
import io.minikafka.broker.kafka.KafkaApi;
import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.kafka.NamedLeaders;
import io.minikafka.broker.log.producer.AppendResult;
import io.minikafka.broker.metadata.TopicNames;
import io.minikafka.broker.records.BatchWriter;
import io.minikafka.broker.records.PartitionWrites;
import io.minikafka.broker.records.TransactionalWrites;
import io.minikafka.broker.records.WorkBudget;
import io.minikafka.broker.records.WriteOrder;
import io.minikafka.broker.request.SlowWriteException;
import io.minikafka.broker.security.Access;
import io.minikafka.broker.stats.RequestStats;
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
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Produce: writes the batches of a request from where they lie in its frame. */
public record ProduceApi(TopicRegistry topics, BatchWriter writer, TransactionEntry coordinator, int batchingPauseMs) {
    private static final Logger LOG = LoggerFactory.getLogger(ProduceApi.class);

    /** From this version on topics have ids instead of names. */
    private static final int TOPIC_IDS = 13;

    /** From this version on a batch brings its partition into the transaction. */
    private static final int TRANSACTION_V2 = 12;

    private static final int ACKS_ALL = -1;

    private static final CompletableFuture<Void> DONE = CompletableFuture.completedFuture(null);

    public void addTo(KafkaHandlers handlers) {
        RequestStats stats = handlers.dispatcher().requests();
        handlers.with(
                KafkaApi.PRODUCE,
                ProduceRequest::new,
                (request, call) -> produce(request, call, stats),
                ProduceApi::failed,
                ProduceResponse::write);
    }

    private void produce(ProduceRequest request, KafkaCall<ProduceResponse> call, RequestStats stats) {
        if (request.acks != 0 && request.acks != 1 && request.acks != ACKS_ALL) {
            throw BrokerException.ofElement(
                    ErrorCode.INVALID_REQUIRED_ACKS, "acks is " + request.acks + "; allowed: 0, 1 or -1 for all");
        }
        call.turn().setSmallBatches(BatchingPause.smallBatches(request));
        writer.order().add(call.exchange(), new Writing(request, call, stats));
    }

    private static ProduceResponse failed(
            ProduceRequest request, KafkaCall<ProduceResponse> call, BrokerException failure) {
        return response(request, (topic, data) -> failed(data.index, call, failure));
    }

    /** Makes the answer for one partition. */
    private interface PartitionAnswer<X extends Exception> {
        PartitionProduceResponse of(TopicProduceData topic, PartitionProduceData data) throws X;
    }

    /** An answer with an element for each partition of the request. */
    private static <X extends Exception> ProduceResponse response(ProduceRequest request, PartitionAnswer<X> partition)
            throws X {
        ProduceResponse response = new ProduceResponse();
        response.responses = new ArrayList<>(request.topicData.size());
        for (TopicProduceData topic : request.topicData) {
            TopicProduceResponse answer = new TopicProduceResponse();
            answer.name = topic.name;
            answer.topicId = topic.topicId;
            answer.partitionResponses = new ArrayList<>(topic.partitionData.size());
            for (PartitionProduceData data : topic.partitionData) {
                answer.partitionResponses.add(partition.of(topic, data));
            }
            response.responses.add(answer);
        }
        return response;
    }

    private static PartitionProduceResponse failed(int index, KafkaCall<?> call, BrokerException failure) {
        PartitionProduceResponse answer = new PartitionProduceResponse();
        answer.index = index;
        fail(answer, call, failure);
        return answer;
    }

    private static void fail(PartitionProduceResponse answer, KafkaCall<?> call, BrokerException failure) {
        answer.errorCode = call.code(failure.code());
        answer.errorMessage = failure.getMessage();
        answer.baseOffset = -1;
    }

    private static BatchIndexAndErrorMessage recordError(RecordErrorsException.RecordError error) {
        BatchIndexAndErrorMessage listed = new BatchIndexAndErrorMessage();
        listed.batchIndex = error.index;
        listed.batchIndexErrorMessage = error.message;
        return listed;
    }

    private static ProduceResponse.NodeEndpoint endpoint(CurrentLeader named) {
        ProduceResponse.NodeEndpoint endpoint = new ProduceResponse.NodeEndpoint();
        endpoint.nodeId = named.id;
        endpoint.host = named.host;
        endpoint.port = named.port;
        return endpoint;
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

    private static int partitionsOf(ProduceRequest request) {
        int partitions = 0;
        for (TopicProduceData topic : request.topicData) {
            partitions += topic.partitionData.size();
        }
        return partitions;
    }

    /** The writes of one request. */
    private final class Writing implements WriteOrder.Writes {
        private final ProduceRequest request;
        private final KafkaCall<ProduceResponse> call;
        private final RequestStats stats;
        private final Access access;
        private final TransactionalWrites transaction;
        private final PartitionWrites writes;
        private final List<PartitionProduceResponse> written = new ArrayList<>(); // or failed
        private NamedLeaders leaders = NamedLeaders.NONE;
        private int recordErrors; // in the response

        Writing(ProduceRequest request, KafkaCall<ProduceResponse> call, RequestStats stats) {
            this.request = request;
            this.call = call;
            this.stats = stats;
            this.access = call.client().access();
            this.transaction = request.transactionalId == null
                    ? TransactionalWrites.NONE
                    : new TransactionalWrites(
                            access,
                            coordinator,
                            request.transactionalId,
                            call.version() < TRANSACTION_V2 ? TransactionVersion.V1 : TransactionVersion.V2);
            this.writes = new PartitionWrites(
                    writer, call.client(), transaction, request.acks, ProduceApi::checkFormat, partitionsOf(request));
        }

        @Override
        public boolean outliveClient() {
            return request.acks == 0;
        }

        @Override
        public CompletableFuture<?> prepare() {
            if (request.transactionalId == null) {
                return DONE;
            }
            for (TopicProduceData topic : request.topicData) {
                for (PartitionProduceData data : topic.partitionData) {
                    if (data.records != null) {
                        find(topic, data.index)
                                .ifPresent(partition -> transaction.add(partition, data.records.nioBuffer()));
                    }
                }
            }
            return transaction.join();
        }

        private Optional<Partition> find(TopicProduceData topic, int index) {
            return call.version() < TOPIC_IDS
                    ? topics.find(access, AclOperation.WRITE, topic.name, index)
                    : topics.topicName(topic.topicId)
                            .flatMap(name -> topics.find(access, AclOperation.WRITE, name, index));
        }

        @Override
        public Runnable write(WorkBudget work) throws SlowWriteException {
            Iterator<PartitionProduceResponse> before = List.copyOf(written).iterator();
            ProduceResponse response = response(request, (topic, data) -> {
                if (before.hasNext()) {
                    return before.next();
                }
                work.requireTime(data.records == null ? 0 : data.records.readableBytes());
                PartitionProduceResponse answer = write(topic, data, work);
                written.add(answer);
                return answer;
            });
            writes.end();
            response.nodeEndpoints = leaders.endpoints(ProduceApi::endpoint);
            return () -> reply(response);
        }

        private void reply(ProduceResponse response) {
            if (batchingPauseMs > 0 && request.acks != 0 && BatchingPause.isDue(call.turn())) {
                response.throttleTimeMs = batchingPauseMs;
                stats.pausedForBatching();
            }
            if (!writes.arePending() || request.acks == 0) {
                call.reply(response);
            } else {
                call.exchange().releaseAttachment();
                writes.whenSafe(Math.max(0, request.timeoutMs), this::failed, () -> call.reply(response));
            }
        }

        private PartitionProduceResponse write(TopicProduceData topic, PartitionProduceData data, WorkBudget work)
                throws SlowWriteException {
            Partition partition = null;
            try {
                partition = writes.handedOff(written.size())
                        .orElseGet(() -> call.version() >= TOPIC_IDS
                                ? topics.partition(access, AclOperation.WRITE, topic.topicId, data.index)
                                : topics.partition(access, AclOperation.WRITE, topic.name, data.index));
                TopicNames.checkNotInternal(partition.id().topic(), partition.topicId(), "write");
                ByteBuffer batches = data.records == null ? ByteBuffer.allocate(0) : data.records.nioBuffer();
                AppendResult appended =
                        writes.append(written.size(), partition, batches, work).appended();
                PartitionProduceResponse answer = new PartitionProduceResponse();
                answer.index = data.index;
                answer.baseOffset = appended.baseOffset();
                answer.logAppendTimeMs = appended.logAppendTimeMs();
                answer.logStartOffset = partition.logStartOffset();
                return answer;
            } catch (BrokerException e) {
                PartitionProduceResponse answer = ProduceApi.failed(data.index, call, e);
                call.leaderIn(e).ifPresent(leader -> name(leader, answer));
                if (partition != null) {
                    answer.logStartOffset = partition.logStartOffset();
                }
                if (e instanceof RecordErrorsException refused) {
                    answer.recordErrors = recordErrors(refused);
                }
                return answer;
            } catch (RuntimeException e) {
                LOG.error("A write to partition {} of {}{} failed", data.index, topic.name, topic.topicId, e);
                return ProduceApi.failed(
                        data.index, call, new BrokerException(ErrorCode.INTERNAL_ERROR, "internal error: " + e, e));
            }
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

        /** The write did not get to the disk. */
        void failed(int index, BrokerException failure) {
            fail(written.get(index), call, failure);
        }
    }
}
