package io.minikafka.broker.tls;

import io.minikafka.broker.security.Audit;
import io.minikafka.broker.security.CertificateLogins;
import io.minikafka.common.api.DescribeBroker.SecurityProblem;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.tls.Digests;
import io.minikafka.common.tls.TlsRecords;
import io.minikafka.common.tls.TrustStore;
import io.netty.channel.Channel;
import io.netty.handler.ssl.ClientAuth;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslHandler;
import java.io.IOException;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.X509ExtendedTrustManager;
import javax.net.ssl.X509TrustManager;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificate of this broker, and TLS for connections. New connections use the newest files that can work.
 *
 * <p>Threads: any. One thread at a time calls {@link #reload}.
 */
public final class Certificates {
    private static final Logger LOG = LoggerFactory.getLogger(Certificates.class);
    private static final String CHECK = "certificate";

    private final TlsConfig config;
    private final KeyFiles files;
    private final CertificateCheck check;
    private final Handshakes handshakes;
    private final ClientCertificates clients;
    private final Audit audit;
    private volatile Loaded loaded; // written by reload
    private volatile String failure = ""; // of the latest reload, which writes it
    private volatile List<Doubt> doubts = List.of(); // written by reload

    /** The broker's key and certificates, with the digests that their files had just before they were read. */
    private record Own(List<String> digests, KeyFiles.Identity identity) {}

    /** @param doubts those that time does not change */
    private record Loaded(ServerContext context, Own own, List<String> trustedDigests, List<Doubt> doubts) {}

    /**
     * Reads the certificate. One that fails the check only causes a warning, because some clients may accept it.
     *
     * @throws ConfigException that names the file if that is not possible
     */
    public Certificates(
            TlsConfig config,
            KeyFiles files,
            CertificateCheck check,
            Handshakes handshakes,
            CertificateLogins logins,
            Audit audit) {
        this.config = config;
        this.files = files;
        this.check = check;
        this.handshakes = handshakes;
        this.clients = new ClientCertificates(logins, audit);
        this.audit = audit;
        try {
            loaded = load(read(Digests.ofFiles(files.files())), trustedDigests());
            warnOfDoubts();
            if (loaded.context.netty() instanceof OpenSslContext) {
                LOG.info("netty-tcnative encrypts connections, with {}", OpenSsl.versionString());
            }
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new ConfigException("TLS cannot begin: " + reason(e), e);
        }
    }

    /** Fails as the constructor would for the truststore, and needs no certificate. */
    public static void checkTruststore(TlsConfig config) {
        try {
            if (config.trusted().isPresent()) {
                config.trusted().get().trustManagers();
            }
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new ConfigException("TLS cannot begin: " + e.getMessage(), e);
        }
    }

    /** The first handler of a connection. */
    public SslHandler handler(Channel channel) {
        SslContext context = loaded.context.netty();
        SslHandler tls = context instanceof JdkSslContext
                ? new KeyUpdateLimit(context.newEngine(channel.alloc()), handshakes.of(channel))
                : context.newHandler(channel.alloc(), handshakes.of(channel));
        if (config.clientAuth() != ClientAuth.NONE) {
            clients.watch(channel, tls);
        }
        return TlsRecords.fill(tls);
    }

    /** For {@code doctor}: the files that the broker refuses, and why some clients cannot connect. */
    public List<SecurityProblem> problems() {
        List<SecurityProblem> problems = new ArrayList<>();
        String refused = failure;
        if (!refused.isEmpty()) {
            problems.add(new SecurityProblem(
                    CHECK,
                    "the broker refuses its changed files, and keeps the certificate that is valid until "
                            + validUntil() + ": " + refused,
                    "correct the files: the broker reads them again by itself",
                    false));
        }
        doubts.forEach(doubt -> problems.add(new SecurityProblem(CHECK, doubt.found(), doubt.todo(), true)));
        return problems;
    }

    /** The certificate that new connections get. */
    public X509Certificate current() {
        return chain().get(0);
    }

    /**
     * Loads the files again if their contents have changed. If they cannot be used, the old certificate stays, and each call tries
     * again: a certificate may become valid, or a file readable. The log has each failure once.
     */
    public void reload() {
        String found;
        try {
            warnOfDoubts();
            found = loadChanges().map(refusal -> files + ": " + refusal).orElse("");
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            found = reason(e);
        }
        if (!found.isEmpty() && !found.equals(failure)) {
            LOG.error(
                    "{}. New connections still get the old certificate, which is valid until {}", found, validUntil());
        }
        failure = found;
    }

    /** Returns why a new certificate is refused. That does not hold back a new truststore, which may lock somebody out. */
    private Optional<String> loadChanges() throws IOException, GeneralSecurityException {
        List<String> digests = Digests.ofFiles(files.files());
        List<String> trusted = trustedDigests();
        try {
            return digests.equals(loaded.own.digests) ? Optional.empty() : loadCertificate(read(digests), trusted);
        } finally {
            if (!trusted.equals(loaded.trustedDigests)) {
                use(load(loaded.own, trusted), "New connections use the new truststore");
            }
        }
    }

    private Optional<String> loadCertificate(Own offered, List<String> trusted)
            throws IOException, GeneralSecurityException {
        Optional<String> refusal = check.refusal(chain(), offered.identity.certificates());
        if (refusal.isPresent()) {
            return refusal;
        }
        Loaded next = load(offered, trusted);
        if (next.context.failures().size() > loaded.context.failures().size()) {
            return Optional.of(String.join("; ", next.context.failures()));
        }
        use(next, "New connections get the new certificate, which is valid until " + validUntil(offered));
        return Optional.empty();
    }

    private void use(Loaded next, String message) throws GeneralSecurityException {
        loaded = next;
        audit.certificateChanged(current().getSubjectX500Principal().getName(), validUntil());
        LOG.info("{}", message);
        warnOfDoubts();
    }

    private Own read(List<String> digests) throws IOException {
        return new Own(digests, files.read(check.clock().instant(), check::namesHost));
    }

    private void warnOfDoubts() throws GeneralSecurityException {
        List<Doubt> found = new ArrayList<>(loaded.doubts);
        check.problem(chain())
                .ifPresent(problem ->
                        found.add(new Doubt(files + ": " + problem, "Clients that check this cannot connect")));
        found.stream()
                .filter(doubt -> !doubts.contains(doubt))
                .forEach(doubt -> LOG.warn("{}. {}", doubt.found(), doubt.todo()));
        doubts = List.copyOf(found);
    }

    /** Whoever reads a file names it. Netty does not, when it refuses what was read. */
    private String reason(Exception e) {
        if (e instanceof IOException && !(e instanceof SSLException)) {
            return e.getMessage();
        }
        return files + " cannot be used: " + e.getMessage()
                + (e.getCause() == null ? "" : ": " + e.getCause().getMessage());
    }

    /** The earliest expiry in the chain. */
    public Instant validUntil() {
        return validUntil(loaded.own);
    }

    private static Instant validUntil(Own own) {
        return own.identity.certificates().stream()
                .map(one -> one.getNotAfter().toInstant())
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    private List<X509Certificate> chain() {
        return loaded.own.identity.certificates();
    }

    private List<String> trustedDigests() throws IOException, GeneralSecurityException {
        return Digests.ofFiles(config.trusted().map(TrustStore::files).orElse(List.of()));
    }

    private Loaded load(Own read, List<String> trustedDigests) throws IOException, GeneralSecurityException {
        KeyFiles.Identity own = read.identity;
        TlsOffer offer = config.offer();
        if (offer.protocolsFor(own.key().getAlgorithm()).isEmpty()) {
            throw new IOException(
                    files + ": the key is an " + own.key().getAlgorithm() + " key, and " + TlsOffer.CIPHER_SUITES.name()
                            + " leaves only suites for other keys: " + String.join(", ", offer.suites()));
        }
        Optional<X509TrustManager> trust = Optional.empty();
        if (config.trusted().isPresent()) {
            trust = Optional.of(clients.checking((X509ExtendedTrustManager)
                    config.trusted().get().trustManagers().getTrustManagers()[0]));
        }
        ServerContext context = ServerContext.of(config, own, trust);
        List<X509Certificate> trusted =
                trust.map(manager -> List.of(manager.getAcceptedIssuers())).orElse(List.of());
        List<Doubt> found = new ArrayList<>(Doubt.about(files, own, context, trusted));
        if (config.clientAuth() != ClientAuth.NONE && trusted.isEmpty()) {
            found.add(Doubt.emptyTruststore(config.trusted().orElseThrow()));
        }
        return new Loaded(context, read, trustedDigests, found);
    }
}
