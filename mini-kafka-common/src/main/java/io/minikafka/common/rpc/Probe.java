package io.minikafka.common.rpc;

import com.fasterxml.jackson.core.JsonGenerator;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.tls.ClientTls;
import io.netty.buffer.Unpooled;
import io.netty.channel.EventLoop;
import java.io.IOException;
import java.net.ConnectException;
import java.net.InetSocketAddress;
import java.net.NoRouteToHostException;
import java.time.Duration;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;

/** A second connection to a broker whose first one is silent, for {@link Liveness}. On the event loop. */
final class Probe implements RpcCall<Boolean> {
    /** Enough for TCP to repeat its first packet twice. */
    private static final Duration CONNECT_TIMEOUT = Duration.ofMillis(3500);

    /** One probe waits for the end of a pause, so that connections do not pile up at the broker. */
    private static final Duration ANSWER_TIMEOUT = Duration.ofMinutes(1);

    private static final int MAX_FRAME_BYTES = 1 << 20;

    private Probe() {}

    /**
     * Yields true if the broker answers, or if its port cannot be reached: in both cases a pause does not explain the silence. Yields false
     * if the probe proves nothing. Completing the future ends the probe.
     */
    static CompletableFuture<Boolean> start(EventLoop loop, InetSocketAddress address, Optional<ClientTls> tls) {
        CompletableFuture<Boolean> verdict = new CompletableFuture<>();
        Connection.open(loop, address, CONNECT_TIMEOUT, ANSWER_TIMEOUT, MAX_FRAME_BYTES, tls, (method, params) -> {})
                .whenComplete((connection, failure) -> {
                    if (failure == null) {
                        ask(connection, verdict);
                    } else {
                        Throwable cause = failure.getCause();
                        verdict.complete(cause instanceof ConnectException || cause instanceof NoRouteToHostException);
                    }
                });
        return verdict;
    }

    private static void ask(Connection connection, CompletableFuture<Boolean> verdict) {
        verdict.thenRun(connection::close);
        connection.call(new Probe(), Unpooled.EMPTY_BUFFER, ANSWER_TIMEOUT).whenComplete((reply, failure) -> {
            if (failure == null) {
                reply.close();
            }
            verdict.complete(
                    failure == null || isAnswer(BrokerException.of(failure).code()));
        });
    }

    private static boolean isAnswer(ErrorCode error) {
        return error != ErrorCode.NETWORK_EXCEPTION && error != ErrorCode.REQUEST_TIMED_OUT;
    }

    /** This method needs no login, and no quota delays it. */
    @Override
    public String methodName() {
        return "apiVersions";
    }

    @Override
    public void writeTo(JsonGenerator out) throws IOException {
        out.writeStartObject();
        out.writeEndObject();
    }

    @Override
    public Boolean readResult(JsonObject result) {
        return true;
    }
}
