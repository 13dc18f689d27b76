package io.minikafka.broker.security;

import io.minikafka.broker.overload.ClientKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Limits an address from which wrong passwords come to one attempt a second. Slowing down users instead would let anybody lock them
 * out.
 *
 * <p>Many users may share an address, so those who have not failed there repeatedly skip its queue. Each failure of such an attempt
 * delays the queue by a second, so guessing gets no faster. After a few of them, the attempts for further names have to queue too,
 * and only users who have logged in from the address before still skip it.
 *
 * <p>Threads: one.
 */
final class SlowedAddresses {
    /** The first wrong passwords cause no delay. One is forgotten every {@link #FORGOTTEN_NANOS}. */
    static final int FREE = 10;

    /** The same for all IPv6 networks of one site together. Few clients with an old password do not reach it. */
    static final int FREE_OF_SITE = 1000;

    /** After so many wrong passwords, a user cannot skip the queue of the address. One is forgotten every minute. */
    static final int FREE_OF_USER = 3;

    static final long FORGOTTEN_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Between two logins from a slowed address. */
    static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Logins that would have to wait longer are refused. */
    static final long LONGEST_DELAY_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** Failures outside the queue that are reserved for users who have logged in from the address before. */
    private static final int RESERVE = 20;

    private static final long FORGOTTEN_OF_USER_NANOS = TimeUnit.MINUTES.toNanos(1);
    private static final int MAX_COUNTED = 50; // above those without a delay
    private static final int MAX_COUNTED_OF_USER = 10;
    private static final int MAX_ENTRIES = 10_000;
    private static final int MAX_NAME_CHARS = 200;

    private final Map<ClientKey, Address> addresses = leastRecentlyUsed();
    private final Map<Sender, Failures> users = leastRecentlyUsed();
    private final Map<Sender, Boolean> loggedIn = leastRecentlyUsed(); // apart, so that guesses cannot displace them

    /**
     * The place of one attempt.
     *
     * @param delayNanos how long it has to wait
     * @param isQueued whether the pause after it is reserved already
     */
    record Turn(long delayNanos, boolean isQueued) {}

    private record Sender(ClientKey client, String user) {
        static Sender of(String host, String user) {
            return new Sender(ClientKey.of(host), user.substring(0, Math.min(user.length(), MAX_NAME_CHARS)));
        }
    }

    /** A leaky bucket. */
    private static final class Failures {
        private final int max;
        private final long forgottenNanos;
        private int count;
        private long countedNanos; // the time up to which failures are forgotten

        Failures(int max, long forgottenNanos, long nowNanos) {
            this.max = max;
            this.forgottenNanos = forgottenNanos;
            this.countedNanos = nowNanos;
        }

        int at(long nowNanos) {
            long forgotten = (nowNanos - countedNanos) / forgottenNanos;
            count = (int) Math.max(0, count - forgotten);
            countedNanos += forgotten * forgottenNanos;
            return count;
        }

        void add(long nowNanos) {
            count = Math.min(at(nowNanos) + 1, max);
        }
    }

    private static final class Address {
        final int free;
        final Failures all;
        final Failures unqueued; // without those of users who have failed repeatedly
        long nextNanos; // when the next login in the queue may begin

        Address(int free, long nowNanos) {
            this.free = free;
            this.all = new Failures(free + MAX_COUNTED, FORGOTTEN_NANOS, nowNanos);
            this.unqueued = new Failures(free + RESERVE, FORGOTTEN_NANOS, nowNanos);
            this.nextNanos = nowNanos;
        }

        boolean isSlowed(long nowNanos) {
            return all.at(nowNanos) >= free;
        }
    }

    private static <K, V> Map<K, V> leastRecentlyUsed() {
        return new LinkedHashMap<>(16, 0.75f, true) {
            private static final long serialVersionUID = 1L;

            @Override
            protected boolean removeEldestEntry(Map.Entry<K, V> eldest) {
                return size() > MAX_ENTRIES;
            }
        };
    }

    /** Gives a login its place. It counts as begun after the delay, unless that is too long. */
    Turn turnOf(String host, String user, long nowNanos) {
        Sender sender = Sender.of(host, user);
        List<Address> slowed = Stream.of(sender.client, sender.client.site())
                .map(addresses::get)
                .filter(address -> address != null && address.isSlowed(nowNanos))
                .toList();
        if (slowed.stream().allMatch(address -> maySkip(sender, address, nowNanos))) {
            return new Turn(0, false);
        }
        long delayNanos = 0;
        for (Address address : slowed) {
            delayNanos = Math.max(delayNanos, address.nextNanos - nowNanos);
        }
        if (delayNanos <= LONGEST_DELAY_NANOS) {
            for (Address address : slowed) {
                address.nextNanos = nowNanos + delayNanos + PAUSE_NANOS;
            }
        }
        return new Turn(delayNanos, true);
    }

    private boolean maySkip(Sender sender, Address address, long nowNanos) {
        return !hasFailedRepeatedly(sender, nowNanos)
                && address.unqueued.at(nowNanos) < address.free + (loggedIn.containsKey(sender) ? RESERVE : 0);
    }

    private boolean hasFailedRepeatedly(Sender sender, long nowNanos) {
        Failures failures = users.get(sender);
        return failures != null && failures.at(nowNanos) >= FREE_OF_USER;
    }

    /** A right password forgets no failure, or each login of a user would give a guesser further attempts. */
    void succeeded(String host, String user) {
        loggedIn.put(Sender.of(host, user), true);
    }

    void failed(String host, String user, Turn turn, long nowNanos) {
        Sender sender = Sender.of(host, user);
        boolean isUnqueued = !turn.isQueued && !hasFailedRepeatedly(sender, nowNanos);
        users.computeIfAbsent(sender, first -> new Failures(MAX_COUNTED_OF_USER, FORGOTTEN_OF_USER_NANOS, nowNanos))
                .add(nowNanos);
        boolean wasSlowed = count(sender.client, FREE, isUnqueued, nowNanos);
        if (!wasSlowed && !sender.client.site().equals(sender.client)) {
            count(sender.client.site(), FREE_OF_SITE, isUnqueued, nowNanos);
        }
    }

    /** Returns whether the address was slowed already. */
    private boolean count(ClientKey client, int free, boolean isUnqueued, long nowNanos) {
        Address address = addresses.computeIfAbsent(client, key -> new Address(free, nowNanos));
        boolean wasSlowed = address.isSlowed(nowNanos);
        address.all.add(nowNanos);
        if (isUnqueued) {
            address.unqueued.add(nowNanos);
        }
        if (isUnqueued && wasSlowed) {
            address.nextNanos = nowNanos + Math.max(0, address.nextNanos - nowNanos) + PAUSE_NANOS;
        }
        return wasSlowed;
    }
}
