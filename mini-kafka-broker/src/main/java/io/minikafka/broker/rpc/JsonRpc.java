package io.minikafka.broker.rpc;

import io.minikafka.broker.connection.Cost;
import io.minikafka.broker.connection.ListenerScope;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.Dispatcher;
import io.minikafka.broker.request.Forwarding;
import io.minikafka.broker.request.MethodPolicy;
import io.minikafka.broker.request.Offload;
import io.minikafka.broker.request.RedactedJson;
import io.minikafka.broker.request.RequestLog;
import io.minikafka.broker.request.Responder;
import io.minikafka.broker.request.WhenServed;
import io.minikafka.common.api.ApiMessage;
import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.ApiRequest;
import io.minikafka.common.api.ApiVersions;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.LeaderAddresses;
import io.minikafka.common.rpc.MalformedRequestException;
import io.minikafka.common.rpc.RpcError;
import io.minikafka.common.rpc.RpcId;
import io.minikafka.common.rpc.RpcReply;
import io.minikafka.common.rpc.RpcRequest;
import io.netty.buffer.ByteBuf;
import java.util.List;
import java.util.Optional;

/** JSON-RPC 2.0 between its envelopes and the dispatcher, whatever carries the envelopes. Immutable. */
public record JsonRpc(Dispatcher dispatcher) {
    /** One request as it came. */
    public interface Incoming {
        /** Reads the envelope, on any thread; what is wrong with it is an exception that names it. */
        RpcRequest envelope();

        /** Checks the form of a request that was read; throws if this way of transport cannot carry it. */
        default void check(ApiRequest<?> request) {}

        /** Who is asked, and how. */
        default Forwarding.Origin origin() {
            return Forwarding.Origin.CONNECTION;
        }

        /** Gives away the bytes after the envelope. */
        ByteBuf takeAttachment();
    }

    /** The way back of one request. Each is ended by one call, on the client's event loop. */
    public interface Outgoing {
        /** Sends an answer. Takes over the regions. */
        void reply(Json.Writer envelope, List<LogRegion> regions);

        /** What is sent for a result. {@code error} is the first one among its elements. */
        default Json.Writer ofResult(RpcId id, Json.Writer result, Optional<ErrorCode> error) {
            return RpcReply.result(id, result);
        }

        /** What is sent for a request that has failed as a whole. */
        default Json.Writer ofError(RpcId id, RpcError error) {
            return RpcReply.error(id, error);
        }

        /** Sends the answer to a request that is not JSON-RPC. */
        default void replyToMalformed(Json.Writer envelope, ErrorCode code) {
            reply(envelope, List.of());
        }

        /** The request asks for {@link KeepAlives}, which only a connection of its own can carry. Does not end the request. */
        default void keepAlive() {}

        /** There is no answer: the request was a notification, or its client has gone. */
        void none();
    }

    /** Serves one request, and answers whatever is wrong with it. On the client's event loop. */
    public void serve(Client client, Incoming incoming, Outgoing outgoing) {
        read(client, incoming, outgoing).run();
    }

    /** Whether an envelope of so many bytes is for {@link #serveLarge}. */
    public static boolean isLarge(int bytes) {
        return bytes > Cost.MAX_INLINE_JSON_BYTES;
    }

    /**
     * The same, but the request is read on another thread.
     *
     * @param bytes the size of the envelope
     * @param served runs behind it, on the event loop
     */
    public void serveLarge(Client client, int bytes, Incoming incoming, Outgoing outgoing, Runnable served) {
        dispatcher.offload().read(client, bytes, Offload.MAX_ELEMENTS, () -> {
            Runnable request = read(client, incoming, outgoing);
            return () -> {
                try {
                    request.run();
                } finally {
                    served.run();
                }
            };
        });
    }

