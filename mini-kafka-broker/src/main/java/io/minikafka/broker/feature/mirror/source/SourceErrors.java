package io.minikafka.broker.feature.mirror.source;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import java.net.UnknownHostException;
import java.nio.channels.ClosedChannelException;
import java.security.cert.CertificateException;
import java.util.Optional;

/** Turns the error codes of a source, and failed connections to it, into messages with a remedy. */
final class SourceErrors {
    private SourceErrors() {}

    /**
     * Empty for code 0.
     *
     * @param action as in "refuses to read", before its {@code object}
     * @param permission what the action needs
     */
    static Optional<BrokerException> of(short number, String action, Object object, String permission) {
        if (number == 0) {
            return Optional.empty();
        }
        ErrorCode code = ErrorCode.of(number);
        String reason = switch (code) {
            case TOPIC_AUTHORIZATION_FAILED, GROUP_AUTHORIZATION_FAILED, CLUSTER_AUTHORIZATION_FAILED ->
                "the mirror's user lacks a permission; allow it " + permission + " there";
            default -> code.number() == number ? code.name() : "error " + number;
        };
        return Optional.of(
                BrokerException.ofElement(code, "the source refuses to " + action + " " + object + ": " + reason));
    }

    /**
     * Describes a failed connection, as the text that follows "the source at HOST:PORT".
     *
     * @param given true if the user has configured the address, false if the source has advertised it
     */
    static String ofConnection(Throwable failure, SourceLink.Stage stage, SourceConfig config, boolean given) {
        Throwable cause = failure;
        boolean untrusted = false;
        for (Throwable next = failure; next != null; next = next.getCause()) {
            untrusted |= next instanceof CertificateException;
            cause = next;
        }
        String reason = cause instanceof ClosedChannelException
                ? "it closed the connection"
                : cause instanceof UnknownHostException ? "there is no such host" : cause.getMessage();
        if (untrusted) {
            return "has a certificate that is not trusted (" + reason
                    + "); put that of its authority into ssl.truststore.certificates,"
                    + " and use a host that the certificate names";
        }
        Optional<String> refusal = config.tls.flatMap(tls -> tls.refusedBecause(failure));
        if (refusal.isPresent()) {
            return "refuses the handshake of TLS " + refusal.get();
        }
        return switch (stage) {
            case CONNECTING ->
                "cannot be reached (" + reason + "); "
                        + (given
                                ? "check the address, and that the source runs"
                                : "the source advertises this address: if that broker runs, make the address reachable from here, or change advertised.listeners there");
            case HANDSHAKE ->
                "does not answer with TLS; check the port, or set security.protocol=PLAINTEXT or SASL_PLAINTEXT if it has none";
            case GREETING ->
                "does not answer as Kafka does (" + reason + "); check the port, and "
                        + (config.tls.isEmpty()
                                ? "set security.protocol=SSL or SASL_SSL if it has TLS"
                                : "set ssl.keystore.key if it wants a certificate");
            case LOGGING_IN -> "ended the login (" + reason + "); check user, password and sasl.mechanism";
            case UNUSED, USED ->
                "did not answer (" + reason + ")"
                        + (stage == SourceLink.Stage.UNUSED && config.credentials.isEmpty()
                                ? "; if it wants a login, set security.protocol=SASL_SSL or SASL_PLAINTEXT, sasl.mechanism and sasl.jaas.config"
                                : "");
        };
    }

    /** Throws unless the code is 0. */
    static void check(short number, String action, Object object, String permission) {
        Source.throwIf(of(number, action, object, permission));
    }
}
