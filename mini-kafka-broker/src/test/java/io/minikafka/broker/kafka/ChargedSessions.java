package io.minikafka.broker.kafka;

import io.minikafka.broker.overload.Charged;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;

/** Partitions in the fetch sessions of consumers. */
public final class ChargedSessions {

    private static final int SESSIONS = 100;
    private static final int PARTITIONS = 100;

    private ChargedSessions() {}

    public static Stream<Named<Supplier<Charged>>> kinds() {
        return Stream.of(Named.of("a partition in a fetch session", ChargedSessions::sessions));
    }

    private static Charged sessions() {
        SessionBudget budget = new SessionBudget();
        Map<PartitionKey, Long> offsets = new LinkedHashMap<>();
        for (int i = 0; i < PARTITIONS; i++) {
            offsets.put(new PartitionKey(new UUID(1, i / 10), "", i % 10), 0L);
        }
        List<FetchSession> sessions = new ArrayList<>();
        for (int i = 0; i < SESSIONS; i++) {
            sessions.add(new FetchSession(budget));
            sessions.get(i).update(FetchRequests.of(0, 0, offsets, List.of(), 1 << 20), 13, () -> 1);
        }
        return new Charged(
                SESSIONS * PARTITIONS, () -> budget.partitions().used() * SessionBudget.BYTES_PER_PARTITION, () -> {
                    sessions.forEach(FetchSession::close);
                    sessions.clear();
                });
    }
}
