package io.minikafka.broker.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.X509Certificate;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * A certificate that the broker makes for itself, with the JDK's {@code keytool}. The key of its cluster signs it, so that clients can
 * trust all brokers by one file. Otherwise they have to be told to trust this one.
 *
 * <p>Threads: one at a time.
 */
public final class MadeCertificate {
    private static final Logger LOG = LoggerFactory.getLogger(MadeCertificate.class);
    private static final String NAME = "Mini Kafka";
    private static final Duration RENEWAL_BEFORE_END = Duration.ofDays(7);
    private static final Duration WARNING_BEFORE_END = Duration.ofDays(90);

    private final Path folder;
    private final KeyFiles.Pem files;
    private final Set<String> hosts;
    private final Optional<ClusterKey> cluster;

    /**
     * Touches no file yet.
     *
     * @param folder for {@code broker.pem} and {@code broker.key}
     * @param hosts names of the broker besides those of its machine
     * @param cluster to which the broker belongs, if its brokers have a key
     */
    public MadeCertificate(Path folder, Set<String> hosts, Optional<ClusterKey> cluster) {
        this.folder = folder;
        this.files = new KeyFiles.Pem(folder.resolve("broker.pem"), folder.resolve("broker.key"));
        this.hosts = HostNames.of(hosts);
        this.cluster = cluster;
    }

    /** Returns the files in {@code folder}, after {@link #renew}. */
    public static KeyFiles in(Path folder, Set<String> hosts, Optional<ClusterKey> cluster) throws IOException {
        return new MadeCertificate(folder, hosts, cluster).renew(Instant.now());
    }

    /** The files that an earlier start has made, if there are any. Throws if they cannot be read. */
    public Optional<KeyFiles> existing() throws IOException {
        if (isMissing()) {
            return Optional.empty();
        }
        files.read();
        return Optional.of(files);
    }

    private boolean isMissing() {
        return Files.notExists(files.key()) || Files.notExists(files.certificate());
    }

    /** Makes key and certificate, unless there are some whose signer, names and end still fit. */
    public KeyFiles renew(Instant now) throws IOException {
        try {
            if (isMissing()) {
                make();
            } else {
                renewExisting(files.read().certificates(), now);
            }
            return files;
        } catch (GeneralSecurityException e) {
            throw new IOException("a certificate cannot be made in " + folder + ": " + e.getMessage(), e);
        }
    }

    private void renewExisting(List<X509Certificate> chain, Instant now) throws IOException, GeneralSecurityException {
        if (!chain.get(0).getSubjectX500Principal().getName().equals("CN=" + NAME)) {
            LOG.warn(
                    "The broker has not made {}, and does not renew it; tls=on is for such a one", files.certificate());
            return;
        }
        Optional<String> misfit = misfit(chain, now);
        if (misfit.isPresent()) {
            make();
            LOG.warn(
                    "The broker has made a new certificate, because {}. Clients have to trust {}",
                    misfit.get(),
                    trustedFile());
        }
        X509Certificate trusted = cluster.map(ClusterKey::certificate).orElse(chain.get(0));
        if ((misfit.isEmpty() || cluster.isPresent()) && endsWithin(WARNING_BEFORE_END, trusted, now)) {
            LOG.warn(
                    "{}, which clients trust, is valid until {}. {}",
                    trustedFile(),
                    trusted.getNotAfter().toInstant(),
                    cluster.isPresent()
                            ? "Change the key of the cluster with rotate-cluster-key"
                            : "A week before, the broker makes a new one, which they then need");
        }
    }

    /** Why the certificate has to be made anew. */
    private Optional<String> misfit(List<X509Certificate> chain, Instant now)
            throws IOException, GeneralSecurityException {
        if (!chain.stream().skip(1).findFirst().equals(cluster.map(ClusterKey::certificate))) {
            return Optional.of(cluster.map(key -> "the key in " + key.file() + " has not signed the old one")
                    .orElse("the old one belongs to a cluster"));
        }
        // The addresses of a laptop or a container change all the time. Only in a cluster do clients not mind a new
        // certificate.
        Set<String> missing = cluster.isPresent() ? allNames() : new TreeSet<>(hosts);
        missing.removeAll(HostNames.in(chain.get(0)));
        if (!missing.isEmpty()) {
            return Optional.of("the old one does not name " + String.join(", ", missing));
        }
        return endsWithin(RENEWAL_BEFORE_END, chain.get(0), now)
                ? Optional.of("the old one is valid until "
                        + chain.get(0).getNotAfter().toInstant())
                : Optional.empty();
    }

    private static boolean endsWithin(Duration time, X509Certificate certificate, Instant now) {
        return certificate.getNotAfter().toInstant().isBefore(now.plus(time));
    }

    private Path trustedFile() {
        return cluster.map(key -> ClusterKey.certificateOf(key.file())).orElse(files.certificate());
    }

    private Set<String> allNames() throws IOException {
        Set<String> names = HostNames.ofThisMachine();
        names.addAll(hosts);
        return names;
    }

    /** Deletes the old key first and writes the new one last: a key shows that both files are complete. */
    private void make() throws IOException, GeneralSecurityException {
        Files.createDirectories(folder);
        DraftFolder.deleteLeftovers(folder);
        try (DraftFolder drafts = DraftFolder.in(folder)) {
            KeyStore.PrivateKeyEntry made = Keytool.newKey(
                    drafts, NAME, List.of(HostNames.extension(allNames())), cluster.map(ClusterKey::entry));
            Files.deleteIfExists(files.key());
            drafts.writeCertificates(Arrays.asList(made.getCertificateChain()), files.certificate());
            drafts.writeKey(made.getPrivateKey(), files.key());
        }
        hosts.stream()
                .filter(host -> host.contains("_"))
                .forEach(host -> LOG.warn(
                        "Java's clients refuse the '_' in {} when they check the certificate; other clients accept it",
                        host));
    }
}
