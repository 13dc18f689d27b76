package io.minikafka.broker.transaction;

import io.minikafka.broker.overload.Charged;
import io.minikafka.broker.security.Access;
import java.util.List;
import java.util.UUID;
import java.util.function.BiConsumer;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;

/** Transactional ids in the states that they stay in. */
public final class ChargedTransactions {

    private ChargedTransactions() {}

    private static final class Coordinator extends TransactionCoordinatorTestBase {}

    public static Stream<Named<Supplier<Charged>>> kinds() {
        return Stream.of(
                Named.of(
                        "a transactional id",
                        () -> ids(3_000, (all, id) -> all.init(id).join())),
                Named.of(
                        "a long transactional id",
                        () -> ids(1_000, (all, id) -> all.init(id.repeat(7)).join())),
                Named.of("an open transaction", () -> ids(1_000, Coordinator::begun)),
                Named.of(
                        "an open transaction with many partitions",
                        () -> ids(
                                1_000,
                                (all, id) -> all.coordinator
                                        .join(Access.BROKER, all.begun(id), partitions())
                                        .join())));
    }

    private static List<TransactionPartition> partitions() {
        return IntStream.range(0, 18)
                .mapToObj(i -> new TransactionPartition("orders-" + i / 6, "id", i % 6))
                .toList();
    }

    private static Charged ids(int count, BiConsumer<Coordinator, String> create) {
        Coordinator all = new Coordinator();
        all.maxOpenPartitions = Integer.MAX_VALUE;
        all.start(10 * count);
        for (int i = 0; i < count; i++) {
            create.accept(all, new UUID(0, i).toString());
        }
        all.records.clear();
        return Charged.heldBy(all, count, held -> held.coordinator.stats().heapBytes());
    }
}
