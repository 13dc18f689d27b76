package io.minikafka.broker.simulation.workload;

import static io.minikafka.broker.simulation.workload.Checks.check;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.broker.simulation.runtime.Network;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.Connection;
import io.minikafka.common.rpc.Json;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.rpc.Reply;
import io.minikafka.common.rpc.RpcCall;
import io.minikafka.common.rpc.RpcError;
import io.netty.buffer.Unpooled;
import java.io.ByteArrayInputStream;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends one JSON-RPC request at a time, each after a random pause. After an error it tries another broker. Parameters are JSON text with
 * single quotes.
 */
public final class RpcClient implements AutoCloseable {
    private static final Logger LOG = LoggerFactory.getLogger(RpcClient.class);
    private static final Duration TIMEOUT = Duration.ofSeconds(2);
    private static final long PATIENCE_MS = 60_000;
    private static final int MAX_PAUSE_MS = 400;
    private static final int MAX_FRAME_BYTES = 1 << 24;

    private final Clients clients;
    private final Supplier<List<Integer>> brokers;
    private CompletableFuture<Connection> connection; // null before the first request and after an error

    /** The error is that of the request or of its first failed element. A failed request may still take effect. */
    public record Response(JsonObject result, Optional<RpcError> error) {
        public boolean succeeded() {
            return error.isEmpty();
        }

        boolean failedWith(ErrorCode code) {
            return error.isPresent() && error.get().code == code;
        }

        JsonObject partition() {
            return result.list("partitions", element -> element).get(0);
        }
    }

    private record Call(String methodName, String params) implements RpcCall<Response> {
        @Override
        public void writeTo(JsonGenerator out) throws IOException {
            byte[] json = params.replace('\'', '"').getBytes(StandardCharsets.UTF_8);
            Json.readObject("params", new ByteArrayInputStream(json)).writeTo(out);
        }

        @Override
        public Response readResult(JsonObject result) {
            return new Response(
                    result,
                    Stream.of("partitions", "topics", "groups", "brokers", "receipts")
                            .filter(result::has)
                            .flatMap(name -> result.list(name, RpcError::readFrom).stream())
                            .flatMap(Optional::stream)
                            .findFirst());
        }
    }

    RpcClient(Clients clients, Supplier<List<Integer>> brokers) {
        this.clients = clients;
        this.brokers = brokers;
    }

    /** Blocks until the response has arrived or the request has failed. */
    public Response ask(String method, String params) {
        CompletableFuture<Response> response = new CompletableFuture<>();
        call(method, params, response::complete);
        clients.scheduler().await(response::isDone);
        return response.join();
    }

    /** Blocks, and fails the simulation unless the request succeeds. */
    void require(String method, String params) {
        Response response = ask(method, params);
        check(response.succeeded(), method, params, "failed:", response.error);
    }

    /** Blocks, and repeats a request until it has taken effect. Fails the simulation if that takes too long. */
    Response insist(String method, String params) {
        long deadlineMs = clients.scheduler().nowMs() + PATIENCE_MS;
        while (true) {
            Response response = ask(method, params);
            if (response.succeeded() || response.failedWith(ErrorCode.TOPIC_ALREADY_EXISTS)) {
                return response;
            }
            check(clients.scheduler().nowMs() < deadlineMs, method, params, "keeps failing:", response.error);
        }
    }

    void call(String method, String params, Consumer<Response> then) {
        call(method, params, ByteBuffer.allocate(0), then);
    }

    void call(String method, String params, ByteBuffer attachment, Consumer<Response> then) {
        Call call = new Call(method, params);
        clients.loop()
                .later(
                        clients.scheduler().random().nextInt(MAX_PAUSE_MS),
                        () -> connect()
                                .thenCompose(open -> open.call(call, Unpooled.wrappedBuffer(attachment), TIMEOUT))
                                .whenComplete((reply, failure) ->
                                        clients.loop().execute(() -> then.accept(finish(call, reply, failure)))));
    }

    /** The next request would connect again. */
    @Override
    public void close() {
        if (connection != null) {
            connection.thenAccept(Connection::close);
            connection = null;
        }
    }

    private CompletableFuture<Connection> connect() {
        if (connection == null) {
            InetSocketAddress broker = Network.address(clients.scheduler().oneOf(brokers.get()));
            connection = Connection.open(clients.loop(), broker, TIMEOUT, MAX_FRAME_BYTES, (method, params) -> {});
        }
        return connection;
    }

    private Response finish(Call call, Reply<Response> reply, Throwable failure) {
        try (reply) {
            Response response = failure == null
                    ? reply.result()
                    : new Response(JsonObject.EMPTY, Optional.of(RpcError.of(BrokerException.of(failure))));
            check(!response.failedWith(ErrorCode.INVALID_PARAMS), call, "failed:", response.error);
            if (!response.succeeded()) {
                LOG.info("{} {} failed: {}", call.methodName, call.params, response.error.orElseThrow());
                close();
            } else if (LOG.isDebugEnabled()) {
                LOG.debug("{} {} returned {}", call.methodName, call.params, Json.text(response.result));
            }
            return response;
        }
    }
}
