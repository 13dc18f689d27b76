package io.minikafka.broker.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.testing.Seeds;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.function.LongFunction;
import org.junit.jupiter.api.Test;

final class SlowedAddressesTest {
    private static final String OTHER = "2001:db8:1:ffff:0:0:0:1";
    private static final String PROXY = "192.0.2.1";
    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

    private SlowedAddresses addresses = new SlowedAddresses();
    private long nowNanos;

    /** Returns whether the wrong password is checked at all. */
    private boolean fail(String host, String user) {
        SlowedAddresses.Turn turn = addresses.turnOf(host, user, nowNanos);
        boolean isChecked = turn.delayNanos() <= SlowedAddresses.LONGEST_DELAY_NANOS;
        if (isChecked) {
            addresses.failed(host, user, turn, nowNanos);
        }
        return isChecked;
    }

    private void guess(int networks, int guesses) {
        for (int i = 0; i < networks * guesses; i++) {
            addresses.failed(
                    "2001:db8:1:" + Integer.toHexString(i % networks) + ":0:0:0:1",
                    "name" + i,
                    new SlowedAddresses.Turn(0, false),
                    0);
        }
    }

    /** Sends ten wrong passwords a second from the proxy, and returns how many are checked. */
    private int failFor(int seconds, LongFunction<String> names) {
        int checked = 0;
        for (long i = 0; i < seconds * 10L; i++) {
            checked += fail(PROXY, names.apply(i)) ? 1 : 0;
            nowNanos += STEP_NANOS;
        }
        return checked;
    }

    private boolean isSlowed(String host, String user) {
        addresses.turnOf(host, user, nowNanos);
        return addresses.turnOf(host, user, nowNanos).delayNanos() > 0;
    }

    @Test
    void aSiteHasNotAsManyGuessesAsItHasNetworks() {
        guess(SlowedAddresses.FREE_OF_SITE, 1);

        assertThat(isSlowed(OTHER, "ann")).isTrue();
        assertThat(isSlowed("2001:db8:2:0:0:0:0:1", "ann")).isFalse();
    }

    @Test
    void oneNetworkDoesNotSlowDownTheOthersOfItsSite() {
        guess(1, 2 * SlowedAddresses.FREE_OF_SITE);

        assertThat(isSlowed("2001:db8:1:0:0:0:0:1", "ann")).isTrue();
        assertThat(isSlowed(OTHER, "ann")).isFalse();
    }

    @Test
    void anOutdatedPasswordNeverDelaysAnotherUserEvenAfterATypingError() {
        for (int minute = 0; minute < 30; minute++) {
            failFor(60, i -> "billing");
            fail(PROXY, "user" + minute);

            assertThat(isSlowed(PROXY, "billing")).isTrue();
            assertThat(isSlowed(PROXY, "user" + minute)).isFalse();
        }
    }

    @Test
    void eightUsersWithOutdatedPasswordsDoNotKeepANinthOut() {
        failFor(120, i -> "application" + Math.floorMod(Long.hashCode(i * 0x9E3779B97F4A7C15L), 8));

        assertThat(isSlowed(PROXY, "admin")).isFalse();
    }

    @Test
    void guessesAcrossNamesDoNotDelayAUserWhoHasLoggedInFromThere() {
        addresses.succeeded(PROXY, "ann");

        failFor(605, i -> "name" + i);

        assertThat(isSlowed(PROXY, "ann")).isFalse();
        assertThat(isSlowed(PROXY, "name")).isTrue();
    }

    /** The first 10 are free, 6 may wait in the queue, and 30 that skip it may not have been paid for yet. */
    @Test
    void noChoiceOfNamesGivesMoreThanOneGuessASecond() {
        Seeds.range(30).forEach(seed -> {
            Random random = new Random(seed);
            addresses = new SlowedAddresses();
            int names = 1 << random.nextInt(14);
            int known = random.nextInt(names + 1);

            int checked = failFor(1000, i -> {
                if (known > 0) {
                    addresses.succeeded(PROXY, "name" + random.nextInt(known));
                }
                return "name" + random.nextInt(names);
            });

            assertThat(checked).as("with %d names", names).isLessThanOrEqualTo(1000 + 10 + 6 + 30);
        });
    }
}
