package io.minikafka.doubles;

import static org.awaitility.Awaitility.await;

import java.net.BindException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.time.Duration;
import java.util.Objects;
import java.util.concurrent.ThreadLocalRandom;

/**
 * A port that stays the same while nobody listens on it for a while: below those that the system gives to outgoing
 * connections, which could take it.
 */
public final class StablePort {
    private StablePort() {}

    /** Opens something on an address, or fails with a {@link BindException}. */
    public interface Opener<T> {
        T open(InetSocketAddress address) throws Exception;
    }

    /**
     * Opens something on this port, or with 0 on any that is free. A port that was listened on is free only when the
     * selector has seen that this has ended.
     */
    public static <T> T bind(int port, Opener<T> opener) {
        return await().pollDelay(Duration.ZERO)
                .pollInterval(Duration.ofMillis(2))
                .ignoreExceptionsInstanceOf(BindException.class)
                .until(
                        () -> {
                            int candidate = port > 0
                                    ? port
                                    : ThreadLocalRandom.current().nextInt(20_000, 30_000);
                            return opener.open(new InetSocketAddress(InetAddress.getLoopbackAddress(), candidate));
                        },
                        Objects::nonNull);
    }
}
