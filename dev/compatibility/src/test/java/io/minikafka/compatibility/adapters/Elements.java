package io.minikafka.compatibility.adapters;

import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;

/** Converts the elements of collections. The order stays, and so does each {@code null}. */
final class Elements {
    private Elements() {}

    static <A, B> B one(A value, Function<A, B> convert) {
        return value == null ? null : convert.apply(value);
    }

    static <A, B> List<B> list(Collection<A> values, Function<A, B> convert) {
        return values == null
                ? null
                : values.stream().map(value -> one(value, convert)).toList();
    }

    static <A, B> Set<B> set(Collection<A> values, Function<A, B> convert) {
        return values == null ? null : new LinkedHashSet<>(list(values, convert));
    }

    static <A, B, K, V> Map<K, V> map(Map<A, B> entries, Function<A, K> keys, Function<B, V> values) {
        if (entries == null) {
            return null;
        }
        Map<K, V> converted = new LinkedHashMap<>();
        entries.forEach((key, value) -> converted.put(one(key, keys), one(value, values)));
        return converted;
    }
}
