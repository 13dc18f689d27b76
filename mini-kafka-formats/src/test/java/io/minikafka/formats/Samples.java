package io.minikafka.formats;

import io.minikafka.common.formats.FormatException;
import io.minikafka.common.formats.Formats;
import io.minikafka.common.formats.ParsedSchema;
import io.minikafka.common.formats.SchemaType;
import io.minikafka.testing.Seeds;
import java.util.Arrays;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import java.util.function.Consumer;
import java.util.function.IntFunction;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** What the tests of Avro and JSON Schema share. Their JSON has single quotes. */
public final class Samples {
    public static final Formats FORMATS = Formats.load();

    private Samples() {}

    public static String json(String singleQuoted) {
        return singleQuoted.replace('\'', '"');
    }

    public static ParsedSchema avro(String text) {
        return FORMATS.parse(SchemaType.AVRO, json(text), Map.of());
    }

    public static ParsedSchema jsonSchema(String text) {
        return FORMATS.parse(SchemaType.JSON, json(text), Map.of());
    }

    public static String joined(int count, IntFunction<String> part) {
        return IntStream.range(0, count).mapToObj(part).collect(Collectors.joining(","));
    }

    /** Runs a property with a range of {@link Seeds}. */
    public static void forSeeds(int count, Consumer<Random> property) {
        Seeds.range(count).forEach(seed -> property.accept(new Random(seed * 0x9E3779B97F4A7C15L)));
    }

    public static String oneOf(Random random, String... choices) {
        return choices[random.nextInt(choices.length)];
    }

    /** Cuts or lengthens the bytes, or changes some. */
    public static byte[] damage(byte[] bytes, Random random) {
        byte[] damaged = Arrays.copyOf(bytes, random.nextInt(3) == 0 ? random.nextInt(bytes.length + 3) : bytes.length);
        for (int i = random.nextInt(3); i >= 0 && damaged.length > 0; i--) {
            damaged[random.nextInt(damaged.length)] =
                    random.nextBoolean() ? (byte) random.nextInt() : damaged[random.nextInt(damaged.length)];
        }
        return damaged;
    }

    /** Empty for a refusal. Any other failure passes through. */
    public static <T> Optional<T> unlessRefused(Supplier<T> work) {
        try {
            return Optional.of(work.get());
        } catch (FormatException e) {
            return Optional.empty();
        }
    }
}
