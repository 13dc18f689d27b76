package io.minikafka.broker.tls;

import io.minikafka.broker.overload.ClientKey;
import io.minikafka.broker.security.Audit;
import io.minikafka.broker.security.CertificateLogins;
import io.minikafka.broker.security.PrincipalMapping;
import io.minikafka.common.tls.CertificateUse;
import io.minikafka.common.tls.Chains;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.channel.ChannelInboundHandlerAdapter;
import io.netty.handler.ssl.SslHandler;
import java.net.Socket;
import java.security.cert.CertPathBuilderException;
import java.security.cert.CertificateException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;
import javax.net.ssl.SSLEngine;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLHandshakeException;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;

/**
 * Checks the certificates of clients during the handshake, and reports a refusal: with subject and reason to the log and the audit
 * log, and to the client with an alert that it has time to read.
 *
 * <p>Threads: any. The checks run on the thread for handshakes, the reports on the channel's event loop.
 */
final class ClientCertificates {
    /** The words of Java and of BoringSSL. */
    private static final Pattern NONE_SHOWN = Pattern.compile("Empty \\w+ certificate chain|NOT_RETURN_A_CERTIFICATE");

    private static final int MAX_LOGGED_CHARS = 1000;

    private final CertificateLogins logins;
    private final Audit audit;
    private final Map<SSLEngine, Optional<Shown>> handshakes = new ConcurrentHashMap<>(); // those that have not ended

    /** @param refusal empty if the certificate is trusted */
    private record Shown(String subject, Optional<String> refusal) {}

    ClientCertificates(CertificateLogins logins, Audit audit) {
        this.logins = logins;
        this.audit = audit;
    }

    /** Trusts whom {@code truststore} trusts, if the certificate is good for a login. */
    X509TrustManager checking(X509ExtendedTrustManager truststore) {
        return new Checking(truststore);
    }

    /** Call it before the handshake begins. */
    void watch(Channel channel, SslHandler tls) {
        SSLEngine engine = tls.engine();
        String host = ClientKey.hostOf(channel.remoteAddress());
        handshakes.put(engine, Optional.empty());
        tls.handshakeFuture().addListener(done -> {
            Optional<Shown> shown =
                    Optional.ofNullable(handshakes.remove(engine)).flatMap(found -> found);
            if (done.cause() instanceof SSLException failure && channel.isActive()) {
                refusal(shown, failure).ifPresent(reason -> {
                    String subject = shown.map(Shown::subject).orElse("");
                    audit.certificateRefused(subject, host, reason);
                    channel.pipeline().addFirst(new DelayedClose());
                    logAs(
                            channel,
                            tls,
                            (shown.isEmpty() ? "it" : "its certificate \"" + subject + "\"") + " is refused: "
                                    + reason);
                });
            }
        });
    }

    /** Empty if the handshake has failed for another reason than the client's certificate. */
    private static Optional<String> refusal(Optional<Shown> shown, SSLException failure) {
        String message = String.valueOf(failure.getMessage());
        if (shown.isEmpty()) {
            return NONE_SHOWN.matcher(message).find()
                    ? Optional.of(
                            "the client has shown no certificate; it has none, or none from an issuer in the truststore")
                    : Optional.empty();
        }
        boolean isAboutSignature = message.contains("CertificateVerify") || message.contains("BAD_SIGNATURE");
        return shown.get()
                .refusal
                .or(() -> isAboutSignature
                        ? Optional.of("the client's key does not belong to the certificate")
                        : Optional.empty());
    }

    /** The handler behind TLS logs the exception for which it closes the connection. */
    private static void logAs(Channel channel, SslHandler tls, String text) {
        Refusal refusal = new Refusal(text.substring(0, Math.min(text.length(), MAX_LOGGED_CHARS)));
        channel.pipeline().addAfter(channel.pipeline().context(tls).name(), null, new ChannelInboundHandlerAdapter() {
            @Override
            public void exceptionCaught(ChannelHandlerContext ctx, Throwable cause) {
                ctx.fireExceptionCaught(refusal);
            }
        });
    }

    /** Reads as a sentence. */
    private static final class Refusal extends SSLHandshakeException {
        private static final long serialVersionUID = 1;

        Refusal(String text) {
            super(text);
        }

        @Override
        @SuppressWarnings("OverrideThrowableToString") // the log is to show no class name
        public String toString() {
            return getMessage();
        }
    }

    /** A client may send certificates that have nothing to do with its own. */
    private static String reason(X509Certificate[] sent, CertificateException failure) {
        Instant now = Instant.now();
        List<X509Certificate> chain = Chains.of(sent[0], List.of(sent), now);
        String issuer = chain.get(chain.size() - 1).getIssuerX500Principal().getName();
        return CertificateUse.CLIENT
                .problem(chain, now)
                .orElse(
                        failure.getCause() instanceof CertPathBuilderException
                                ? "the issuer \"" + issuer
                                        + "\" is not in the truststore, or the client has not sent an intermediate certificate"
                                : String.valueOf(failure.getMessage()));
    }

    private final class Checking extends X509ExtendedTrustManager {
        private final X509ExtendedTrustManager truststore;

        Checking(X509ExtendedTrustManager truststore) {
            this.truststore = truststore;
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            try {
                truststore.checkClientTrusted(chain, type, engine);
            } catch (CertificateException e) {
                note(engine, chain, Optional.of(reason(chain, e)));
                throw e;
            } catch (RuntimeException e) { // as for an empty truststore; the client would get an internal error
                note(engine, chain, Optional.of("the truststore cannot be used: " + e.getMessage()));
                throw new CertificateException(e);
            }
            try {
                logins.check(chain[0]);
            } catch (CertificateException e) {
                note(engine, chain, Optional.of(e.getMessage()));
                throw e;
            }
            note(engine, chain, Optional.empty());
        }

        private void note(SSLEngine engine, X509Certificate[] chain, Optional<String> refusal) {
            handshakes.replace(engine, Optional.of(new Shown(PrincipalMapping.shown(chain[0]), refusal)));
        }

        @Override
        public X509Certificate[] getAcceptedIssuers() {
            return truststore.getAcceptedIssuers();
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type) throws CertificateException {
            throw notUsed();
        }

        @Override
        public void checkClientTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            throw notUsed();
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type) throws CertificateException {
            throw notUsed();
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, Socket socket)
                throws CertificateException {
            throw notUsed();
        }

        @Override
        public void checkServerTrusted(X509Certificate[] chain, String type, SSLEngine engine)
                throws CertificateException {
            throw notUsed();
        }

        private static CertificateException notUsed() {
            return new CertificateException("a listener checks only the clients of its engines");
        }
    }
}
