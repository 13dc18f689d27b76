package io.minikafka.broker.tls;

import io.minikafka.broker.security.Audit;
import io.minikafka.common.config.ConfigException;
import io.minikafka.common.text.UserText;
import io.minikafka.common.tls.TlsRecords;
import io.minikafka.common.tls.TrustStore;
import io.netty.channel.Channel;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.OpenSsl;
import io.netty.handler.ssl.OpenSslContext;
import io.netty.handler.ssl.SslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.netty.handler.ssl.SslHandler;
import io.netty.handler.ssl.SslProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.MessageDigest;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificate of this broker, and TLS for connections. New connections use the newest files that can work.
 *
 * <p>Threads: any. One thread at a time calls {@link #reload}.
 */
public final class Certificates {
    private static final Logger LOG = LoggerFactory.getLogger(Certificates.class);

    private final TlsConfig config;
    private final KeyFiles files;
    private final CertificateCheck check;
    private final Handshakes handshakes;
    private final Audit audit;
    private volatile Loaded loaded; // written by reload
    private String loggedFailure = "";
    private Optional<String> loggedProblem = Optional.empty();

    /** The broker's key and certificates, with the digests that their files had just before they were read. */
    private record Own(List<String> digests, KeyFiles.Identity identity) {}

    private record Loaded(SslContext context, Own own, List<String> trustedDigests) {}

    /**
     * Reads the certificate. One that fails the check only causes a warning, because some clients may accept it.
     *
     * @throws ConfigException that names the file if that is not possible
     */
    public Certificates(TlsConfig config, KeyFiles files, CertificateCheck check, Handshakes handshakes, Audit audit) {
        this.config = config;
        this.files = files;
        this.check = check;
        this.handshakes = handshakes;
        this.audit = audit;
        try {
            loaded = load(new Own(digests(files.files()), files.read()), trustedDigests());
            warnOfProblem();
            if (loaded.context instanceof OpenSslContext) {
                LOG.info("netty-tcnative encrypts connections, with {}", OpenSsl.versionString());
            }
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            throw new ConfigException("TLS cannot begin: " + reason(e), e);
        }
    }

    /** The first handler of a connection. */
    public SslHandler handler(Channel channel) {
        SslContext context = loaded.context;
        return TlsRecords.fill(
                context instanceof JdkSslContext
                        ? new KeyUpdateLimit(context.newEngine(channel.alloc()), handshakes.of(channel))
                        : context.newHandler(channel.alloc(), handshakes.of(channel)));
    }

    /** The user whose certificate the client has shown; empty if it has none. After the handshake. */
    public Optional<String> userOf(SslHandler connection) {
        try {
            String name = connection.engine().getSession().getPeerPrincipal().getName();
            Optional<String> user = config.clientNames().nameOf(name);
            if (user.isEmpty()) {
                LOG.warn("No rule in ssl.principal.mapping.rules fits the certificate of a client, {}", name);
            }
            return user;
        } catch (SSLPeerUnverifiedException e) {
            return Optional.empty();
        }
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
        String failure;
        try {
            warnOfProblem();
            failure = loadChanges().map(refusal -> files + ": " + refusal).orElse("");
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            failure = reason(e);
        }
        if (!failure.isEmpty() && !failure.equals(loggedFailure)) {
            LOG.error(
                    "{}. New connections still get the old certificate, which is valid until {}",
                    failure,
                    validUntil());
        }
        loggedFailure = failure;
    }

    /** Returns why a new certificate is refused. That does not hold back a new truststore, which may lock somebody out. */
    private Optional<String> loadChanges() throws IOException, GeneralSecurityException {
        List<String> digests = digests(files.files());
        List<String> trusted = trustedDigests();
        Own offered = digests.equals(loaded.own.digests) ? loaded.own : new Own(digests, files.read());
        Optional<String> refusal = check.refusal(chain(), offered.identity.certificates());
        Own next = refusal.isPresent() ? loaded.own : offered;
        boolean isNew = !next.digests.equals(loaded.own.digests);
        if (isNew || !trusted.equals(loaded.trustedDigests)) {
            loaded = load(next, trusted);
            audit.certificateChanged(current().getSubjectX500Principal().getName(), validUntil());
            if (isNew) {
                LOG.info("New connections get the new certificate, which is valid until {}", validUntil());
            } else {
                LOG.info("New connections use the new truststore");
            }
            warnOfProblem();
        }
        return refusal;
    }

    private void warnOfProblem() throws GeneralSecurityException {
        Optional<String> problem = check.problem(chain());
        if (problem.isPresent() && !problem.equals(loggedProblem)) {
            LOG.warn("{}: {}. Clients that check this cannot connect", files, problem.get());
        }
        loggedProblem = problem;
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
        return chain().stream()
                .map(one -> one.getNotAfter().toInstant())
                .min(Comparator.naturalOrder())
                .orElseThrow();
    }

    private List<X509Certificate> chain() {
        return loaded.own.identity.certificates();
    }

    private List<String> trustedDigests() throws IOException, GeneralSecurityException {
        return digests(config.trusted().map(TrustStore::files).orElse(List.of()));
    }

    /** Skips a missing file, so that whoever reads it says what is wrong, and a pipe, which can be read only once. */
    private static List<String> digests(List<Path> paths) throws IOException, GeneralSecurityException {
        MessageDigest sha = MessageDigest.getInstance("SHA-256");
        List<String> digests = new ArrayList<>();
        for (Path file : paths) {
            if (Files.isRegularFile(file)) {
                digests.add(HexFormat.of().formatHex(sha.digest(UserText.readBytes(file))));
            }
        }
        return digests;
    }

    private Loaded load(Own read, List<String> trustedDigests) throws IOException, GeneralSecurityException {
        KeyFiles.Identity own = read.identity;
        TlsOffer offer = config.offer();
        if (!offer.fits(own.key().getAlgorithm())) {
            throw new IOException(
                    files + ": the key is an " + own.key().getAlgorithm() + " key, and " + TlsOffer.CIPHER_SUITES.name()
                            + " leaves only suites for other keys: " + String.join(", ", offer.suites()));
        }
        SslContextBuilder builder = SslContextBuilder.forServer(own.key(), own.certificates())
                .sslProvider(
                        offer.needsJava() ? SslProvider.JDK : config.provider().orElse(null))
                .clientAuth(config.clientAuth())
                .protocols(offer.protocols())
                .ciphers(offer.suites());
        if (config.trusted().isPresent()) {
            builder.trustManager(config.trusted().get().trustManagers());
        }
        return new Loaded(builder.build(), read, trustedDigests);
    }
}
