package io.minikafka.common.tls;

import io.minikafka.common.config.Key;
import io.minikafka.common.config.Settings;
import java.io.IOException;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.time.Instant;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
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
    private final Map<String, List<String>> digests = new HashMap<>(); // of the files in use, by setting
    private final Map<String, String> loggedFailures = new HashMap<>();
    private TrustManagerFactory trust;
    private ClientContext context;

    private interface Change {
        void apply() throws IOException, GeneralSecurityException;
    }

    private RenewedContext(Settings settings) {
        this.settings = settings;
        this.algorithms = new TlsAlgorithms(settings);
        this.stores = new ClientStores(settings, algorithms);
    }

    /** A key that brokers would refuse only causes a warning, because the broker may not ask for one. */
    static RenewedContext of(Settings settings) throws IOException, GeneralSecurityException {
        RenewedContext made = new RenewedContext(settings);
        synchronized (made.lock) {
            for (Key<String> file : List.of(ClientTls.TRUSTSTORE, ClientTls.KEYSTORE)) {
                made.digests.put(file.name(), made.digestsOf(file));
            }
            TrustManagerFactory trust = made.stores.trustManagers();
            made.use(made.stores.keys(), trust);
            problem(made.context.keys)
                    .ifPresent(problem ->
                            LOG.warn("A broker that asks for a certificate will refuse this client: {}", problem));
        }
        return made;
    }

    ClientContext current() {
        synchronized (lock) {
            renew(ClientTls.TRUSTSTORE, () -> use(context.keys, stores.trustManagers()));
            renew(ClientTls.KEYSTORE, () -> use(notWorse(stores.keys()), trust));
            return context;
        }
    }

    /** Tries again at each call: a certificate may become valid, or a file complete. */
    private void renew(Key<String> file, Change change) {
        try {
            List<String> found = digestsOf(file);
            if (!found.equals(digests.get(file.name()))) {
                change.apply();
                digests.put(file.name(), found);
                LOG.info("New connections use the new {}", settings.get(file));
            }
            loggedFailures.remove(file.name());
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            String failure = String.valueOf(e.getMessage());
            if (!failure.equals(loggedFailures.put(file.name(), failure))) {
                LOG.warn("{}. New connections still use what {} had before", failure, file.name());
            }
        }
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

    private List<String> digestsOf(Key<String> file) throws IOException, GeneralSecurityException {
        String name = settings.get(file);
        return name.isEmpty() ? List.of() : FileDigests.of(List.of(Path.of(name)));
    }
}
