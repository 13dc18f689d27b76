package io.minikafka.common.tls;

import static io.minikafka.common.tls.CertificateUse.CLIENT;

import java.io.IOException;
import java.nio.file.Path;
import java.security.cert.X509Certificate;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import javax.security.auth.x500.X500Principal;

/**
 * The keys of a broker or a client, as its files have them, and the choice among them. The files may have their entries in any order,
 * more than once, and among others. Each {@link IOException} names the file and what is wrong with it. Immutable. Not for applications.
 */
public final class OwnKeys {
    private final List<OwnKey> all; // one at least, in the order of the file
    private final boolean isKeystore;

    OwnKeys(List<OwnKey> all, boolean isKeystore) {
        this.all = List.copyOf(all);
        this.isKeystore = isKeystore;
    }

    /**
     * Reads a keystore, or a PEM file with keys and certificates.
     *
     * @param type as for a {@link TrustStore}
     * @param keyPassword empty if the keys of a keystore have its {@code password}
     */
    public static OwnKeys ofKeystore(Path file, String type, String password, String keyPassword) throws IOException {
        return KeyStoreFile.keys(TlsFile.read(file), type, password, keyPassword);
    }

    /** Reads two PEM files, or one that is named twice. */
    public static OwnKeys ofPem(Path certificates, Path key, String keyPassword) throws IOException {
        TlsFile first = TlsFile.read(certificates);
        List<X509Certificate> found = first.certificates();
        return PemKey.keys(key.equals(certificates) ? first : TlsFile.read(key), keyPassword, found);
    }

    /** Reads the PEM text of {@code ssl.keystore.certificate.chain} and {@code ssl.keystore.key}. No exception shows it. */
    public static OwnKeys ofText(String chain, String key, String keyPassword) throws IOException {
        List<X509Certificate> found =
                TlsFile.inline(ClientTls.CHAIN.name(), chain).certificates();
        return PemKey.keys(TlsFile.inline(ClientTls.KEY.name(), key), keyPassword, found);
    }

    List<OwnKey> all() {
        return all;
    }

    /** The key that suits best. Of equally good ones, it prefers one with a {@code preferred} certificate, and then the first. */
    public OwnKey best(CertificateUse use, Instant now, Predicate<X509Certificate> preferred) {
        return ranked(use, now, preferred).get(0);
    }

    /**
     * The keys that a client may show, the best one first. The handshake chooses among them by the issuers that the broker names. It
     * does not look at dates or usages, so keys with such problems are left out if there is a better one.
     */
    public List<OwnKey> forClient(Instant now) {
        List<OwnKey> ranked = ranked(CLIENT, now, any -> true);
        List<OwnKey> shown = new ArrayList<>();
        Set<X500Principal> issuers = new HashSet<>();
        Set<X509Certificate> certificates = new HashSet<>();
        for (OwnKey one : ranked) {
            boolean isUsable = one.problem(CLIENT, now).isEmpty() && !isAuthority(one) && !isReplaced(one, CLIENT, now);
            // A broker that has this very certificate in its truststore checks nothing else.
            boolean mayBeTrusted = one.defect.isEmpty() && Chains.isSelfSigned(one.certificate()) && !isAuthority(one);
            boolean isFirstOfIssuer = issuers.add(one.certificate().getIssuerX500Principal());
            boolean isWanted = (isUsable || mayBeTrusted) && (isKeystore || isFirstOfIssuer);
            if ((shown.isEmpty() || isWanted) && certificates.add(one.certificate())) {
                shown.add(one);
            }
        }
        return shown;
    }

    private List<OwnKey> ranked(CertificateUse use, Instant now, Predicate<X509Certificate> preferred) {
        return all.stream()
                .sorted(Comparator.comparing((OwnKey one) -> one.defect.isPresent())
                        .thenComparing(this::isAuthority)
                        .thenComparing(one -> use.wrongUsage(one.certificate()).isPresent())
                        .thenComparing(one -> hasWrongTime(one, now))
                        .thenComparing(one -> !preferred.test(one.certificate()))
                        .thenComparing(one -> isReplaced(one, use, now)))
                .collect(Collectors.toList());
    }

    private static boolean hasWrongTime(OwnKey key, Instant now) {
        return CertificateUse.wrongTime(List.of(key.certificate()), now).isPresent();
    }

    /** Whether it is the key of the authority that has signed another one. */
    private boolean isAuthority(OwnKey key) {
        return all.stream()
                .anyMatch(other -> !Chains.isSelfSigned(other.certificate())
                        && other.certificate()
                                .getIssuerX500Principal()
                                .equals(key.certificate().getSubjectX500Principal()));
    }

    /** Whether the file also has its renewal. */
    private boolean isReplaced(OwnKey key, CertificateUse use, Instant now) {
        X509Certificate own = key.certificate();
        return !Chains.isSelfSigned(own)
                && all.stream()
                        .filter(other -> other.key.getAlgorithm().equals(key.key.getAlgorithm()))
                        .filter(other -> other.problem(use, now).isEmpty())
                        .map(OwnKey::certificate)
                        .anyMatch(other -> other.getSubjectX500Principal().equals(own.getSubjectX500Principal())
                                && other.getIssuerX500Principal().equals(own.getIssuerX500Principal())
                                && other.getNotAfter()
                                        .toInstant()
                                        .isAfter(own.getNotAfter().toInstant()));
    }
}
