package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;

/**
 * {@code loadQueue} and {@code writeQueue}: the leader of a partition reads and changes what the coordinator has stored for a
 * share group. {@code reserveWorker} and {@code writeDeadLetter}: it asks the leaders of other partitions. Between brokers only. The
 * broker reads and writes the fields, since it stores some of them in the same form.
 */
public final class QueueState {
    private QueueState() {}

    static Request read(ApiMethod method, JsonObject params) {
        return new Request(method, new Fields(params));
    }

    /** The params of any of these methods. */
    public static final class Request implements ApiRequest<Fields> {
        private final ApiMethod method;
        public final Fields fields;

        public Request(ApiMethod method, Fields fields) {
            this.method = method;
            this.fields = fields;
        }

        @Override
        public ApiMethod method() {
            return method;
        }

        @Override
        public Fields readResult(JsonObject result) {
            return new Fields(result);
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            fields.writeFields(out);
        }
    }

    /** Params or a result: either to be sent, or as they have arrived. */
    public static final class Fields implements ApiMessage {
        private final ApiMessage writer;
        /** Empty for fields that are to be sent. */
        public final JsonObject json;

        public Fields(ApiMessage toSend) {
            this.writer = toSend;
            this.json = JsonObject.EMPTY;
        }

        Fields(JsonObject arrived) {
            this.writer = arrived::writeFields;
            this.json = arrived;
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            writer.writeFields(out);
        }
    }
}
