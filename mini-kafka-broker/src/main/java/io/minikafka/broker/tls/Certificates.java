package io.minikafka.broker.tls;

import io.minikafka.broker.security.Audit;
import io.minikafka.common.config.ConfigException;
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
import java.nio.file.attribute.FileTime;
import java.security.GeneralSecurityException;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLException;
import javax.net.ssl.SSLPeerUnverifiedException;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The certificate of this broker, and TLS for connections. New connections use the newest files.
 *
 * <p>Threads: any. One thread at a time calls {@link #reload}.
 */
public final class Certificates {
    private static final Logger LOG = LoggerFactory.getLogger(Certificates.class);

    private static final FileTime MISSING = FileTime.fromMillis(Long.MIN_VALUE);

    private final TlsConfig config;
    private final KeyFiles files;
    private final Handshakes handshakes;
    private final Audit audit;
    private volatile Loaded loaded; // written by reload
    private Map<Path, FileTime> times; // of the files that are loaded
    private String loggedFailure = "";

    private record Loaded(SslContext context, X509Certificate certificate) {}

    /**
     * Reads the certificate.
     *
     * @throws ConfigException that names the file if that is not possible
     */
    public Certificates(TlsConfig config, KeyFiles files, Handshakes handshakes, Audit audit) {
        this.config = config;
        this.files = files;
        this.handshakes = handshakes;
        this.audit = audit;
        try {
            times = times();
            loaded = load();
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
        return loaded.certificate;
    }

    /**
     * Reads the files again if they have changed. If that fails, the old certificate stays, and each call tries again: a repair such
     * as {@code chown} does not change the time of a file. The log has each failure once.
     */
    public void reload() {
        try {
            Map<Path, FileTime> now = times();
            if (!now.equals(times)) {
                loaded = load();
                times = now;
                audit.certificateChanged(current().getSubjectX500Principal().getName(), validUntil());
                LOG.info("New connections get the new certificate, which is valid until {}", validUntil());
            }
            loggedFailure = "";
        } catch (IOException | GeneralSecurityException | IllegalArgumentException e) {
            String failure = reason(e);
            if (!failure.equals(loggedFailure)) {
                loggedFailure = failure;
                LOG.error(
                        "{}. New connections still get the old certificate, which is valid until {}",
                        failure,
                        validUntil());
            }
        }
    }

    /** Whoever reads a file names it. Netty does not, when it refuses what was read. */
    private String reason(Exception e) {
        if (e instanceof IOException && !(e instanceof SSLException)) {
            return e.getMessage();
        }
        return files + " cannot be used: " + e.getMessage()
                + (e.getCause() == null ? "" : ": " + e.getCause().getMessage());
    }

    public Instant validUntil() {
        return current().getNotAfter().toInstant();
    }

    private Map<Path, FileTime> times() throws IOException {
        Map<Path, FileTime> found = new LinkedHashMap<>();
        for (Path file : files.files()) {
            found.put(file, time(file));
        }
        for (Path file : config.trusted().map(TrustStore::files).orElse(List.of())) {
            found.put(file, time(file));
        }
        return found;
    }

    /** A file that is missing has a time, too, so that whoever reads it says what is wrong. */
    private static FileTime time(Path file) throws IOException {
        return Files.exists(file) ? Files.getLastModifiedTime(file) : MISSING;
    }

    private Loaded load() throws IOException, GeneralSecurityException {
        KeyFiles.Identity own = files.read();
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
        return new Loaded(builder.build(), own.certificates().get(0));
    }
}
