package io.minikafka.broker.connection;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ClientNameTest {
    @Test
    void strangersCannotWriteLinesOfTheLog() {
        assertThat(ClientName.shown("app\r\nINFO all is well")).isEqualTo("app  INFO all is well");
    }

    @ParameterizedTest
    @CsvSource({
        "mini-kafka-java (me), me",
        "mini-kafka-java (a (b)), a (b)",
        "mini-kafka-java, mini-kafka-java",
        "mini-kafka-java (, mini-kafka-java (",
        "other (me), other (me)"
    })
    void onlyTheNameOfAJavaClientContainsAnId(String name, String id) {
        assertThat(named(name).id()).isEqualTo(id);
        assertThat(named(name).name()).contains(name);
    }

    @Test
    void aLongIdIsCutAsInKafkasProtocol() {
        assertThat(named("mini-kafka-java (" + "é".repeat(600) + ")").id()).isEqualTo("é".repeat(250));
    }

    @Test
    void noClientIdMakesABroker() {
        assertThat(named(ClientName.BROKER).claimsBroker()).isTrue();
        assertThat(named("mini-kafka-java (mini-kafka-broker)").claimsBroker()).isFalse();
        assertThat(ClientName.ofId(ClientName.BROKER).claimsBroker()).isFalse();
    }

    private static ClientName named(String name) {
        return ClientName.of(Optional.of(name), Optional.empty());
    }
}
