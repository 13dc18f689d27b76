package io.minikafka.broker.tls;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.security.cert.Certificate;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.UUID;

/** Writes the files of a {@link ClusterKey}: the keystore for brokers, and the certificates for clients. */
public final class ClusterKeyFiles {
    /** Strict clients want the key usage of an authority (RFC 5280, 4.2.1.3). Brokers also sign their handshakes with the key. */
    private static final List<String> EXTENSIONS =
            List.of("bc:critical=ca:true", "ku:critical=keyCertSign,digitalSignature");

    private ClusterKeyFiles() {}

    /**
     * Makes a new key in {@code file}, which only its owner can read.
     *
     * @param certificate gets the certificate, by which clients can trust all brokers with {@code tls=auto}
     */
    public static void make(Path file, Path certificate) throws IOException {
        try (DraftFolder drafts = DraftFolder.in(file.toAbsolutePath().getParent())) {
            KeyStore.PrivateKeyEntry key = newKey(drafts);
            write(drafts, key, Set.of(key.getCertificate()), file, certificate);
        } catch (GeneralSecurityException e) {
            throw new IOException("a key cannot be made: " + e.getMessage(), e);
        }
    }

    /**
     * Makes a new key, and writes the files with which a running cluster gets from the old key to it. Brokers with the files of two
     * neighbouring steps admit each other.
     *
     * <ol>
     *   <li>Brokers show the old key, and admit both.
     *   <li>They show the new key, and admit both.
     *   <li>They show the new key, and admit no other.
     * </ol>
     *
     * @param folder must not exist; it gets the folders 1, 2 and 3, whose files are named as those of the old key
     */
    public static void rotate(ClusterKey old, Path folder) throws IOException {
        try (DraftFolder drafts = DraftFolder.in(folder.toAbsolutePath().getParent())) {
            KeyStore.PrivateKeyEntry next = newKey(drafts);
            Set<Certificate> both = new LinkedHashSet<>(List.of(next.getCertificate()));
            both.addAll(old.admitted());
            Files.createDirectory(folder);
            Path name = old.file().getFileName();
            writeStep(drafts, old.entry(), both, folder.resolve("1").resolve(name));
            writeStep(drafts, next, both, folder.resolve("2").resolve(name));
            writeStep(
                    drafts,
                    next,
                    Set.of(next.getCertificate()),
                    folder.resolve("3").resolve(name));
        } catch (GeneralSecurityException e) {
            throw new IOException("a key cannot be made: " + e.getMessage(), e);
        }
    }

    /** Each key has a name of its own, so that people and clients can tell two apart. */
    private static KeyStore.PrivateKeyEntry newKey(DraftFolder drafts) throws IOException, GeneralSecurityException {
        String name = "Mini Kafka cluster " + UUID.randomUUID().toString().substring(0, 8);
        return Keytool.newKey(drafts, name, EXTENSIONS, Optional.empty());
    }

    private static void writeStep(
            DraftFolder drafts, KeyStore.PrivateKeyEntry key, Set<Certificate> admitted, Path file)
            throws IOException, GeneralSecurityException {
        Files.createDirectory(file.getParent());
        write(drafts, key, admitted, file, ClusterKey.certificateOf(file));
    }

    private static void write(
            DraftFolder drafts, KeyStore.PrivateKeyEntry key, Set<Certificate> admitted, Path file, Path certificates)
            throws IOException, GeneralSecurityException {
        KeyStore store = Keytool.keystore(Optional.of(key));
        for (Certificate each : admitted) {
            if (!each.equals(key.getCertificate())) {
                store.setCertificateEntry("admitted" + store.size(), each);
            }
        }
        drafts.writeCertificates(admitted, certificates);
        drafts.writeKeystore(store, file);
    }
}
