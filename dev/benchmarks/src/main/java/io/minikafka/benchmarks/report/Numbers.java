package io.minikafka.benchmarks.report;

import io.minikafka.benchmarks.result.Spread;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.Locale;

/** Formats numbers for people. */
final class Numbers {
    /** Runs on one machine differ by a tenth, so a third digit would say nothing. */
    private static final MathContext TWO_DIGITS = new MathContext(2);

    private Numbers() {}

    /** Returns two significant digits: 1.6 M, 680 k, 1,200, 27, 0.058. */
    static String of(double value) {
        if (!Double.isFinite(value)) {
            return "";
        }
        BigDecimal rounded = new BigDecimal(Double.toString(value), TWO_DIGITS);
        if (rounded.doubleValue() >= 1e6) {
            return digits(rounded.movePointLeft(6)) + " M";
        }
        return rounded.doubleValue() >= 1e4 ? digits(rounded.movePointLeft(3)) + " k" : digits(rounded);
    }

    /** Returns the median with the smallest and the largest value, or an empty text if there are no values. */
    static String of(Spread spread) {
        return of(spread.min()).equals(of(spread.max()))
                ? of(spread.median())
                : of(spread.median()) + " (" + of(spread.min()) + " to " + of(spread.max()) + ")";
    }

    private static String digits(BigDecimal value) {
        return String.format(
                Locale.ROOT, "%,." + Math.max(0, value.stripTrailingZeros().scale()) + "f", value);
    }
}
