package io.minikafka.it;

import static org.assertj.core.api.Assertions.assertThat;

import java.security.GeneralSecurityException;
import java.util.List;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.spec.PBEKeySpec;
import org.junit.jupiter.api.Test;

final class RememberedHashesTest {
    @Test
    void eachHashIsThatOfTheJdkAndIsComputedOnce() throws GeneralSecurityException {
        List<PBEKeySpec> inputs = List.of(
                new PBEKeySpec(new char[] {'a'}, new byte[] {1}, 1, 256),
                new PBEKeySpec(new char[] {'b'}, new byte[] {1}, 1, 256),
                new PBEKeySpec(new char[] {'a'}, new byte[] {2}, 1, 256),
                new PBEKeySpec(new char[] {'a'}, new byte[] {1}, 2, 256),
                new PBEKeySpec(new char[] {'a'}, new byte[] {1}, 1, 128));

        for (String algorithm : List.of("PBKDF2WithHmacSHA256", "PBKDF2WithHmacSHA512")) {
            for (PBEKeySpec input : inputs) {
                SecretKey hash = SecretKeyFactory.getInstance(algorithm).generateSecret(input);

                assertThat(hash.getEncoded())
                        .isEqualTo(SecretKeyFactory.getInstance(algorithm, "SunJCE")
                                .generateSecret(input)
                                .getEncoded());
                assertThat(SecretKeyFactory.getInstance(algorithm).generateSecret(input))
                        .isSameAs(hash);
            }
        }
    }
}
