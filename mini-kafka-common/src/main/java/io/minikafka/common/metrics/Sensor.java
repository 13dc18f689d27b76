package io.minikafka.common.metrics;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.function.LongSupplier;

/**
 * Statistics of recorded values over a sliding window. Time is divided into samples of equal length, and the window
 * consists of the current sample and the ones before it, {@code metrics.num.samples} in all.
 *
 * <p>Threads: any thread may call any method.
 */
public final class Sensor {
    private final MetricsConfig config;
    private final LongSupplier nanoClock;
    private final long startNanos;
    private final Deque<Sample> samples = new ArrayDeque<>(2); // its lock guards all mutable state
    private Sample current = new Sample(-1);
    private long currentEndNanos; // the age at which the next sample begins
    private double total;
    private long count;

    private static final class Sample {
        final long number;
        long count;
        double sum;
        double min = Double.POSITIVE_INFINITY;
        double max = Double.NEGATIVE_INFINITY;

        Sample(long number) {
            this.number = number;
        }

        void add(long values, double theirSum, double theirMin, double theirMax) {
            count += values;
            sum += theirSum;
            min = Math.min(min, theirMin);
            max = Math.max(max, theirMax);
        }
    }

    Sensor(MetricsConfig config, LongSupplier nanoClock) {
        this.config = config;
        this.nanoClock = nanoClock;
        this.startNanos = nanoClock.getAsLong();
    }

    public void record(double value) {
        long ageNanos = ageNanos();
        synchronized (samples) {
            currentSample(ageNanos).add(1, value, value, value);
            total += value;
            count++;
        }
    }

    /** The sum of all values ever recorded. */
    public double total() {
        synchronized (samples) {
            return total;
        }
    }

    /** The number of all values ever recorded. */
    public double count() {
        synchronized (samples) {
            return (double) count;
        }
    }

    /** The sum of the values in the window, per second. */
    public double rate() {
        long ageNanos = ageNanos();
        return window(ageNanos).sum / windowSeconds(ageNanos);
    }

    /** The number of values in the window, per second. */
    public double countRate() {
        long ageNanos = ageNanos();
        return window(ageNanos).count / windowSeconds(ageNanos);
    }

    /** NaN if the window is empty, as for {@link #min} and {@link #max}. */
    public double avg() {
        Sample window = window(ageNanos());
        return window.sum / window.count;
    }

    public double min() {
        Sample window = window(ageNanos());
        return window.count == 0 ? Double.NaN : window.min;
    }

    public double max() {
        Sample window = window(ageNanos());
        return window.count == 0 ? Double.NaN : window.max;
    }

    private long ageNanos() {
        return nanoClock.getAsLong() - startNanos;
    }

    private Sample currentSample(long ageNanos) {
        if (ageNanos >= currentEndNanos) {
            beginSample(ageNanos / config.windowNanos);
        }
        return current;
    }

    private void beginSample(long number) {
        current = new Sample(number);
        currentEndNanos = (number + 1) * config.windowNanos;
        samples.addLast(current);
        while (samples.getFirst().number <= number - config.samples) {
            samples.removeFirst();
        }
    }

    private Sample window(long ageNanos) {
        synchronized (samples) {
            Sample all = new Sample(currentSample(ageNanos).number);
            for (Sample sample : samples) {
                all.add(sample.count, sample.sum, sample.min, sample.max);
            }
            return all;
        }
    }

    /** As in Kafka, the earlier samples count in full from the start, so that the first values cause no spike. */
    private double windowSeconds(long ageNanos) {
        double nanos = (config.samples - 1.0) * config.windowNanos + (double) (ageNanos % config.windowNanos);
        return Math.max(0.001, nanos / 1e9);
    }
}
