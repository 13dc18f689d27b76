package io.minikafka.testing;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.function.Function;

/** The generated inputs of one try of a property. {@link Seeds#forAll} prints them if the try fails. */
public final class Inputs {
    private final Random random;
    private final List<Object> drawn = new ArrayList<>();

    Inputs(long seed) {
        // The first values of a Random are almost the same for consecutive seeds.
        random = new Random(new SplittableRandom(seed).nextLong());
    }

    /** Returns a value of the generator, which usually builds on {@link RandomValues}. The test must not change it. */
    public <T> T draw(Function<Random, T> generator) {
        T value = generator.apply(random);
        drawn.add(value);
        return value;
    }

    @Override
    public String toString() {
        return Arrays.deepToString(drawn.toArray());
    }
}
