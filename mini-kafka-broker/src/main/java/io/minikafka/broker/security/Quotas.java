package io.minikafka.broker.security;

import io.minikafka.broker.overload.TokenBucket;
import io.minikafka.common.acl.Acl;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.atomic.AtomicReference;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.LongSupplier;
import java.util.stream.Stream;

/**
 * Limits how fast users and client ids write and read, and how busy they keep the event loops. Entities and their order are
 * those of Apache Kafka.
 *
 * <p>Threads: the one that applies metadata calls {@link #update}; everything else is for any thread.
 */
public final class Quotas {
    private static final String DEFAULT = QuotaEntity.DEFAULT;

    /** Clients choose their ids, so unused ones are forgotten beyond this number, once a second. */
    private static final int MAX_ALLOWANCES = 10_000;

    private static final long FORGETTING_NANOS = TimeUnit.SECONDS.toNanos(1);

    /** One percent of the time of an event loop, each second. */
    private static final double PERCENT_IN_NANOS = TimeUnit.SECONDS.toNanos(1) / 100.0;

    /** The delay for time is capped, so a debt can grow without end. Apache Kafka forgets it after its 11 windows of a second. */
    private static final long MAX_TIME_DEBT_NANOS = TimeUnit.SECONDS.toNanos(11);

    private record Key(String quota, QuotaEntity entity) {}

    /** The quotas at one moment, and what clients have used of them. */
    private record Rates(Map<QuotaEntity, Map<String, Double>> quotas, Map<Key, TokenBucket> buckets) {
        static final Rates NONE = new Rates(Map.of(), Map.of());
    }

    /** What one client may use. Each is null if it is unlimited. */
    public static final class Limits {
        public final TokenBucket produced;
        public final TokenBucket consumed;
        public final TokenBucket loopNanos;
        private final Rates rates;
        private final String user;
        private final String clientId;
        private final String alias;

        private Limits(Rates rates, String user, String clientId, String alias, long nowNanos) {
            this.rates = rates;
            this.user = user;
            this.clientId = clientId;
            this.alias = alias;
            this.produced = bucket(QuotaEntity.PRODUCER_BYTE_RATE, 1, Long.MAX_VALUE, nowNanos);
            this.consumed = bucket(QuotaEntity.CONSUMER_BYTE_RATE, 1, Long.MAX_VALUE, nowNanos);
            this.loopNanos = bucket(QuotaEntity.REQUEST_PERCENTAGE, PERCENT_IN_NANOS, MAX_TIME_DEBT_NANOS, nowNanos);
        }

        private TokenBucket bucket(String quota, double unit, long maxDebtNanos, long nowNanos) {
            return Stream.of(
                            new QuotaEntity(user, alias),
                            new QuotaEntity(user, clientId),
                            new QuotaEntity(user, DEFAULT),
                            new QuotaEntity(user, null),
                            new QuotaEntity(DEFAULT, alias),
                            new QuotaEntity(DEFAULT, clientId),
                            new QuotaEntity(DEFAULT, DEFAULT),
                            new QuotaEntity(DEFAULT, null),
                            new QuotaEntity(null, alias),
                            new QuotaEntity(null, clientId),
                            new QuotaEntity(null, DEFAULT))
                    .filter(entity -> entity.clientId() == null || !clientId.isEmpty()) // as in Apache Kafka
                    .filter(entity ->
                            rates.quotas.getOrDefault(entity, Map.of()).containsKey(quota))
                    .findFirst()
                    .map(entity -> {
                        String id = alias.equals(entity.clientId()) ? alias : clientId;
                        QuotaEntity own = new QuotaEntity(
                                entity.user() == null ? null : user, entity.clientId() == null ? null : id);
                        double rate = rates.quotas.get(entity).get(quota) * unit;
                        return rates.buckets.computeIfAbsent(
                                new Key(quota, own), key -> new TokenBucket(rate, maxDebtNanos, nowNanos));
                    })
                    .orElse(null);
        }
    }

    private final LongSupplier nanoTime;
    private final LongAdder throttled = new LongAdder();
    private final AtomicReference<Rates> current = new AtomicReference<>(Rates.NONE);
    private final AtomicLong forgottenNanos; // when somebody last looked for unused buckets

    public Quotas(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
        this.forgottenNanos = new AtomicLong(nanoTime.getAsLong());
    }

    /** From now on, these are the quotas. */
    public void update(SecurityImage image) {
        if (!image.quotas().equals(current.get().quotas)) {
            current.set(image.quotas().isEmpty() ? Rates.NONE : new Rates(image.quotas(), new ConcurrentHashMap<>()));
        }
    }

    /** Whether there are any quotas. */
    @SuppressWarnings("ReferenceEquality")
    public boolean areSet() {
        return current.get() != Rates.NONE;
    }

    public long nanos() {
        return nanoTime.getAsLong();
    }

    /**
     * The limits of a client, which share what they allow with other clients of the same user or client id.
     *
     * @param known those that the client had before; null for a new client
     * @param principal such as {@code User:ann}
     * @param alias another id of the client, whose quotas come first; {@code clientId} if it has no other
     */
    @SuppressWarnings("ReferenceEquality") // new rates for whatever changes the limits
    public Limits of(Limits known, String principal, String clientId, String alias) {
        Rates rates = current.get();
        String user = principal.substring(Acl.USER.length());
        if (known != null
                && known.rates == rates
                && known.user.equals(user)
                && known.clientId.equals(clientId)
                && known.alias.equals(alias)) {
            return known;
        }
        long now = nanos();
        if (rates.buckets.size() >= MAX_ALLOWANCES) {
            forgetUnused(rates, now);
        }
        return new Limits(current.get(), user, clientId, alias, now);
    }

    /** All clients get their limits anew after that: whoever kept a forgotten one would have it beside the next of his user. */
    private void forgetUnused(Rates rates, long nowNanos) {
        long last = forgottenNanos.get();
        if (nowNanos - last >= FORGETTING_NANOS && forgottenNanos.compareAndSet(last, nowNanos)) {
            rates.buckets.values().removeIf(bucket -> bucket.isFull(nowNanos));
            current.compareAndSet(rates, new Rates(rates.quotas, rates.buckets));
        }
    }

    /** How many are kept. */
    int buckets() {
        return current.get().buckets.size();
    }

    /** Counts a request whose client has to wait. */
    public void throttled() {
        throttled.increment();
    }

    public long throttledCount() {
        return throttled.sum();
    }
}
