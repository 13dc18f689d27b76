package io.minikafka.broker.security;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.broker.overload.TokenBucket;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class QuotasTest {
    private static final String DEFAULT = QuotaEntity.DEFAULT;
    private static final long SECOND = TimeUnit.SECONDS.toNanos(1);

    private long nowNanos = Long.MAX_VALUE - SECOND; // System.nanoTime may overflow
    private final Quotas quotas = new Quotas(() -> nowNanos);
    private final Map<QuotaEntity, Map<String, Double>> stored = new HashMap<>();

    private void set(String user, String clientId, double bytesPerSecond) {
        stored.put(new QuotaEntity(user, clientId), Map.of(QuotaEntity.PRODUCER_BYTE_RATE, bytesPerSecond));
        quotas.update(new SecurityImage("", Map.of(), Map.of(), Set.of(), stored));
    }

    private TokenBucket produced(String user, String clientId) {
        return quotas.of(null, "User:" + user, clientId, clientId).produced;
    }

    /** A client that was quiet may use a second's worth at once. Twice that shows the rate. */
    private long rate(String user, String clientId) {
        long waitNanos = produced(user, clientId).take(1_000_000, nowNanos) + SECOND;
        return Math.round(1_000_000.0 * SECOND / waitNanos);
    }

    @Test
    void theMostSpecificQuotaCounts() {
        set(null, DEFAULT, 1);
        assertThat(rate("ann", "app")).isEqualTo(1);
        set(null, "app", 2);
        assertThat(rate("ann", "app")).isEqualTo(2);
        set(DEFAULT, null, 3);
        assertThat(rate("ann", "app")).isEqualTo(3);
        set(DEFAULT, DEFAULT, 4);
        assertThat(rate("ann", "app")).isEqualTo(4);
        set(DEFAULT, "app", 5);
        assertThat(rate("ann", "app")).isEqualTo(5);
        set("ann", null, 6);
        assertThat(rate("ann", "app")).isEqualTo(6);
        set("ann", DEFAULT, 7);
        assertThat(rate("ann", "app")).isEqualTo(7);
        set("ann", "app", 8);
        assertThat(rate("ann", "app")).isEqualTo(8);

        assertThat(rate("ann", "other")).isEqualTo(7);
        assertThat(rate("bob", "app")).isEqualTo(5);
        assertThat(rate("bob", "other")).isEqualTo(4);
    }

    @Test
    void whoSharesAQuotaSharesWhatItAllows() {
        set("ann", null, 1000);
        set(DEFAULT, DEFAULT, 1000);

        assertThat(produced("ann", "one")).isSameAs(produced("ann", "two"));
        assertThat(produced("bob", "one")).isNotSameAs(produced("bob", "two"));
        assertThat(produced("bob", "one")).isNotSameAs(produced("eve", "one"));
        assertThat(quotas.of(null, "User:ann", "one", "one").consumed).isNull();
    }

    @Test
    void theAverageRateIsThatOfTheQuota() {
        set("ann", null, 1000);
        TokenBucket bucket = produced("ann", "app");
        long startNanos = nowNanos;
        long bytes = 0;

        while (nowNanos - startNanos < 100 * SECOND) {
            bytes += 700;
            nowNanos += bucket.take(700, nowNanos);
        }

        assertThat(bytes).isBetween(100_000L, 102_000L);
    }

    @Test
    void aClientWithoutAnIdHasOnlyTheQuotasOfItsUser() {
        set(null, DEFAULT, 1);
        set("ann", DEFAULT, 2);
        assertThat(produced("ann", "")).isNull();

        set(DEFAULT, null, 3);
        assertThat(rate("ann", "")).isEqualTo(3);
    }

    /** Or the two would have twice the quota. */
    @Test
    void whoWasQuietWhenUnusedIdsWereForgottenSharesAllTheSame() {
        set(null, DEFAULT, 1000);
        Quotas.Limits quiet = quotas.of(null, "User:ann", "app", "app");
        for (int i = 0; i < 10_001; i++) {
            produced("ann", "id-" + i).take(1_000_000, nowNanos);
        }
        nowNanos += SECOND;
        quotas.of(null, "User:ann", "next", "next");

        assertThat(quotas.of(quiet, "User:ann", "app", "app").produced).isSameAs(produced("ann", "app"));
    }

    @Test
    void unusedClientIdsAreForgotten() {
        set(null, DEFAULT, 1000);

        for (int i = 0; i < 25_000; i++) {
            nowNanos += SECOND;
            produced("ann", "id-" + i).take(1, nowNanos);
        }

        assertThat(quotas.buckets()).isLessThanOrEqualTo(10_000);
    }

    @Test
    void aQuotaForAnAliasComesFirstAndIsNotSharedWithOtherClientsOfTheId() {
        set(null, "app", 1000);
        assertThat(quotas.of(null, "User:ann", "app", "old").produced).isSameAs(produced("ann", "app"));

        set(null, "old", 2000);

        assertThat(quotas.of(null, "User:ann", "app", "old").produced)
                .isSameAs(produced("ann", "old"))
                .isNotSameAs(produced("ann", "app"));
    }
}
