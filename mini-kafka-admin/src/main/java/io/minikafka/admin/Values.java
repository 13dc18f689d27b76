package io.minikafka.admin;

import java.time.Instant;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Converts the values of messages to the types of this API. In a message, a negative offset or time means that there is none. */
final class Values {
    private Values() {}

    static OptionalLong offset(long offset) {
        return offset < 0 ? OptionalLong.empty() : OptionalLong.of(offset);
    }

    static Optional<Instant> time(long epochMs) {
        return epochMs < 0 ? Optional.empty() : Optional.of(Instant.ofEpochMilli(epochMs));
    }

    /** Returns an unmodifiable list. */
    static <A, B> List<B> list(Collection<A> elements, Function<A, B> convert) {
        return elements.stream().map(convert).collect(Collectors.toUnmodifiableList());
    }

    /** The constant that has a message's name for it, or {@code unknown} if only a newer broker knows that name. */
    static <E> E constant(E[] constants, Predicate<E> hasName, E unknown) {
        return Arrays.stream(constants).filter(hasName).findFirst().orElse(unknown);
    }
}
