package io.minikafka.broker.kafka.api;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.RpcError;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiFunction;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The elements of a request, each of which succeeds or fails by itself. Some are refused during their translation; only the
 * others go to the broker's handler.
 *
 * @param <E> an element in Kafka's protocol
 * @param <T> what the broker's handler takes
 */
final class Elements<E, T> {
    private final List<Element<E>> all = new ArrayList<>();
    private final List<T> accepted = new ArrayList<>();

    private record Element<E>(E element, Optional<RpcError> refusal) {}

    /** @param translation throws a {@link BrokerException} for an element that it refuses */
    Elements(List<E> elements, Function<E, T> translation) {
        for (E element : elements) {
            Optional<RpcError> refusal = Optional.empty();
            try {
                accepted.add(translation.apply(element));
            } catch (BrokerException e) {
                refusal = Optional.of(RpcError.of(e));
            }
            all.add(new Element<>(element, refusal));
        }
    }

    /**
     * The same for a request that may name each thing once. As in Kafka, what it names several times gets one answer,
     * INVALID_REQUEST, and is not changed.
     *
     * @param thing says what an element is about, such as "topic orders"; differs for different things
     */
    static <E, T> Elements<E, T> once(List<E> elements, Function<E, String> thing, Function<E, T> translation) {
        Map<String, E> first = new LinkedHashMap<>();
        elements.forEach(element -> first.putIfAbsent(thing.apply(element), element));
        Set<String> repeated = repeated(elements.stream().map(thing));
        return new Elements<>(List.copyOf(first.values()), element -> {
            if (repeated.contains(thing.apply(element))) {
                throw namedTwice(thing.apply(element));
            }
            return translation.apply(element);
        });
    }

    /** The names that occur several times. */
    static <N> Set<N> repeated(Stream<N> names) {
        Set<N> once = new HashSet<>();
        return names.filter(name -> !once.add(name)).collect(Collectors.toSet());
    }

    static BrokerException namedTwice(String thing) {
        return BrokerException.ofElement(
                ErrorCode.KAFKA_INVALID_REQUEST, "the request names " + thing + " several times; allowed: once");
    }

    /** All elements of a request that failed as a whole. */
    static <E, T> Elements<E, T> refused(List<E> elements, BrokerException failure) {
        return new Elements<>(elements, element -> {
            throw failure;
        });
    }

    /** The translated elements, for the broker's handler. */
    List<T> accepted() {
        return accepted;
    }

    /**
     * Returns an answer for each element of the request, in their order.
     *
     * @param results those of the accepted elements, in their order
     * @param refused makes the result of a refused element
     */
    <R, A> List<A> answers(List<R> results, BiFunction<E, RpcError, R> refused, BiFunction<E, R, A> answer) {
        Iterator<R> next = results.iterator();
        List<A> answers = new ArrayList<>(all.size());
        for (Element<E> one : all) {
            R result = one.refusal.isPresent() ? refused.apply(one.element, one.refusal.get()) : next.next();
            answers.add(answer.apply(one.element, result));
        }
        return answers;
    }
}
