package io.minikafka.doubles;

import io.minikafka.common.api.ApiMethod;
import io.minikafka.common.api.ApiRequest;
import io.minikafka.common.rpc.Frame;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.rpc.RpcId;
import io.minikafka.common.rpc.RpcReply;
import io.minikafka.common.rpc.RpcRequest;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;

/** A request that came to a {@link ScriptedServer}, and the way to answer it. On the server's thread. */
public final class ScriptedCall {
    private final Channel channel;
    private final RpcId id;
    private final RpcRequest request;
    private final ByteBuf attachment;
    private boolean answerIsLost;

    ScriptedCall(Channel channel, RpcRequest request, ByteBuf attachment) {
        this.channel = channel;
        this.id = request.id().orElseThrow();
        this.request = request;
        this.attachment = attachment;
    }

    public Channel channel() {
        return channel;
    }

    public String method() {
        return request.method();
    }

    public JsonObject params() {
        return request.params();
    }

    /** Reads what was asked, by a method of the API. */
    public ApiRequest<?> apiRequest() {
        return ApiMethod.of(method()).orElseThrow().readRequest(params());
    }

    /** The server's; to be retained by who needs it after the method has returned. */
    public ByteBuf attachment() {
        return attachment;
    }

    void loseAnswer() {
        answerIsLost = true;
    }

    public void hangUp() {
        channel.close();
    }

    public void result(Json.Writer result) {
        result(result, Unpooled.EMPTY_BUFFER);
    }

    /** Takes ownership of {@code records}. */
    public void result(Json.Writer result, ByteBuf records) {
        answer(RpcReply.result(id, result), records);
    }

    public void error(Json.Writer error) {
        answer(RpcReply.error(id, error), Unpooled.EMPTY_BUFFER);
    }

    private void answer(Json.Writer envelope, ByteBuf records) {
        if (answerIsLost || !channel.isActive()) {
            records.release();
            return;
        }
        channel.write(Frame.write(channel.alloc(), envelope, records.readableBytes(), ScriptedServer.MAX_FRAME_BYTES));
        channel.writeAndFlush(records);
    }
}