    /** Reads a request. Returns what is to be done with it on the client's event loop. */
    private Runnable read(Client client, Incoming incoming, Outgoing outgoing) {
        RpcId id = null;
        String name = "?";
        try {
            RpcRequest request = incoming.envelope();
            id = request.id().orElse(null);
            name = request.method();
            RpcResponder responder = new RpcResponder(dispatcher, client, name, id, outgoing);
            ApiMethod method = ApiMethod.of(request.method())
                    .orElseThrow(() -> new BrokerException(
                            ErrorCode.METHOD_NOT_FOUND,
                            "no method \"" + shortened(request.method()) + "\"; there are: "
                                    + String.join(", ", ApiMethod.wireNames())));
            if (client.scope() != ListenerScope.ALL) {
                ControllerMethods.require(client.scope(), method);
            }
            MethodPolicy policy = MethodPolicy.of(method);
            boolean isWanted = id == null
                    ? policy.effect() != MethodPolicy.Effect.READ_ONLY
                    : client.isOpen() || policy.whenServed() == WhenServed.AFTER_DISCONNECT;
            if (!isWanted) {
                return outgoing::none;
            }
            ApiRequest<?> params = method.readRequest(request.params());
            if (RequestLog.isOn()) {
                RequestLog.request(client.channel(), responder.title() + RedactedJson.of(params));
            }
            incoming.check(params);
            if (dispatcher.forwarding() != null) {
                Optional<Forwarding.Forwarded> elsewhere =
                        dispatcher.forwarding().route(method, request.params(), incoming.origin());
                if (elsewhere.isPresent()) {
                    return () ->
                            dispatcher.forward(client, method, elsewhere.get(), incoming.takeAttachment(), responder);
                }
            }
            return () -> {
                if (params instanceof ApiVersions.Request introduction && introduction.keepAlive) {
                    outgoing.keepAlive();
                }
                dispatcher.dispatch(client, method, params, incoming.takeAttachment(), responder);
            };
        } catch (MalformedRequestException e) {
            dispatcher.requests().unreadable().refused(e.code());
            new RpcResponder(dispatcher, client, name, e.id(), outgoing).log(e.code());
            return () -> outgoing.replyToMalformed(outgoing.ofError(e.id(), RpcError.of(e)), e.code());
        } catch (BrokerException e) {
            dispatcher.requests().unreadable().refused(e.code());
            return new RpcResponder(dispatcher, client, name, id, outgoing).failing(e);
        } catch (Throwable t) { // errors too: memory that ran out for one request is there for the next
            return new RpcResponder(dispatcher, client, name, id, outgoing).failing(BrokerException.of(t));
        }
    }

    private static String shortened(String text) {
        return text.length() <= 80 ? text : text.substring(0, 80) + "…";
    }

    /** @param id null for a notification, which is not answered */
    private record RpcResponder(Dispatcher dispatcher, Client client, String method, RpcId id, Outgoing outgoing)
            implements Responder<ApiMessage> {
        @Override
        public Optional<ErrorCode> result(ApiMessage result, List<LogRegion> regions) {
            Optional<ErrorCode> error = result.firstError();
            if (id == null) {
                regions.forEach(LogRegion::close);
                outgoing.none();
            } else {
                if (RequestLog.isOn()) {
                    RequestLog.response(client.channel(), title() + RedactedJson.of(result));
                }
                Json.Writer reply = outgoing.ofResult(id, ThrottledResult.of(result, client.throttleMs()), error);
                outgoing.reply(error.isPresent() ? forClient(reply) : reply, regions);
            }
            return error;
        }

        /** In a cluster, an error may name a leader. */
        private Json.Writer forClient(Json.Writer reply) {
            Forwarding cluster = dispatcher.forwarding();
            return cluster == null
                    ? reply
                    : LeaderAddresses.in(reply, leader -> cluster.addresses().leader(leader, client));
        }

        @Override
        public void error(BrokerException failure) {
            if (id == null) {
                outgoing.none();
            } else {
                log(failure.code());
                outgoing.reply(forClient(outgoing.ofError(id, RpcError.of(failure))), List.of());
            }
        }

        /** Without the message, which may quote a record or a secret. */
        void log(ErrorCode error) {
            if (RequestLog.isOn()) {
                RequestLog.response(client.channel(), title() + error.name());
            }
        }

        String title() {
            return "json-rpc " + shortened(method) + (id == null ? "" : " #" + shortened(Json.text(id))) + " ";
        }

        Runnable failing(BrokerException failure) {
            return () -> error(failure);
        }

        @Override
        public void none() {
            outgoing.none();
        }
    }
}
