package io.minikafka.common.tls;

import io.minikafka.common.config.Key;
import io.minikafka.common.config.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.TrustManagerFactory;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Gives each new connection of a client the newest keystore and truststore that can work. A file that cannot be used does not hold
 * back the other one.
 *
 * <p>Threads: any.
 */
final class RenewedContext {
    private static final Logger LOG = LoggerFactory.getLogger(RenewedContext.class);

    private final Settings settings;
    private final TlsAlgorithms algorithms;
    private final ClientStores stores;
    private final Object lock = new Object(); // guards the fields below
    private Optional<WatchedFile> truststore;
    private Optional<WatchedFile> keystore;
    private TrustManagerFactory trust;
    private volatile ClientContext context; // may be read without the lock

    private RenewedContext(Settings settings) {
        this.settings = settings;
        this.algorithms = new TlsAlgorithms(settings);
        this.stores = new ClientStores(settings, algorithms);
    }

    /** A key that brokers would refuse only causes a warning, because the broker may not ask for one. */
    static RenewedContext of(Settings settings) throws IOException, GeneralSecurityException {
        RenewedContext made = new RenewedContext(settings);
        synchronized (made.lock) {
            made.truststore = made.watch(ClientTls.TRUSTSTORE);
            made.keystore = made.watch(ClientTls.KEYSTORE);
            TrustManagerFactory trust = made.stores.trustManagers();
            made.use(made.stores.keys(), trust);
            problem(made.context.keys)
                    .ifPresent(problem ->
                            LOG.warn("A broker that asks for a certificate will refuse this client: {}", problem));
        }
        return made;
    }

    /** Looks for renewed files. */
    ClientContext current() {
        synchronized (lock) {
            truststore.ifPresent(file -> file.renew(() -> use(context.keys, stores.trustManagers())));
            keystore.ifPresent(file -> file.renew(() -> use(notWorse(stores.keys()), trust)));
            return context;
        }
    }

    /** That of the latest connection. */
    ClientContext last() {
        return context;
    }

    private List<OwnKey> notWorse(List<OwnKey> next) throws IOException {
        Optional<String> problem = problem(next);
        if (problem.isPresent() && problem(context.keys).isEmpty()) {
            throw new IOException(settings.get(ClientTls.KEYSTORE) + ": " + problem.get());
        }
        return next;
    }

    private static Optional<String> problem(List<OwnKey> keys) {
        return keys.stream().findFirst().flatMap(best -> best.problem(CertificateUse.CLIENT, Instant.now()));
    }

    private void use(List<OwnKey> keys, TrustManagerFactory trusted) throws IOException, GeneralSecurityException {
        context = ClientContext.of(algorithms, stores, keys, trusted);
        trust = trusted;
    }

    private Optional<WatchedFile> watch(Key<String> file) throws IOException, GeneralSecurityException {
        String name = settings.get(file);
        return name.isEmpty() ? Optional.empty() : Optional.of(WatchedFile.of(Path.of(name), System::nanoTime));
    }
}
