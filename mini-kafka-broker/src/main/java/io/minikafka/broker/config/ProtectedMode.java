package io.minikafka.broker.config;

import io.minikafka.common.api.Endpoint;
import io.minikafka.common.config.ConfigException;
import io.netty.handler.ssl.ClientAuth;
import java.net.InetAddress;
import java.net.UnknownHostException;
import java.util.Optional;

/** Refuses to start a broker that other machines can reach, unless clients have to log in or somebody has named the listener. */
final class ProtectedMode {
    private ProtectedMode() {}

    /**
     * Returns a warning if other machines can use a named listener without proving who they are.
     *
     * @param isForControllers whether it serves no records, since the broker has another listener for clients
     * @throws ConfigException with the ways out, if they could use the listener without a name
     */
    static Optional<String> check(ListenerConfig listener, boolean hasAcls, boolean isForControllers) {
        if (listener.protocol().hasLogins() || isLoopback(listener.host())) {
            return Optional.empty();
        }
        if (!listener.isNamed()) {
            throw refusal(listener.host(), listener.port());
        }
        if (listener.protocol().hasTls() && listener.tls().clientAuth() == ClientAuth.REQUIRE) {
            return Optional.empty();
        }
        String open = isForControllers ? "change the cluster and its configs" : "read and delete everything";
        return Optional.of("The listener " + new Endpoint(listener.name(), listener.host(), listener.port()) + " is "
                + listener.protocol() + " and has no logins: whoever reaches it can "
                + (hasAcls ? "do what ACLs allow User:ANONYMOUS" : open));
    }

    private static ConfigException refusal(String host, int port) {
        return new ConfigException("""
                the broker would listen at %s without logins: whoever reaches %s could read and delete everything
                  --secure                    TLS, logins and ACLs; the certificate and the first user are made for you
                  --host 127.0.0.1            serves only programs on this machine
                  --set protected.mode=false  leaves the broker open, for example behind a firewall""".formatted(host, port == 0 ? "it" : "port " + port));
    }

    /** Allows an unknown host: binding it then fails with a better message. */
    private static boolean isLoopback(String host) {
        try {
            return InetAddress.getByName(host).isLoopbackAddress();
        } catch (UnknownHostException e) {
            return true;
        }
    }
}
