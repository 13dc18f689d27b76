package io.minikafka.broker.kafka.api;

import io.minikafka.broker.connection.ClientName;
import io.minikafka.broker.health.OncePerMinute;
import io.minikafka.broker.kafka.KafkaCall;
import io.minikafka.broker.kafka.KafkaHandlers;
import io.minikafka.broker.network.Encryption;
import io.minikafka.broker.network.SecurityProtocol;
import io.minikafka.broker.request.ClientLogin;
import io.minikafka.broker.security.Logins;
import io.minikafka.broker.security.SaslLogin;
import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.wire.message.SaslAuthenticateRequest;
import io.minikafka.wire.message.SaslAuthenticateResponse;
import io.minikafka.wire.message.SaslHandshakeRequest;
import io.minikafka.wire.message.SaslHandshakeResponse;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Logs clients in: first they name a mechanism, then they send its tokens. */
final class SaslApi {
    private static final Logger LOG = LoggerFactory.getLogger(SaslApi.class);

    private final Optional<Logins> logins;
    private final OncePerMinute line = new OncePerMinute();

    /** @param logins empty if the broker has {@code authentication=off} */
    SaslApi(Optional<Logins> logins) {
        this.logins = logins;
    }

    void addTo(KafkaHandlers handlers) {
        handlers.add(SaslHandshakeRequest.API, this::handshake);
        handlers.add(SaslAuthenticateRequest.API, this::authenticate);
    }

    private void handshake(SaslHandshakeRequest request, KafkaCall<SaslHandshakeResponse> call) {
        SaslHandshakeResponse answer = new SaslHandshakeResponse();
        if (logins.isEmpty() || !call.client().mayLogIn()) {
            line.say(unsaid -> LOG.info(
                    "{}, client id \"{}\", wants to log in with SASL, which this {} does not have: set"
                            + " security.protocol to {} in the client{}",
                    call.client().remoteAddress(),
                    ClientName.shown(call.clientId()),
                    logins.isEmpty() ? "broker" : "listener",
                    SecurityProtocol.of(Encryption.isOn(call.client().channel()), false),
                    OncePerMinute.more(unsaid, "such requests")));
            answer.errorCode = call.code(ErrorCode.ILLEGAL_SASL_STATE);
            call.reply(answer); // the client gives up at once
            return;
        }
        ClientLogin login = call.client().login();
        answer.mechanisms = login.mechanisms(logins.get());
        try {
            login.begin(logins.get(), request.mechanism);
            if (call.version() == 0) {
                call.expectBareTokens();
            }
            call.reply(answer);
        } catch (BrokerException e) {
            answer.errorCode = call.code(e.code());
            call.reply(answer);
            call.hangUp(); // as Apache Kafka does
        }
    }

    private void authenticate(SaslAuthenticateRequest request, KafkaCall<SaslAuthenticateResponse> call) {
        call.client().login().next(request.authBytes).whenComplete((answer, failure) -> {
            if (failure == null) {
                call.reply(answer(answer, call.client().login().maxReauthMs()));
            } else {
                call.fail(BrokerException.of(failure));
                call.hangUp();
            }
        });
    }

    private SaslAuthenticateResponse answer(SaslLogin.Answer checked, long maxReauthMs) {
        SaslAuthenticateResponse answer = new SaslAuthenticateResponse();
        answer.authBytes = checked.token();
        answer.sessionLifetimeMs = checked.login()
                .map(login -> shorter(logins.orElseThrow().lifetimeMs(login), maxReauthMs))
                .orElse(0L);
        return answer;
    }

    /** A lifetime of 0 has no end. */
    private static long shorter(long oneMs, long otherMs) {
        return oneMs == 0 || otherMs == 0 ? Math.max(oneMs, otherMs) : Math.min(oneMs, otherMs);
    }
}
