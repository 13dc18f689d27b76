package io.minikafka.it.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.function.UnaryOperator;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Older kafka-clients. */
@ExtendWith(SharedBroker.class)
@Timeout(60)
@Tag("long")
final class OldClientsTest {
    private static final String TRANSACTIONS =
            "committed [one, two, three], written [one, aborted, two, replaced, three],"
                    + " offset 3, fenced with ProducerFencedException";

    private final KafkaClients clients;

    OldClientsTest(KafkaClients clients) {
        this.clients = clients;
    }

    @ParameterizedTest
    @ValueSource(strings = {"2.8.2", "3.9.2", "4.3.2"})
    void createATopicWriteWithEachCodecAndReadAsAGroup(String version) throws Exception {
        assertThat(run(OldClient.class, version))
                .isEqualTo(version + " read [none, gzip, snappy, lz4, zstd], committed 5, group Stable with 1 member");
    }

    /** Those before 4.0 have the first protocol of transactions. */
    @ParameterizedTest
    @ValueSource(strings = {"2.8.2", "3.9.2", "4.3.2"})
    void commitAndAbortTransactions(String version) throws Exception {
        assertThat(run(TransactionalClient.class, version)).isEqualTo(TRANSACTIONS);
    }

    /** It has the second protocol, and commits offsets by topic id. */
    @Test
    void theNewestClientDoesTheSame() {
        assertThat(new TransactionalClient().apply(clients.address())).isEqualTo(TRANSACTIONS);
    }

    private String run(Class<? extends UnaryOperator<String>> script, String version) throws Exception {
        return new KafkaVersion(version).run(script, clients.address());
    }
}
