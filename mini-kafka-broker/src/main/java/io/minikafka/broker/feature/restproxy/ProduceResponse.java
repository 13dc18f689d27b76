package io.minikafka.broker.feature.restproxy;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.broker.http.HttpRefusal;
import io.minikafka.common.api.Produce;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.RpcError;
import io.netty.handler.codec.http.HttpResponseStatus;
import io.netty.handler.codec.http.HttpStatusClass;
import java.io.IOException;
import java.util.List;
import java.util.Optional;

/**
 * The offset or the error of each record, in the order of the request. Confluent's proxy sends status 200 even if records have
 * failed. This response has the status of an error, because Fluent Bit reads only the status and would drop the records.
 */
final class ProduceResponse implements Json.ObjectWriter {
    private final List<Produce.Written> batches;
    private final int[] batchOfRecord;
    private final Optional<RpcError> decidingError;

    ProduceResponse(List<Produce.Written> batches, int[] batchOfRecord) {
        this.batches = batches;
        this.batchOfRecord = batchOfRecord;
        List<RpcError> errors =
                batches.stream().flatMap(batch -> batch.error.stream()).toList();
        // After an error of the client, a sender drops the request, also the records that another attempt would write.
        this.decidingError = errors.stream()
                .filter(error -> statusOf(error).codeClass() == HttpStatusClass.SERVER_ERROR)
                .findFirst()
                .or(() -> errors.stream().findFirst());
    }

    private static HttpResponseStatus statusOf(RpcError error) {
        return HttpRefusal.statusOf(ProxyErrors.codeOfResponse(error));
    }

    Step step() {
        return new Step.Respond(decidingError.map(ProduceResponse::statusOf).orElse(HttpResponseStatus.OK), this);
    }

    @Override
    public void writeFields(JsonGenerator out) throws IOException {
        if (decidingError.isPresent()) {
            out.writeNumberField("error_code", ProxyErrors.codeOfResponse(decidingError.get()));
            out.writeStringField("message", decidingError.get().message);
        }
        out.writeArrayFieldStart("offsets");
        int[] listed = new int[batches.size()];
        for (int batch : batchOfRecord) {
            writeRecord(out, batches.get(batch), listed[batch]++);
        }
        out.writeEndArray();
        out.writeNullField("key_schema_id");
        out.writeNullField("value_schema_id");
    }

    private static void writeRecord(JsonGenerator out, Produce.Written batch, int offsetDelta) throws IOException {
        out.writeStartObject();
        if (batch.error.isPresent()) {
            out.writeNullField("partition");
            out.writeNullField("offset");
            out.writeNumberField("error_code", ProxyErrors.codeOfRecord(batch.error.get()));
            out.writeStringField("error", batch.error.get().message);
        } else {
            out.writeNumberField("partition", batch.partition.partition());
            out.writeNumberField("offset", batch.baseOffset + offsetDelta);
            out.writeNullField("error_code");
            out.writeNullField("error");
        }
        out.writeEndObject();
    }
}
