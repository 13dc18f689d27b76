package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.List;

/** {@code listTransactions}: the transactional ids that this broker coordinates. */
public final class ListTransactions {
    private ListTransactions() {}

    public static final class Request implements ApiRequest<Result> {
        /** Only transactions that have been open for longer than this; -1 lists all transactional ids. */
        public final long openForMs;

        public Request(long openForMs) {
            this.openForMs = openForMs;
        }

        static Request read(JsonObject in) {
            return new Request(in.int64("openForMs", -1, Long.MAX_VALUE, -1));
        }

        @Override
        public ApiMethod method() {
            return ApiMethod.LIST_TRANSACTIONS;
        }

        @Override
        public Result readResult(JsonObject result) {
            return Result.read(result);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeNumberField("openForMs", openForMs);
        }
    }

    /** A transactional id, and the state of its latest transaction. */
    public static final class Transaction implements ApiMessage {
        public final String transactionalId;
        /** One of the states of docs/reference/json-rpc.md, such as {@code ongoing}. */
        public final String state;

        public final long producerId;
        /** When the transaction was opened, in ms since the epoch; -1 if none is open. */
        public final long startMs;

        public Transaction(String transactionalId, String state, long producerId, long startMs) {
            this.transactionalId = transactionalId;
            this.state = state;
            this.producerId = producerId;
            this.startMs = startMs;
        }

        static Transaction read(JsonObject in) {
            return new Transaction(
                    in.string("transactionalId"), in.string("state"), in.int64("producerId"), in.int64("startMs"));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeStringField("transactionalId", transactionalId);
            out.writeStringField("state", state);
            out.writeNumberField("producerId", producerId);
            out.writeNumberField("startMs", startMs);
        }
    }

    public static final class Result implements ApiMessage {
        public final List<Transaction> transactions;

        public Result(List<Transaction> transactions) {
            this.transactions = List.copyOf(transactions);
        }

        static Result read(JsonObject in) {
            return new Result(in.list("transactions", Transaction::read));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            Lists.write(out, "transactions", transactions);
        }
    }
}
