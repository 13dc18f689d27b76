package io.minikafka.broker.start;

import io.minikafka.broker.config.ListenerConfig;
import io.minikafka.broker.config.Listeners;
import io.minikafka.broker.connection.AdvertisedAddress;
import io.minikafka.broker.connection.LoopShare;
import io.minikafka.broker.connection.ProtocolService;
import io.minikafka.broker.http.HttpWithoutTls;
import io.minikafka.broker.kafka.KafkaWithoutTls;
import io.minikafka.broker.metrics.CertificateMetrics;
import io.minikafka.broker.network.Encryption;
import io.minikafka.broker.network.Protocols;
import io.minikafka.broker.rpc.RpcWithoutTls;
import io.minikafka.broker.security.CertificateLogins;
import io.minikafka.broker.tls.CertificateCheck;
import io.minikafka.broker.tls.Certificates;
import io.minikafka.broker.tls.ClusterKey;
import io.minikafka.broker.tls.Handshakes;
import io.minikafka.broker.tls.KeyFiles;
import io.minikafka.broker.tls.MadeCertificate;
import io.minikafka.broker.tls.TlsConfig;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.stream.Stream;

/**
 * Gives listeners TLS, if the settings want it. Only then are its classes loaded.
 *
 * <p>Threads: the one that starts the broker.
 */
final class TlsStart {
    private static final Duration RELOAD_INTERVAL = Duration.ofSeconds(10);
    private static final Duration RENEWAL_INTERVAL = Duration.ofDays(1);

    private final StartContext context;
    private final Listeners listeners;
    private final Path dataFolder;
    private final EventExecutor worker;
    private final Handshakes handshakes;
    private final List<Certificates> certificates = new CopyOnWriteArrayList<>(); // the metrics read it
    private KeyFiles made; // null until a listener needs it

    TlsStart(StartContext context, Listeners listeners, Path dataFolder) {
        this.context = context;
        this.listeners = listeners;
        this.dataFolder = dataFolder;
        this.worker = context.threads.start("mini-kafka-tls");
        this.handshakes = new Handshakes(
                worker,
                channel -> LoopShare.of(channel).beginWait(),
                channel -> LoopShare.of(channel).endWait());
        context.clusterKey().ifPresent(ClusterKey::logAdvice);
    }

    /**
     * Brokers with a key use TLS at each listener, also where clients do not.
     *
     * @param protocols what clients can speak
     * @param raft for the connections of other voters, in a cluster
     */
    Optional<Encryption> encryption(ListenerConfig listener, Protocols protocols, Optional<ProtocolService> raft)
            throws IOException {
        Optional<Encryption.Clients> clients =
                listener.protocol().hasTls() ? Optional.of(clients(listener)) : Optional.empty();
        Optional<ClusterKey> key = context.clusterKey();
        Optional<Encryption.Brokers> brokers = key.isPresent()
                ? Optional.of(new Encryption.Brokers(
                        key.get().handlers(listener.tls().offer(), handshakes), raft.orElseThrow()))
                : Optional.empty();
        if (clients.isEmpty() && brokers.isEmpty()) {
            return Optional.empty();
        }
        Protocols plain = clients.isPresent() && listener.tls().isRequired()
                ? new Protocols(new RpcWithoutTls(), new KafkaWithoutTls(), new HttpWithoutTls(), Optional.empty())
                : protocols;
        return Optional.of(new Encryption(clients, plain, brokers));
    }

    /** Reads the files of a listener. Its certificate may have yet to be made. */
    void check(ListenerConfig listener) throws IOException {
        if (listener.tls().own().isEmpty()) {
            made = madeCertificate().existing().orElse(null);
        }
        if (listener.tls().own().isPresent() || made != null) {
            clients(listener);
        } else {
            Certificates.checkTruststore(listener.tls());
        }
    }

    private MadeCertificate madeCertificate() {
        return new MadeCertificate(dataFolder.resolve("tls"), listeners.hosts(), context.clusterKey());
    }

    private Encryption.Clients clients(ListenerConfig listener) throws IOException {
        TlsConfig tls = listener.tls();
        Optional<String> host = Stream.of(listener.advertised().host(), listener.host())
                .filter(name -> !AdvertisedAddress.isWildcard(name))
                .findFirst();
        CertificateCheck check = new CertificateCheck(host, InstantSource.system()); // the time of the clients
        CertificateLogins logins = new CertificateLogins(
                tls.clientNames(),
                CertificateLogins.Use.of(listener.isNamed(), listener.protocol().hasLogins()),
                context.outsideNames(),
                context.audit());
        Certificates own = new Certificates(
                tls, tls.own().isPresent() ? tls.own().get() : made(), check, handshakes, logins, context.audit());
        certificates.add(own);
        context.securityProblems.add(own::problems);
        if (certificates.size() == 1) {
            context.metrics.with(new CertificateMetrics(certificates, context.clock));
        }
        context.threads
                .periodic()
                .schedule("look for a new certificate", own::reload, worker, RELOAD_INTERVAL, RELOAD_INTERVAL);
        return new Encryption.Clients(own::handler, logins::userOf);
    }

    /** Clients check the end of a certificate by the real time, whatever the clock of the broker says in a test. */
    private KeyFiles made() throws IOException {
        if (made != null) {
            return made;
        }
        MadeCertificate certificate = madeCertificate();
        made = certificate.renew(Instant.now());
        Runnable renew = () -> {
            try {
                certificate.renew(Instant.now());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
        context.threads.periodic().schedule("renew the certificate", renew, worker, RENEWAL_INTERVAL, RENEWAL_INTERVAL);
        return made;
    }
}
