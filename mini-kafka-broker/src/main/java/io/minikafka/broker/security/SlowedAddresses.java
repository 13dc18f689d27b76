package io.minikafka.broker.security;

import io.minikafka.broker.overload.ClientKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/**
 * Slows down addresses from which wrong passwords come. Slowing down users instead would let anybody lock them out.
 *
 * <p>Threads: one.
 */
final class SlowedAddresses {
    /** The first wrong passwords cause no delay. One is forgotten every {@link #FORGOTTEN_NANOS}. */
    static final int FREE = 10;

    /** The same for all IPv6 networks of one site together. Few clients with an old password do not reach it. */
    static final int FREE_OF_SITE = 1000;

    static final long FORGOTTEN_NANOS = TimeUnit.SECONDS.toNanos(10);

    /** Between two logins from a slowed address. */
    static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** Logins that would have to wait longer are refused. */
    static final long LONGEST_DELAY_NANOS = TimeUnit.SECONDS.toNanos(5);

    private static final int MAX_COUNTED = 50; // above those without a delay
    private static final int MAX_ADDRESSES = 10_000;

    private final Map<ClientKey, Address> addresses = new LinkedHashMap<>(16, 0.75f, true) {
        private static final long serialVersionUID = 1L;

        @Override
        protected boolean removeEldestEntry(Map.Entry<ClientKey, Address> eldest) {
            return size() > MAX_ADDRESSES;
        }
    };

    private static final class Address {
        final int free;
        int failures;
        long countedNanos; // the time up to which failures are forgotten
        long nextNanos; // when the next login may begin

        Address(int free, long nowNanos) {
            this.free = free;
            this.countedNanos = nowNanos;
            this.nextNanos = nowNanos;
        }

        boolean isSlowed(long nowNanos) {
            long forgotten = (nowNanos - countedNanos) / FORGOTTEN_NANOS;
            failures = (int) Math.max(0, failures - forgotten);
            countedNanos += forgotten * FORGOTTEN_NANOS;
            return failures >= free;
        }
    }

    /** How long a login has to wait. It counts as begun after that, unless it is refused. */
    long delayNanos(String host, long nowNanos) {
        ClientKey client = ClientKey.of(host);
        List<Address> slowed = Stream.of(client, client.site())
                .map(addresses::get)
                .filter(address -> address != null && address.isSlowed(nowNanos))
                .toList();
        long delayNanos = 0;
        for (Address address : slowed) {
            delayNanos = Math.max(delayNanos, address.nextNanos - nowNanos);
        }
        if (delayNanos <= LONGEST_DELAY_NANOS) {
            for (Address address : slowed) {
                address.nextNanos = nowNanos + delayNanos + PAUSE_NANOS;
            }
        }
        return delayNanos;
    }

    void failed(String host, long nowNanos) {
        ClientKey client = ClientKey.of(host);
        boolean wasSlowed = count(client, FREE, nowNanos);
        if (!wasSlowed && !client.site().equals(client)) {
            count(client.site(), FREE_OF_SITE, nowNanos);
        }
    }

    /** Returns whether the address was slowed already. */
    private boolean count(ClientKey client, int free, long nowNanos) {
        Address address = addresses.computeIfAbsent(client, key -> new Address(free, nowNanos));
        boolean wasSlowed = address.isSlowed(nowNanos);
        address.failures = Math.min(address.failures + 1, free + MAX_COUNTED);
        return wasSlowed;
    }
}
