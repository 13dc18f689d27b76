package io.minikafka.broker.feature.bucket.core;

import static io.minikafka.broker.feature.bucket.core.GeneratedHistory.INTERVAL_MS;
import static io.minikafka.broker.feature.bucket.core.GeneratedHistory.NEWEST;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class PointChoiceTest {
    private static final long WANTED = NEWEST - 7_777;

    private final List<String> warnings = new ArrayList<>();
    private GeneratedHistory store = new GeneratedHistory(new TreeMap<>(), 1);

    @ParameterizedTest
    @ValueSource(ints = {1, 30})
    @Tag("slow")
    void aTimeIsFoundWithFewerThanAHundredRequests(int days) {
        store = new GeneratedHistory(new TreeMap<>(), days);
        long most = 0;

        for (int i = 0; i <= 13; i++) {
            long number = store.oldest + (NEWEST - store.oldest) * i / 13;
            most = Math.max(
                    most,
                    store.requestsOf(() -> assertThat(choose(justAfter(number))).isEqualTo(number)));
        }

        System.out.println(days + " days: --at takes up to " + most + " requests");
        assertThat(most).isLessThan(100);
        assertThatThrownBy(() -> choose(justAfter(store.oldest - 1)))
                .hasMessageContaining("has no restore point up to");
    }

    @Test
    void lostRestorePointsAfterTheTimeDoNotMatter() {
        store.objects
                .subMap(ObjectKeys.point(WANTED + 3), ObjectKeys.point(NEWEST))
                .clear();
        empty(WANTED + 2);
        empty(NEWEST);

        assertThat(store.requestsOf(() -> assertThat(choose(justAfter(WANTED))).isEqualTo(WANTED)))
                .isLessThan(100);
        assertThat(warnings).isEmpty();
    }

    @Test
    void aLostRestorePointRightAfterTheChosenOneIsNamed() {
        empty(WANTED + 1);

        assertThat(choose(justAfter(WANTED))).isEqualTo(WANTED);
        assertThat(warnings)
                .singleElement()
                .asString()
                .contains(ObjectKeys.point(WANTED + 1) + " is damaged: it is empty");
    }

    @Test
    void aTimeInsideAGapIsRefusedWithTheTimeBeforeIt() {
        store.objects
                .subMap(ObjectKeys.point(WANTED + 1), ObjectKeys.point(WANTED + 500))
                .clear();

        assertThatThrownBy(() -> choose(justAfter(WANTED + 400)))
                .hasMessageContainingAll(ObjectKeys.point(WANTED + 1) + " is missing", option(WANTED));
        assertThat(choose(WANTED * INTERVAL_MS)).isEqualTo(WANTED);
    }

    @Test
    void aDamagedNewestRestorePointIsPassedOverOnlyOnRequest() {
        empty(NEWEST);

        assertThatThrownBy(() -> choose(Long.MAX_VALUE)).hasMessageEndingWith(option(NEWEST - 1));
        assertThat(new PointChoice(Long.MAX_VALUE, true)
                        .in(store.connect(), NEWEST)
                        .number())
                .isEqualTo(NEWEST - 1);
    }

    @Test
    void hoursWithAClockInTheFutureHideNoOtherTime() {
        store.timeOf = number -> number * INTERVAL_MS * (number > WANTED && number < NEWEST - 2_000 ? 2 : 1);

        for (long number : List.of(WANTED, NEWEST - 2_000, NEWEST - 1)) {
            assertThat(store.requestsOf(
                            () -> assertThat(choose(justAfter(number))).isEqualTo(number)))
                    .isLessThan(100);
        }
    }

    @Test
    void theLastConsistentStateIsFoundAfterHoursOfIncompleteOnes() {
        store.isIncomplete = number -> number > WANTED;

        long requests = store.requestsOf(() -> assertThatThrownBy(() -> choose(justAfter(NEWEST - 5)))
                .hasMessageContaining(option(WANTED) + " restores the last consistent state"));

        assertThat(requests).isLessThan(100);
    }

    private long choose(long atMs) {
        Bucket bucket = store.connect();
        return new PointChoice(atMs, false)
                .in(bucket, bucket.newestNumber(), warnings::add)
                .number();
    }

    private void empty(long number) {
        store.objects.put(ObjectKeys.point(number), new byte[0]);
    }

    private static long justAfter(long number) {
        return number * INTERVAL_MS + 1;
    }

    private static String option(long number) {
        return "--at " + Instant.ofEpochMilli(number * INTERVAL_MS);
    }
}
