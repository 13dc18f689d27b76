package io.minikafka.it.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.config.Settings;
import io.minikafka.common.tls.ClientTls;
import io.minikafka.testing.Prerequisite;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import javax.net.ssl.SSLContext;

/** A certificate authority that Java does not trust, run with {@code openssl}. All of them have the same name. */
public final class PrivateAuthority {
    private final Path folder;
    private int issued;

    public PrivateAuthority(Path folder) throws IOException {
        this.folder = Files.createDirectories(folder);
        request("ca", "/CN=Test authority");
    }

    /** For truststores. */
    public Path certificate() {
        return folder.resolve("ca.crt");
    }

    /**
     * Returns a PEM file with a new key and its certificate, which is valid for clients and for servers on loopback.
     *
     * @param subject as OpenSSL takes it, such as {@code /O=Acme/CN=billing}
     */
    public Path issue(String subject) throws IOException {
        return issue(subject, "DNS:localhost,IP:127.0.0.1");
    }

    /** The same with other alternative names. */
    public Path issue(String subject, String names) throws IOException {
        String name = "issued" + ++issued;
        request(
                name,
                subject,
                "-CA",
                "ca.crt",
                "-CAkey",
                "ca.key",
                "-addext",
                "basicConstraints=CA:FALSE",
                "-addext",
                "subjectAltName=critical," + names);
        return Files.writeString(
                folder.resolve(name + ".pem"),
                Files.readString(folder.resolve(name + ".key")) + Files.readString(folder.resolve(name + ".crt")));
    }

    private void request(String name, String subject, String... more) throws IOException {
        List<String> command = new ArrayList<>(
                List.of("openssl req -x509 -nodes -days 90 -newkey ec -pkeyopt ec_paramgen_curve:P-256".split(" ")));
        command.addAll(List.of("-keyout", name + ".key", "-out", name + ".crt", "-subj", subject));
        command.addAll(List.of(more));
        Process openssl;
        try {
            openssl = new ProcessBuilder(command)
                    .directory(folder.toFile())
                    .redirectErrorStream(true)
                    .start();
        } catch (IOException e) {
            openssl = Prerequisite.missing("openssl cannot be used: " + e.getMessage());
        }
        String output = new String(openssl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
        assertThat(openssl.onExit().join().exitValue()).as(output).isZero();
    }

    /** For a client or a server that trusts this authority, and has the key of an issued file or none. */
    public SSLContext context(Optional<Path> key) throws IOException, GeneralSecurityException {
        Map<String, String> settings = new HashMap<>(Map.of(
                "security.protocol",
                "SSL",
                "ssl.truststore.location",
                certificate().toString()));
        key.ifPresent(file -> settings.put("ssl.keystore.location", file.toString()));
        return ClientTls.javaContext(Settings.parse(ClientTls.KEYS, settings)).orElseThrow();
    }
}
