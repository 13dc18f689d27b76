package io.minikafka.broker.rpc;

import io.minikafka.broker.connection.ConnectionMemory;
import io.minikafka.broker.connection.Peer;
import io.minikafka.broker.connection.ProtocolService;
import io.minikafka.broker.connection.ServedConnection;
import io.minikafka.broker.request.Client;
import io.minikafka.broker.request.ClientLogin;
import io.minikafka.broker.request.RequestFlow;
import io.minikafka.common.rpc.Frame;
import io.minikafka.common.rpc.FrameDecoder;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.rpc.RpcRequest;
import io.netty.channel.Channel;

/** Serves JSON-RPC in length-prefixed frames: {@code docs/reference/json-rpc.md}. */
public record RpcService(JsonRpc rpc, int maxRequestBytes) implements ProtocolService {
    /** A longer request ends its connection. */
    public static final int MAX_ENVELOPE_BYTES = 4 << 20;

    @Override
    public ServedConnection open(Channel channel, Peer peer, ConnectionMemory memory) {
        Client client =
                Client.ofConnection(channel, peer, (groupId, memberId) -> notifyOfChange(channel, groupId, memberId));
        FrameDecoder frames = new FrameDecoder(maxRequestBytes, MAX_ENVELOPE_BYTES)
                .allowingExtra(() -> peer.isBroker() ? Peer.EXTRA_BYTES_OF_BROKERS : 0)
                .readingWith(memory.buffers());
        if (client.mustLogIn()) {
            frames.limit(ClientLogin.MAX_FRAME_BYTES);
        }
        if (peer.mayLogIn()) {
            client.login().then(() -> {
                peer.loggedIn(client.access());
                frames.limit(maxRequestBytes);
            });
        }
        RequestFlow<Frame> flow =
                new RequestFlow<>(channel, peer, memory, client, requests -> new RpcConnection(client, rpc, requests));
        channel.pipeline().addLast(frames).addLast(flow);
        return flow;
    }

    /** Has the member send its next heartbeat at once. */
    private static void notifyOfChange(Channel channel, String groupId, String memberId) {
        JsonObject params = JsonObject.EMPTY.with("groupId", groupId).with("memberId", memberId);
        channel.writeAndFlush(
                Frame.write(channel.alloc(), RpcRequest.notification("groupChanged", params), 0, Integer.MAX_VALUE),
                channel.voidPromise());
    }
}
