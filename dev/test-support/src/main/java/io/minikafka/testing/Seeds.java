package io.minikafka.testing;

import java.util.OptionalLong;
import java.util.stream.LongStream;

/**
 * The seeds of random tests. They are the same in every run unless one of two system properties is set:
 *
 * <ul>
 *   <li>{@code minikafka.seed} is the seed of a test, or the first of its consecutive seeds.
 *   <li>{@code minikafka.seeds} is the number of seeds or rounds, in place of the test's own number.
 * </ul>
 */
public final class Seeds {
    private static final String SEED = "minikafka.seed";
    private static final String COUNT = "minikafka.seeds";
    private static final long DEFAULT_SEED = 0;

    /** What a test does with one seed. */
    public interface Run {
        void with(long seed) throws Exception;
    }

    /** One try of a property: it draws its inputs, and asserts what must hold for all of them. */
    public interface Property {
        void check(Inputs inputs) throws Exception;
    }

    private final long first;
    private final int count;

    private Seeds(long first, int count) {
        this.first = first;
        this.count = count;
    }

    /** Prints and returns the seed of a test that needs only one. */
    public static long one() {
        long seed = configured();
        System.out.println("Running with -D" + SEED + "=" + seed);
        return seed;
    }

    /** Returns the same seed as {@link #one}, for a caller that prints it in its own format. */
    public static long configured() {
        return configuredOr(DEFAULT_SEED);
    }

    /** Prints and returns consecutive seeds, which start at 0 by default. */
    public static Seeds range(int defaultCount) {
        return rangeFrom(DEFAULT_SEED, defaultCount);
    }

    /** Prints and returns consecutive seeds. */
    public static Seeds rangeFrom(long defaultFirst, int defaultCount) {
        Seeds seeds = new Seeds(configuredOr(defaultFirst), rounds(defaultCount));
        System.out.println("Running with " + options(seeds.first, seeds.count));
        return seeds;
    }

    /** The number of rounds of a test that draws all of them from one seed. */
    public static int rounds(int defaultCount) {
        return (int) property(COUNT, 1, Integer.MAX_VALUE).orElse(defaultCount);
    }

    /**
     * Whether neither property is set. Only then may a test assert that its seeds reached certain situations, because
     * other seeds can miss them by chance.
     */
    public static boolean areDefault() {
        return System.getProperty(SEED) == null && System.getProperty(COUNT) == null;
    }

    /** The options that make a range consist of only this seed. */
    public static String replay(long seed) {
        return options(seed, 1);
    }

    public int count() {
        return count;
    }

    public LongStream stream() {
        return LongStream.range(0, count).map(index -> first + index);
    }

    /** Stops at the first seed that fails, with an error that says how to replay it. */
    public void forEach(Run run) {
        stream().forEach(seed -> {
            try {
                run.with(seed);
            } catch (Exception | AssertionError e) {
                throw new AssertionError("with " + replay(seed) + " " + e, e);
            }
        });
    }

    /** Tries the property once for each seed. The error of a failed try has the seed and the inputs. */
    public void forAll(Property property) {
        stream().forEach(seed -> {
            Inputs inputs = new Inputs(seed);
            try {
                property.check(inputs);
            } catch (Exception | AssertionError | VirtualMachineError e) {
                throw new AssertionError("with " + replay(seed) + " " + e + "\nThe inputs were " + inputs, e);
            }
        });
    }

    private static String options(long first, int count) {
        return "-D" + SEED + "=" + first + " -D" + COUNT + "=" + count;
    }

    private static long configuredOr(long defaultSeed) {
        return property(SEED, Long.MIN_VALUE, Long.MAX_VALUE).orElse(defaultSeed);
    }

    /** Unlike {@link Long#getLong}, this does not replace a mistyped value with the default. */
    private static OptionalLong property(String name, long min, long max) {
        String text = System.getProperty(name);
        if (text == null) {
            return OptionalLong.empty();
        }
        String refusal = name + " is '" + text + "', but must be a whole number from " + min + " to " + max;
        long value;
        try {
            value = Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(refusal, e);
        }
        if (value < min || value > max) {
            throw new IllegalArgumentException(refusal);
        }
        return OptionalLong.of(value);
    }
}
