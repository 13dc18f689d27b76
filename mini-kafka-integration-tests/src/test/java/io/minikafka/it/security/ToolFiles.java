package io.minikafka.it.security;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.testing.Prerequisite;
import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** A folder in which {@code openssl} and {@code keytool} write keys and certificates. It has a root and an issuer below it. */
final class ToolFiles {
    static final String PASSWORD = "secret";
    static final String UMLAUTS = "gr\u00fc\u00dfe\u20ac";

    enum KeyType {
        RSA("rsa:2048"),
        RSA_PSS("rsa-pss -pkeyopt rsa_keygen_bits:2048"),
        RSA_PSS_SHA256("rsa-pss -pkeyopt rsa_keygen_bits:2048 -pkeyopt rsa_pss_keygen_md:sha256"
                + " -pkeyopt rsa_pss_keygen_mgf1_md:sha256 -pkeyopt rsa_pss_keygen_saltlen:32"),
        P256("ec -pkeyopt ec_paramgen_curve:P-256"),
        P384("ec -pkeyopt ec_paramgen_curve:P-384"),
        P521("ec -pkeyopt ec_paramgen_curve:P-521"),
        ED25519("ed25519"),
        ED448("ed448");

        final String option;

        KeyType(String option) {
            this.option = option;
        }
    }

    /** Each script writes the file {@code out} from the files {@code key} and {@code certs}. */
    enum Container {
        TWO_FILES("", "cp key out"),
        KEY_FIRST("", "cat key certs >out"),
        TRADITIONAL_KEY("", "(cat certs; openssl pkey -in $OWN -traditional || cat $OWN) >out"),
        ENCRYPTED_KEY(PASSWORD, "(cat certs; openssl pkcs8 -topk8 -in $OWN -passout pass:$PW) >out"),
        PKCS7("", "(openssl crl2pkcs7 -nocrl -certfile certs; cat key) >out"),
        PKCS12(PASSWORD, "$EXPORT -out out"),
        LEGACY_PKCS12(PASSWORD, "$EXPORT -legacy -out out"),
        JKS(PASSWORD, "$EXPORT -out between; $IMPORT -srckeystore between -destkeystore out -deststoretype JKS");

        private final String password;
        private final String script;

        Container(String password, String script) {
            this.password = password;
            this.script = script;
        }
    }

    final Path folder;

    ToolFiles(Path folder) throws Exception {
        this.folder = folder;
        if (File.separatorChar != '/' || status("openssl list -providers && setsid true", "") != 0) {
            Prerequisite.<Void>missing("OpenSSL 3 and setsid are needed");
        }
        run("openssl req -x509 -nodes -newkey " + KeyType.P256.option
                + " -keyout root.key -out root.pem -subj /CN=root -days 90");
        sign("issuer", KeyType.RSA.option, "root", "basicConstraints=critical,CA:TRUE\nkeyUsage=keyCertSign");
        issue("other", KeyType.P256.option, "codeSigning");
    }

    /** All orders of a chain, one with repetitions, and one with a key that suits neither brokers nor clients. */
    static List<List<String>> orders() {
        List<List<String>> orders = new ArrayList<>();
        List<String> chain = List.of("own", "issuer", "root");
        for (int first = 0; first < 3; first++) {
            for (int step = 1; step < 3; step++) {
                orders.add(List.of(chain.get(first), chain.get((first + step) % 3), chain.get((first + 2 * step) % 3)));
            }
        }
        orders.add(List.of("own", "own", "root", "issuer", "root"));
        orders.add(List.of("other", "root", "issuer", "own"));
        return orders;
    }

    /** Writes NAME.key and NAME.pem, whose common name is NAME. */
    void issue(String name, String keyOption, String usages) throws Exception {
        sign(name, keyOption, "issuer", "subjectAltName=IP:127.0.0.1\nextendedKeyUsage=" + usages);
    }

    private void sign(String name, String keyOption, String issuer, String extensions) throws Exception {
        Files.writeString(folder.resolve("extensions"), extensions);
        run("""
                openssl req -nodes -newkey %2$s -keyout %1$s.key -out request -subj /CN=%1$s
                openssl x509 -req -in request -CA %3$s.pem -CAkey %3$s.key -days 60 -extfile extensions -out %1$s.pem
                """.formatted(name, keyOption, issuer));
    }

    /** Packs the key that was issued under this name. Returns the settings of a broker for it. */
    Map<String, String> pack(String name, Container container, List<String> order) throws Exception {
        String certificates = String.join(".pem ", order).replace("own", name) + ".pem";
        run("""
                rm -f out; OWN=%s.key; PW='%s'; cat %s >certs; cat %s $OWN >key
                EXPORT="openssl pkcs12 -export -in certs -inkey $OWN -passout pass:$PW"
                IMPORT="keytool -importkeystore -srcstorepass $PW -deststorepass $PW"
                %s
                """.formatted(
                name, container.password, certificates, order.contains("other") ? "other.key" : "", container.script));
        return container == Container.TWO_FILES
                ? new HashMap<>(Map.of("ssl.certificate.location", path("certs"), "ssl.key.location", path("out")))
                : keystore("out", container.password);
    }

    Map<String, String> keystore(String name, String password) {
        return new HashMap<>(Map.of(
                "ssl.keystore.location", path(name), "ssl.keystore.password", password, "ssl.key.password", password));
    }

    String path(String name) {
        return folder.resolve(name).toString();
    }

    void run(String script) throws Exception {
        run(script, "");
    }

    /** There is no terminal, so the tools read passwords from {@code input}. */
    void run(String script, String input) throws Exception {
        assertThat(status("set -e\n" + script, input))
                .as(() -> script + "\n" + output())
                .isZero();
    }

    private int status(String script, String input) throws IOException, InterruptedException {
        Path file = Files.writeString(folder.resolve("script.sh"), script, UTF_8);
        ProcessBuilder builder = new ProcessBuilder("/bin/sh", "-c", "setsid -w sh script.sh")
                .directory(file.getParent().toFile())
                .redirectInput(Files.writeString(folder.resolve("input"), input).toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile());
        builder.environment()
                .merge("PATH", System.getProperty("java.home") + "/bin", (path, java) -> java + ":" + path);
        return builder.start().waitFor();
    }

    private String output() {
        try {
            return Files.readString(folder.resolve("output"));
        } catch (IOException e) {
            return e.toString();
        }
    }
}
