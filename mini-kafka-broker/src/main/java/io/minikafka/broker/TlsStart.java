package io.minikafka.broker;

import io.minikafka.broker.http.HttpWithoutTls;
import io.minikafka.broker.kafka.KafkaWithoutTls;
import io.minikafka.broker.metrics.CertificateMetrics;
import io.minikafka.broker.network.Encryption;
import io.minikafka.broker.network.ProtocolService;
import io.minikafka.broker.network.Protocols;
import io.minikafka.broker.rpc.RpcWithoutTls;
import io.minikafka.broker.tls.Certificates;
import io.minikafka.broker.tls.ClusterKey;
import io.minikafka.broker.tls.Handshakes;
import io.minikafka.broker.tls.KeyFiles;
import io.minikafka.broker.tls.MadeCertificate;
import io.minikafka.broker.tls.TlsConfig;
import io.minikafka.broker.turns.EncryptedInbox;
import io.minikafka.broker.turns.EncryptedOutbox;
import io.netty.util.concurrent.EventExecutor;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

/** Gives the port TLS, if the settings want it. Only then are its classes loaded. */
final class TlsStart {
    private static final Duration RELOAD_INTERVAL = Duration.ofSeconds(10);
    private static final Duration RENEWAL_INTERVAL = Duration.ofDays(1);

    private TlsStart() {}

    /**
     * @param protocols what clients with TLS can speak
     * @param raft for the connections of other voters, in a cluster
     */
    static Optional<Encryption> encryption(
            StartContext context, Path dataFolder, Protocols protocols, Optional<ProtocolService> raft)
            throws IOException {
        TlsConfig tls = context.config.tls();
        if (tls.mode() == TlsConfig.Mode.OFF) {
            return Optional.empty();
        }
        context.clusterKey().ifPresent(ClusterKey::logAdvice);
        EventExecutor worker = context.threads.start("mini-kafka-tls");
        KeyFiles files = tls.own().isPresent() ? tls.own().get() : made(context, dataFolder, worker);
        Handshakes handshakes = new Handshakes(worker);
        Certificates certificates = new Certificates(tls, files, handshakes, context.audit());
        context.metrics.with(new CertificateMetrics(certificates, context.clock));
        context.threads
                .periodic()
                .schedule("look for a new certificate", certificates::reload, worker, RELOAD_INTERVAL, RELOAD_INTERVAL);
        Protocols plain = tls.isRequired()
                ? new Protocols(new RpcWithoutTls(), new KafkaWithoutTls(), new HttpWithoutTls(), Optional.empty())
                : protocols;
        Optional<Encryption.Brokers> brokers = context.clusterKey()
                .map(key -> new Encryption.Brokers(channel -> key.handler(channel, handshakes), raft.orElseThrow()));
        return Optional.of(new Encryption(
                certificates::handler,
                EncryptedInbox::new,
                EncryptedOutbox::new,
                certificates::userOf,
                plain,
                brokers));
    }

    /** Clients check the end of a certificate by the real time, whatever the clock of the broker says in a test. */
    private static KeyFiles made(StartContext context, Path dataFolder, EventExecutor worker) throws IOException {
        MadeCertificate made =
                new MadeCertificate(dataFolder.resolve("tls"), names(context.config), context.clusterKey());
        KeyFiles files = made.renew(Instant.now());
        Runnable renew = () -> {
            try {
                made.renew(Instant.now());
            } catch (IOException e) {
                throw new UncheckedIOException(e);
            }
        };
        context.threads.periodic().schedule("renew the certificate", renew, worker, RENEWAL_INTERVAL, RENEWAL_INTERVAL);
        return files;
    }

    private static Set<String> names(BrokerConfig config) {
        Set<String> names = new TreeSet<>(
                List.of(config.network().host(), config.advertised().host()));
        names.removeAll(Set.of("", "0.0.0.0", "::"));
        return names;
    }
}
