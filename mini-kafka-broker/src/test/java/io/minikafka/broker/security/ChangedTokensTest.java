package io.minikafka.broker.security;

import io.minikafka.testing.Seeds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.jose4j.lang.JoseException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Strangers send what they have seen of the logins of others again, cut, changed or in another order. Nobody gets in. */
@Tag("slow")
final class ChangedTokensTest {
    private static final int ROUNDS = Seeds.rounds(400);

    private final Random random = new Random(Seeds.one());

    @Test
    void nobodyGetsInWithThem(@TempDir Path folder) throws IOException, JoseException {
        RefusedLogins logins = new RefusedLogins(folder);
        List<byte[]> seen = logins.seen();
        for (int round = 0; round < ROUNDS; round++) {
            logins.logIn(random.nextInt(logins.mechanisms()), List.of(changed(seen), changed(seen), changed(seen)));
            logins.show(changed(seen));
        }
    }

    private byte[] changed(List<byte[]> seen) {
        byte[] changed = seen.get(random.nextInt(seen.size())).clone();
        for (int change = random.nextInt(4); change > 0 && changed.length > 0; change--) {
            int at = random.nextInt(changed.length);
            switch (random.nextInt(5)) {
                case 0 -> changed[at] = (byte) random.nextInt();
                case 1 -> changed[at] = (byte) "\0\1,=.{\"nrpca".charAt(random.nextInt(12));
                case 2 -> changed = Arrays.copyOf(changed, at);
                case 3 -> changed = Arrays.copyOfRange(changed, at, changed.length);
                default -> { // a part of it comes twice
                    byte[] longer = Arrays.copyOf(changed, 2 * changed.length - at);
                    System.arraycopy(changed, at, longer, changed.length, changed.length - at);
                    changed = longer;
                }
            }
        }
        return changed;
    }
}
