package io.minikafka.testing;

import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.function.Function;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Generators for {@link Inputs#draw}. They often return the boundary values that a uniform choice would miss. */
public final class RandomValues {
    /** Every power of two and its neighbours, with both signs. This includes 0 and the ends of all integer types. */
    private static final long[] AROUND_POWERS_OF_TWO = IntStream.range(0, Long.SIZE)
            .mapToLong(exponent -> 1L << exponent)
            .flatMap(power -> LongStream.of(power - 1, power, power + 1, -power - 1, -power, -power + 1))
            .distinct()
            .sorted()
            .toArray();

    private static final List<Double> SPECIAL_DOUBLES = List.of(
            0.0,
            -0.0,
            1.0,
            -1.0,
            Double.MIN_VALUE,
            Double.MIN_NORMAL,
            Double.MAX_VALUE,
            -Double.MAX_VALUE,
            Double.POSITIVE_INFINITY,
            Double.NEGATIVE_INFINITY,
            Double.NaN);

    private RandomValues() {}

    /** Returns both ends of the range, and each power of two and its neighbours within it. */
    public static long[] boundaries(long min, long max) {
        LongStream inside = LongStream.of(AROUND_POWERS_OF_TWO).filter(value -> value > min && value < max);
        return LongStream.concat(LongStream.of(min, max), inside).toArray();
    }

    /**
     * Returns a number from {@code min} to {@code max}, inclusive. Of 16 numbers, one is {@code min}, one is
     * {@code max}, two are any of the {@link #boundaries}, four have a random number of bits, and eight are uniform.
     */
    public static long longBetween(Random random, long min, long max) {
        int kind = random.nextInt(16);
        if (kind < 2 || min == max) {
            return kind == 0 ? min : max;
        }
        if (kind < 4) {
            long[] boundaries = boundaries(min, max);
            return boundaries[random.nextInt(boundaries.length)];
        }
        if (kind < 8) {
            long shortened = random.nextLong(min, max) >> random.nextInt(bitsOf(min, max));
            if (shortened >= min && shortened <= max) {
                return shortened;
            }
        }
        return random.nextLong(min, max);
    }

    public static int intBetween(Random random, int min, int max) {
        return (int) longBetween(random, min, max);
    }

    public static long anyLong(Random random) {
        return longBetween(random, Long.MIN_VALUE, Long.MAX_VALUE);
    }

    public static int anyInt(Random random) {
        return intBetween(random, Integer.MIN_VALUE, Integer.MAX_VALUE);
    }

    /** Returns a special value such as NaN, a number with two decimals, or a number of any magnitude. */
    public static double anyDouble(Random random) {
        return switch (random.nextInt(3)) {
            case 0 -> oneOf(random, SPECIAL_DOUBLES);
            case 1 -> anyLong(random) / 100.0;
            default -> Math.scalb(random.nextDouble(-1, 1), random.nextInt(Double.MIN_EXPONENT, Double.MAX_EXPONENT));
        };
    }

    public static byte[] bytes(Random random, int maxLength) {
        byte[] bytes = new byte[intBetween(random, 0, maxLength)];
        random.nextBytes(bytes);
        return bytes;
    }

    /** Returns valid Unicode, with control characters and with characters of every length in UTF-8. */
    public static String string(Random random, int maxCodePoints) {
        StringBuilder text = new StringBuilder();
        for (int left = intBetween(random, 0, maxCodePoints); left > 0; left--) {
            int max = oneOf(random, List.of(0x7f, 0x7ff, 0xffff, Character.MAX_CODE_POINT));
            int codePoint = intBetween(random, 0, max);
            text.appendCodePoint(Character.getType(codePoint) == Character.SURROGATE ? '?' : codePoint);
        }
        return text.toString();
    }

    public static <T> List<T> list(Random random, int minSize, int maxSize, Function<Random, T> element) {
        List<T> list = new ArrayList<>();
        for (int left = intBetween(random, minSize, maxSize); left > 0; left--) {
            list.add(element.apply(random));
        }
        return list;
    }

    public static <T> T oneOf(Random random, List<T> values) {
        return values.get(random.nextInt(values.size()));
    }

    private static int bitsOf(long min, long max) {
        return Long.SIZE - Long.numberOfLeadingZeros(min | max);
    }
}
