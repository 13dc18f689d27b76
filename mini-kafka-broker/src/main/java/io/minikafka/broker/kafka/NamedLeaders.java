package io.minikafka.broker.kafka;

import io.minikafka.common.error.CurrentLeader;
import java.util.List;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The leaders that an answer names, because this broker does not lead what the client has asked for (KIP-951). So the client need
 * not ask for metadata. Immutable.
 */
public record NamedLeaders(List<CurrentLeader> leaders) {
    public static final NamedLeaders NONE = new NamedLeaders(List.of());

    public NamedLeaders with(CurrentLeader leader) {
        return leaders.stream().anyMatch(named -> named.id == leader.id)
                ? this
                : new NamedLeaders(
                        Stream.concat(leaders.stream(), Stream.of(leader)).toList());
    }

    /** Their addresses, as an answer has them. */
    public <T> List<T> endpoints(Supplier<T> empty, BiConsumer<CurrentLeader, T> setter) {
        return leaders.isEmpty() ? List.of() : Messages.each(leaders, empty, setter);
    }
}
