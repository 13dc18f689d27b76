package io.minikafka.doubles;

import java.security.NoSuchAlgorithmException;
import java.security.Provider;
import java.security.Security;
import java.security.spec.InvalidKeySpecException;
import java.security.spec.KeySpec;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import javax.crypto.SecretKey;
import javax.crypto.SecretKeyFactory;
import javax.crypto.SecretKeyFactorySpi;
import javax.crypto.spec.PBEKeySpec;
import javax.crypto.spec.SecretKeySpec;
import org.junit.jupiter.api.extension.BeforeAllCallback;
import org.junit.jupiter.api.extension.ExtensionContext;

/**
 * Lets the JDK compute each hash of a password only once. With the first compiler alone, which tests use, a hash takes about 100 ms, and
 * each connection of each command needs one. That was two thirds of the time of the tests with logins.
 *
 * <p>JUnit finds this class as it finds {@link ShortPolls}.
 */
public final class RememberedHashes implements BeforeAllCallback {
    private static final int MAX_HASHES = 1000;

    private record Input(String password, String salt, int iterations, int keyBits) {}

    @Override
    public void beforeAll(ExtensionContext context) {
        Security.insertProviderAt(new Hashes(), 1); // does nothing the second time
    }

    private static final class Hashes extends Provider {
        private static final long serialVersionUID = 1;

        Hashes() {
            super("RememberedHashes", "1", "PBKDF2 of SunJCE with a cache");
            for (String algorithm : List.of("PBKDF2WithHmacSHA256", "PBKDF2WithHmacSHA512")) {
                Map<Input, SecretKey> known = new ConcurrentHashMap<>();
                putService(new Service(this, "SecretKeyFactory", algorithm, Factory.class.getName(), null, null) {
                    @Override
                    public Object newInstance(Object parameter) throws NoSuchAlgorithmException {
                        return new Factory(
                                SecretKeyFactory.getInstance(algorithm, Security.getProvider("SunJCE")), known);
                    }
                });
            }
        }
    }

    private static final class Factory extends SecretKeyFactorySpi {
        private final SecretKeyFactory real;
        private final Map<Input, SecretKey> known;

        Factory(SecretKeyFactory real, Map<Input, SecretKey> known) {
            this.real = real;
            this.known = known;
        }

        @Override
        protected SecretKey engineGenerateSecret(KeySpec spec) throws InvalidKeySpecException {
            if (!(spec instanceof PBEKeySpec asked) || asked.getSalt() == null) {
                return real.generateSecret(spec);
            }
            Input input = new Input(
                    new String(asked.getPassword()),
                    HexFormat.of().formatHex(asked.getSalt()),
                    asked.getIterationCount(),
                    asked.getKeyLength());
            SecretKey hash = known.get(input);
            if (hash == null) {
                hash = new SecretKeySpec(real.generateSecret(spec).getEncoded(), real.getAlgorithm());
                if (known.size() >= MAX_HASHES) {
                    known.clear();
                }
                known.put(input, hash);
            }
            return hash;
        }

        @Override
        protected KeySpec engineGetKeySpec(SecretKey key, Class<?> type) {
            throw new UnsupportedOperationException();
        }

        @Override
        protected SecretKey engineTranslateKey(SecretKey key) {
            throw new UnsupportedOperationException();
        }
    }
}
