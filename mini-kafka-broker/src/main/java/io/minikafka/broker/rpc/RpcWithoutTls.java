package io.minikafka.broker.rpc;

import io.minikafka.broker.connection.BriefConnection;
import io.minikafka.broker.connection.ConnectionMemory;
import io.minikafka.broker.connection.Linger;
import io.minikafka.broker.connection.Peer;
import io.minikafka.broker.connection.ProtocolService;
import io.minikafka.broker.connection.ServedConnection;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.error.ErrorDetail;
import io.minikafka.common.rpc.Frame;
import io.minikafka.common.rpc.RpcError;
import io.minikafka.common.rpc.RpcId;
import io.minikafka.common.rpc.RpcReply;
import io.netty.channel.Channel;

/** Tells clients that this port serves JSON-RPC only with TLS. */
public final class RpcWithoutTls implements ProtocolService {
    private static final RpcError REASON = RpcError.of(BrokerException.ofElement(
                    ErrorCode.KAFKA_INVALID_REQUEST, "this broker requires TLS: set security.protocol=SSL")
            .with(ErrorDetail.SETTING, "security.protocol"));

    @Override
    public ServedConnection open(Channel channel, Peer peer, ConnectionMemory memory) {
        ServedConnection connection = BriefConnection.open(channel);
        channel.writeAndFlush(Frame.write(channel.alloc(), RpcReply.error(RpcId.NULL, REASON), 0, Integer.MAX_VALUE))
                .addListener(written -> Linger.close(channel));
        return connection;
    }
}
