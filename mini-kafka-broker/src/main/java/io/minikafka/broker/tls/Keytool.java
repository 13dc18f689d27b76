package io.minikafka.broker.tls;

import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.NativeExecutable;
import io.minikafka.common.tls.TrustStore;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.security.KeyStore;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/** The program of the JDK that makes keys and certificates. The native executable contains it. */
final class Keytool {
    private static final int DAYS = 3650;
    private static final int TIMEOUT_SECONDS = 60;
    private static final String NEW_ALIAS = "new";
    private static final String CLUSTER_ALIAS = "cluster";

    private Keytool() {}

    /**
     * Makes a key with its certificate.
     *
     * @param extensions values of {@code -ext}
     * @param signer empty for a certificate that signs itself
     */
    static KeyStore.PrivateKeyEntry newKey(
            DraftFolder drafts, String name, List<String> extensions, Optional<KeyStore.PrivateKeyEntry> signer)
            throws IOException, GeneralSecurityException {
        Path keystore = drafts.draft(keystore(signer));
        List<String> options = new ArrayList<>(List.of(
                "-genkeypair",
                "-alias",
                NEW_ALIAS,
                "-keyalg",
                "EC",
                "-groupname",
                "secp256r1",
                "-validity",
                Integer.toString(DAYS),
                "-dname",
                "CN=" + name,
                "-storetype",
                "PKCS12",
                "-storepass",
                ClusterKey.PASSWORD,
                "-keystore",
                keystore.toString()));
        extensions.forEach(extension -> options.addAll(List.of("-ext", extension)));
        if (signer.isPresent()) {
            options.addAll(List.of("-signer", CLUSTER_ALIAS, "-signerkeypass", ClusterKey.PASSWORD));
        }
        run(options);
        return (KeyStore.PrivateKeyEntry) TrustStore.keystore(keystore, "PKCS12", ClusterKey.PASSWORD)
                .getEntry(NEW_ALIAS, new KeyStore.PasswordProtection(ClusterKey.PASSWORD.toCharArray()));
    }

    /** A new keystore in memory, with the key of a cluster if there is one. */
    static KeyStore keystore(Optional<KeyStore.PrivateKeyEntry> key) throws IOException, GeneralSecurityException {
        KeyStore store = KeyStore.getInstance("PKCS12");
        store.load(null, null);
        if (key.isPresent()) {
            store.setKeyEntry(
                    CLUSTER_ALIAS,
                    key.get().getPrivateKey(),
                    ClusterKey.PASSWORD.toCharArray(),
                    key.get().getCertificateChain());
        }
        return store;
    }

    private static List<String> program() {
        return NativeExecutable.path()
                .map(executable -> List.of(executable, NativeExecutable.KEYTOOL))
                .orElseGet(() -> List.of(
                        Path.of(System.getProperty("java.home"), "bin", "keytool")
                                .toString(),
                        "-J-XX:+UseSerialGC", // these two halve what it computes, which is mostly its start
                        "-J-XX:TieredStopAtLevel=1"));
    }

    private static void run(List<String> options) throws IOException {
        List<String> command = new ArrayList<>(program());
        command.addAll(options);
        Process process;
        try {
            process = new ProcessBuilder(command).redirectErrorStream(true).start();
        } catch (IOException e) {
            throw new ConfigException(
                    "a certificate is made with the program keytool of the JDK, and " + command.get(0)
                            + " cannot be run: use" + " tls=on with ssl.certificate.location and ssl.key.location",
                    e);
        }
        try {
            process.getOutputStream().close();
            String said = new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            if (!process.waitFor(TIMEOUT_SECONDS, TimeUnit.SECONDS) || process.exitValue() != 0) {
                throw new IOException("keytool could not make a certificate: " + said.strip());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted while keytool makes a certificate", e);
        } finally {
            process.destroyForcibly();
        }
    }
}
