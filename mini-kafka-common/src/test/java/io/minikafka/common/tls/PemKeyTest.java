package io.minikafka.common.tls;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import io.minikafka.testing.Seeds;
import java.io.IOException;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.PrivateKey;
import java.security.Signature;
import java.security.cert.Certificate;
import java.security.cert.X509Certificate;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** With files of OpenSSL, which {@code make-keys.sh} beside them writes. */
final class PemKeyTest {
    @TempDir
    Path folder;

    static Path file(String name) throws URISyntaxException {
        return Path.of(PemKeyTest.class.getResource(name).toURI());
    }

    static Certificate certificate(String name) throws Exception {
        return TlsFile.read(file(name + ".pem")).certificates().get(0);
    }

    static PrivateKey key(Path file, String password, Certificate certificate) throws IOException {
        return PemKey.keys(TlsFile.read(file), password, List.of((X509Certificate) certificate))
                .all()
                .get(0)
                .key;
    }

    @ParameterizedTest
    @CsvSource({
        "rsa, pkcs1, '', SHA256withRSA",
        "ec, sec1, '', SHA256withECDSA",
        "ed25519, pkcs8, '', Ed25519",
        "ec, aes256, secret, SHA256withECDSA",
        "ec, aes128-sha1, secret, SHA256withECDSA",
        "ec, des3, secret, SHA256withECDSA",
        "ec, pkcs12, secret, SHA256withECDSA"
    })
    void aKeySignsForItsCertificate(String owner, String format, String password, String algorithm) throws Exception {
        Signature signature = Signature.getInstance(algorithm);

        signature.initSign(key(file(owner + "-" + format + ".key"), password, certificate(owner)));

        signature.update((byte) 1);
        byte[] signed = signature.sign();
        signature.initVerify(certificate(owner));
        signature.update((byte) 1);
        assertThat(signature.verify(signed)).isTrue();
    }

    @ParameterizedTest
    @CsvSource({
        "ec-aes256.key, '', ssl.key.password is not set",
        "ec-aes256.key, wrong, ssl.key.password is not its password",
        "ec-pkcs12.key, wrong, ssl.key.password is not its password",
        "ec-scrypt.key, secret, openssl pkcs8 -topk8",
        "ec-proc-type.key, secret, openssl pkcs8 -topk8",
        "rsa-pkcs1.key, '', is no EC key",
        "ec.pem, '', has no private key"
    })
    void aKeyThatCannotBeUsedIsNamedWithTheReason(String name, String password, String reason) throws Exception {
        assertThatThrownBy(() -> key(file(name), password, certificate("ec")))
                .hasMessageStartingWith(file(name).toString())
                .hasMessageContaining(reason);
    }

    @ParameterizedTest
    @ValueSource(strings = {"ec-sec1.key", "ec-aes256.key", "ec-pkcs12.key"})
    void aDamagedKeyIsReadOrNamed(String name) throws Exception {
        long seed = Seeds.one();
        Random random = new Random(seed);
        Certificate certificate = certificate("ec");
        TlsFile.Block block = TlsFile.read(file(name)).blocks().stream()
                .filter(each -> each.label.endsWith("KEY"))
                .findFirst()
                .orElseThrow();
        Path damaged = folder.resolve("damaged.key");

        for (int i = 0; i < 50; i++) {
            byte[] bytes = block.decode();
            bytes[random.nextInt(bytes.length)] = (byte) random.nextInt();
            bytes = Arrays.copyOf(bytes, random.nextInt(4) == 0 ? random.nextInt(bytes.length) : bytes.length);
            Files.writeString(
                    damaged,
                    "-----BEGIN " + block.label + "-----\n"
                            + Base64.getEncoder().encodeToString(bytes) + "\n-----END " + block.label + "-----\n");

            Throwable thrown = catchThrowable(() -> key(damaged, "secret", certificate));

            if (thrown != null) {
                assertThat(thrown)
                        .as("seed " + seed)
                        .isInstanceOf(IOException.class)
                        .hasMessageStartingWith(damaged.toString());
            }
        }
    }

    @Test
    void lengthsOfEachFormAreReadAsWritten() throws IOException {
        for (int length : new int[] {0, 127, 128, 255, 256, 65_535, 65_536}) {
            assertThat(Der.decode(Der.encode(Der.OCTET_STRING, new byte[length]))
                            .content())
                    .hasSize(length);
        }
    }
}
