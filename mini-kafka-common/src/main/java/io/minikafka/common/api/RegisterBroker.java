package io.minikafka.common.api;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.rpc.JsonObject;
import java.io.IOException;
import java.util.List;

/** {@code registerBroker}: a broker has started, and joins its cluster if it does not belong to it yet. */
public final class RegisterBroker {
    private RegisterBroker() {}

    public static final class Request implements ApiRequest<Result> {
        public final String clusterId;
        public final int brokerId;
        public final String folderId;
        /** Where the other brokers reach it. */
        public final String host;

        public final int port;
        /** Where it is; empty if it does not say. */
        public final String rack;
        /** The newest format of the metadata that it understands. */
        public final int format;

        /** Whether the ends of its logs may be missing, because the machine has stopped or the disk is new. */
        public final boolean tailLost;

        /** Where clients reach it; none if that is {@link #host} and {@link #port}. */
        public final List<Endpoint> endpoints;

        public final NodeRole role;

        /** The epoch of the last start with this data directory; 0 if it is not known. */
        public final long previousEpoch;

        public Request(
                String clusterId,
                int brokerId,
                String folderId,
                String host,
                int port,
                String rack,
                int format,
                boolean tailLost) {
            this(clusterId, brokerId, folderId, host, port, rack, format, tailLost, List.of(), NodeRole.COMBINED, 0);
        }

        public Request(
                String clusterId,
                int brokerId,
                String folderId,
                String host,
                int port,
                String rack,
                int format,
                boolean tailLost,
                List<Endpoint> endpoints,
                NodeRole role,
                long previousEpoch) {
            this.clusterId = clusterId;
            this.brokerId = brokerId;
            this.folderId = folderId;
            this.host = host;
            this.port = port;
            this.rack = rack;
            this.format = format;
            this.tailLost = tailLost;
            this.endpoints = List.copyOf(endpoints);
            this.role = role;
            this.previousEpoch = previousEpoch;
        }

        static Request read(JsonObject in) {
            return new Request(
                    in.string("clusterId"),
                    in.int32("brokerId", 0, Integer.MAX_VALUE),
                    in.string("folderId"),
                    in.string("host"),
                    in.int32("port", 1, 65_535),
                    in.string("rack", ""),
                    in.int32("format", 1, Integer.MAX_VALUE, 1),
                    in.bool("tailLost", true),
                    Endpoint.readAll(in),
                    NodeRole.read(in),
                    in.int64("previousEpoch", 0, Long.MAX_VALUE, 0));
        }

        @Override
        public ApiMethod method() {
            return ApiMethod.REGISTER_BROKER;
        }

        @Override
        public Result readResult(JsonObject result) {
            return new Result(result.int64("brokerEpoch"));
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeStringField("clusterId", clusterId);
            out.writeNumberField("brokerId", brokerId);
            out.writeStringField("folderId", folderId);
            out.writeStringField("host", host);
            out.writeNumberField("port", port);
            out.writeStringField("rack", rack);
            out.writeNumberField("format", format);
            out.writeBooleanField("tailLost", tailLost);
            Endpoint.writeAll(out, endpoints);
            role.writeField(out);
            out.writeNumberField("previousEpoch", previousEpoch);
        }
    }

    public static final class Result implements ApiMessage {
        /** The version of the metadata that has the registration. */
        public final long brokerEpoch;

        public Result(long brokerEpoch) {
            this.brokerEpoch = brokerEpoch;
        }

        @Override
        public void writeFields(JsonGenerator out) throws IOException {
            out.writeNumberField("brokerEpoch", brokerEpoch);
        }
    }
}
