package io.minikafka.broker.rpc;

import io.minikafka.broker.connection.Cost;
import io.minikafka.broker.log.LogRegion;
import io.minikafka.broker.request.AnswerWriter;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.FrameService;
import io.minikafka.broker.request.RequestFlow;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.rpc.Frame;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.RpcError;
import io.minikafka.common.rpc.RpcId;
import io.minikafka.common.rpc.RpcReply;
import io.minikafka.common.rpc.RpcRequest;
import io.netty.buffer.ByteBuf;
import java.util.List;

/** JSON-RPC on one TCP connection. Answers leave in the order in which they are ready. On the event loop. */
final class RpcConnection implements FrameService<Frame>, JsonRpc.Outgoing {
    private final Client client;
    private final JsonRpc rpc;
    private final RequestFlow<Frame> flow;
    private KeepAlives keepAlives; // null unless the client has asked for them

    RpcConnection(Client client, JsonRpc rpc, RequestFlow<Frame> flow) {
        this.client = client;
        this.rpc = rpc;
        this.flow = flow;
    }

    @Override
    public int sizeInBytes(Frame frame) {
        return frame.sizeInBytes();
    }

    @Override
    public boolean needsMuchTime(Frame frame) {
        return frame.envelopeBytes() > Cost.MAX_LIGHT_REQUEST_BYTES;
    }

    @Override
    public void serve(Frame received) {
        if (JsonRpc.isLarge(received.envelopeBytes())) {
            rpc.serveLarge(client, received.envelopeBytes(), new IncomingFrame(received), this, received::close);
            return;
        }
        try (Frame frame = received) {
            rpc.serve(client, new IncomingFrame(frame), this);
        }
    }

    /** Only its envelope says whether a request is served for a client that has gone. */
    @Override
    public boolean outlivesSender(Frame frame) {
        return true;
    }

    private record IncomingFrame(Frame frame) implements JsonRpc.Incoming {
        @Override
        public RpcRequest envelope() {
            return RpcRequest.read(frame);
        }

        @Override
        public ByteBuf takeAttachment() {
            return frame.takeAttachment();
        }
    }

    @Override
    public void discard(Frame frame) {
        frame.close();
    }

    @Override
    public void refuse(BrokerException failure) {
        reply(RpcReply.error(RpcId.NULL, RpcError.of(failure)), List.of());
    }

    @Override
    public void reply(Json.Writer envelope, List<LogRegion> regions) {
        long attachmentBytes = AnswerWriter.sizeOf(regions);
        rpc.dispatcher()
                .offload()
                .largeResponses()
                .write(
                        client,
                        maxBytes -> Frame.writeAnswer(client.channel().alloc(), envelope, maxBytes, attachmentBytes),
                        frame -> flow.answer(channel -> {
                            long bytes = AnswerWriter.write(
                                    channel, regions, (allocator, size) -> AnswerWriter.Frame.before(frame.get()));
                            client.written(bytes);
                            if (keepAlives != null) {
                                keepAlives.answered();
                            }
                            return bytes;
                        }));
    }

    @Override
    public void keepAlive() {
        if (keepAlives == null && client.isOpen()) {
            keepAlives = new KeepAlives(client.channel(), flow::hasRequests);
            keepAlives.start();
        }
    }

    @Override
    public void none() {
        flow.finished();
    }
}
