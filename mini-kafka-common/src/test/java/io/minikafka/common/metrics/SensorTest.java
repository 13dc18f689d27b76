package io.minikafka.common.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.common.config.Settings;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

final class SensorTest {
    private long seconds;
    private final Sensor sensor = new Sensor(
            new MetricsConfig(Settings.parse(MetricsConfig.KEYS, Map.of())), () -> TimeUnit.SECONDS.toNanos(seconds));

    @Test
    void aSteadyLoadHasItsRateAtEveryMomentOfTheWindow() {
        while (seconds < 200) {
            sensor.record(5);
            seconds++;
            if (seconds >= 30) {
                assertThat(sensor.rate()).isEqualTo(5);
                assertThat(sensor.countRate()).isEqualTo(1);
            }
        }
    }

    @Test
    void oldValuesLeaveTheWindowButStayInTheTotals() {
        sensor.record(90);
        assertThat(sensor.rate()).isEqualTo(3);

        seconds = 59;
        sensor.record(10);
        assertThat(new double[] {sensor.min(), sensor.avg(), sensor.max()}).containsExactly(10, 50, 90);

        seconds = 60;
        assertThat(sensor.max()).isEqualTo(10);

        seconds = 90;
        assertThat(new double[] {sensor.min(), sensor.avg(), sensor.max()}).containsOnly(Double.NaN);
        assertThat(new double[] {sensor.rate(), sensor.total(), sensor.count()}).containsExactly(0, 100, 2);
    }
}
