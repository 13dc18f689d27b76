package io.minikafka.broker.tls;

import static javax.net.ssl.SSLEngineResult.HandshakeStatus.NOT_HANDSHAKING;

import io.netty.buffer.ByteBufAllocator;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslProvider;
import io.netty.handler.ssl.util.InsecureTrustManagerFactory;
import io.netty.util.ReferenceCountUtil;
import java.nio.ByteBuffer;
import java.util.Optional;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;

/** A handshake in memory with a client that trusts anybody. Only that shows whether the TLS implementation can serve a key. */
final class TrialHandshake {
    private static final int BUFFER_BYTES = 128 << 10;

    /** Each step takes one record. */
    private static final int MAX_STEPS = 100;

    private TrialHandshake() {}

    /** Empty if it succeeds. */
    static Optional<String> failure(SslContext broker, TlsOffer offer, String protocol) throws SSLException {
        SSLEngine client = SslContextBuilder.forClient()
                .sslProvider(SslProvider.JDK)
                .trustManager(InsecureTrustManagerFactory.INSTANCE)
                .endpointIdentificationAlgorithm("")
                .protocols(protocol)
                .ciphers(offer.suites())
                .build()
                .newEngine(ByteBufAllocator.DEFAULT);
        SSLEngine server = broker.newEngine(ByteBufAllocator.DEFAULT);
        try {
            server.setNeedClientAuth(false);
            return completes(client, server) ? Optional.empty() : Optional.of("the handshake does not end");
        } catch (SSLException | RuntimeException e) {
            return Optional.of(String.valueOf(e.getMessage()));
        } finally {
            ReferenceCountUtil.release(server);
        }
    }

    private static boolean completes(SSLEngine client, SSLEngine server) throws SSLException {
        ByteBuffer toClient = ByteBuffer.allocate(BUFFER_BYTES);
        ByteBuffer toServer = ByteBuffer.allocate(BUFFER_BYTES);
        ByteBuffer data = ByteBuffer.allocate(BUFFER_BYTES);
        client.beginHandshake();
        server.beginHandshake();
        for (int i = 0; i < MAX_STEPS; i++) {
            step(client, toClient, toServer, data);
            step(server, toServer, toClient, data);
            if (client.getHandshakeStatus() == NOT_HANDSHAKING && server.getHandshakeStatus() == NOT_HANDSHAKING) {
                return true;
            }
        }
        return false;
    }

    private static void step(SSLEngine engine, ByteBuffer in, ByteBuffer out, ByteBuffer data) throws SSLException {
        engine.unwrap(in.flip(), data);
        in.compact();
        for (Runnable task = engine.getDelegatedTask(); task != null; task = engine.getDelegatedTask()) {
            task.run();
        }
        engine.wrap(ByteBuffer.allocate(0), out);
    }
}
