package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.TopicPartition;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.rpc.RpcError;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/** {@code describeTransactions}: the latest transactions of transactional ids, with their partitions. */
public final class DescribeTransactions {
    private DescribeTransactions() {}

    public static final class Request implements ApiRequest<Result> {
        public final List<String> transactionalIds;

        public Request(List<String> transactionalIds) {
            this.transactionalIds = Lists.distinct("params.transactionalIds", transactionalIds);
        }

        static Request read(JsonObject in) {
            return new Request(in.strings("transactionalIds"));
        }

        @Override
        public ApiMethod method() {
            return ApiMethod.DESCRIBE_TRANSACTIONS;
        }

        @Override
        public Result readResult(JsonObject result) {
            return Result.read(result);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.writeStrings(out, "transactionalIds", transactionalIds);
        }
    }

    /** The latest transaction of a transactional id. */
    public static final class Transaction implements ApiMessage {
        public final TransactionalProducer producer;
        /** One of the states of docs/reference/json-rpc.md, such as {@code ongoing}; empty if the element failed. */
        public final String state;

        public final int transactionTimeoutMs;
        /** When the transaction was opened, in ms since the epoch; -1 if none is open. */
        public final long startMs;
        /** The partitions to which the open transaction has written, those of committed offsets included. */
        public final List<TopicPartition> partitions;

        /** Why the end of the transaction cannot be written to one of the partitions; empty if nothing has failed. */
        public final Optional<String> markerFailure;

        public final Optional<RpcError> error;

        public Transaction(
                TransactionalProducer producer,
                String state,
                int transactionTimeoutMs,
                long startMs,
                List<TopicPartition> partitions,
                Optional<String> markerFailure,
                Optional<RpcError> error) {
            this.producer = producer;
            this.state = state;
            this.transactionTimeoutMs = transactionTimeoutMs;
            this.startMs = startMs;
            this.partitions = List.copyOf(partitions);
            this.markerFailure = markerFailure;
            this.error = error;
        }

        public static Transaction failed(String transactionalId, RpcError error) {
            TransactionalProducer unknown = new TransactionalProducer(transactionalId, -1, -1);
            return new Transaction(unknown, "", -1, -1, List.of(), Optional.empty(), Optional.of(error));
        }

        static Transaction read(JsonObject in) {
            return new Transaction(
                    new TransactionalProducer(
                            in.string("transactionalId"),
                            in.int64("producerId", -1, Long.MAX_VALUE, -1),
                            in.int32("producerEpoch", -1, Short.MAX_VALUE, -1)),
                    in.string("state"),
                    in.int32("transactionTimeoutMs"),
                    in.int64("startMs"),
                    in.list("partitions", Lists::readPartition),
                    Optional.ofNullable(in.string("markerFailure", null)),
                    RpcError.readFrom(in));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            producer.writeFields(out);
            out.writeStringField("state", state);
            out.writeNumberField("transactionTimeoutMs", transactionTimeoutMs);
            out.writeNumberField("startMs", startMs);
            Lists.writePartitions(out, "partitions", partitions);
            if (markerFailure.isPresent()) {
                out.writeStringField("markerFailure", markerFailure.get());
            }
            RpcError.writeInto(out, error);
        }
    }

    /** The transactional ids are in the order of the request. */
    public static final class Result implements ApiMessage {
        public final List<Transaction> transactions;

        public Result(List<Transaction> transactions) {
            this.transactions = List.copyOf(transactions);
        }

        static Result read(JsonObject in) {
            return new Result(in.list("transactions", Transaction::read));
        }

        @Override
        public Optional<ErrorCode> firstError() {
            return Lists.firstError(transactions, element -> element.error);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.write(out, "transactions", transactions);
        }
    }
}
