package io.minikafka.broker.kafka;

import io.minikafka.common.TopicPartition;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** Builds the parts of Kafka's messages. Each begins with its default values, and a function sets the other fields. */
public final class Messages {
    /** Sets fields of {@code part} from two values. */
    public interface Setter<A, B, P> {
        void set(A first, B second, P part);
    }

    private Messages() {}

    /** Returns one part for each element, in their order. The caller may add to the list. */
    public static <E, P> List<P> each(Collection<E> elements, Supplier<P> empty, BiConsumer<E, P> setter) {
        List<P> parts = new ArrayList<>(elements.size());
        for (E element : elements) {
            P part = empty.get();
            setter.accept(element, part);
            parts.add(part);
        }
        return parts;
    }

    public static <P> List<P> each(int[] numbers, Supplier<P> empty, BiConsumer<Integer, P> setter) {
        return each(Arrays.stream(numbers).boxed().toList(), empty, setter);
    }

    public static <K, V, P> List<P> each(Map<K, V> entries, Supplier<P> empty, Setter<K, V, P> setter) {
        return each(entries.entrySet(), empty, (entry, part) -> setter.set(entry.getKey(), entry.getValue(), part));
    }

    /** The partitions that a request names topic by topic, in their order. */
    public static <T> List<TopicPartition> partitions(
            List<T> topics, Function<T, String> name, Function<T, int[]> numbers) {
        return topics.stream()
                .flatMap(topic -> Arrays.stream(numbers.apply(topic))
                        .mapToObj(number -> new TopicPartition(name.apply(topic), number)))
                .toList();
    }

    /** Groups elements by the name of their topic, in the order in which the topics first occur. */
    public static <E> Map<String, List<E>> byTopic(List<E> elements, Function<E, TopicPartition> partition) {
        return elements.stream()
                .collect(Collectors.groupingBy(
                        partition.andThen(TopicPartition::topic), LinkedHashMap::new, Collectors.toList()));
    }
}
