package io.minikafka.common.serialization;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.config.ConfigException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class KafkaSerializersTest {
    private static final String KAFKA = "org.apache.kafka.common.serialization.";

    @ParameterizedTest
    @ValueSource(strings = {"String", "UUID", "ByteArray", "Integer", "Long"})
    void eachStandardNameStandsForOurClass(String type) throws ClassNotFoundException {
        assertThat(Class.forName(KafkaSerializers.ownName("key.serializer", KAFKA + type + "Serializer", Map.of())))
                .isAssignableTo(Serializer.class)
                .matches(found -> found.getSimpleName().equals(type + "Serializer"));
        assertThat(Class.forName(KafkaSerializers.ownName("key.deserializer", KAFKA + type + "Deserializer", Map.of())))
                .isAssignableTo(Deserializer.class);
    }

    @ParameterizedTest
    @ValueSource(strings = {KAFKA + "DoubleSerializer", "shop.StringSerializer"})
    void otherNamesStay(String name) {
        assertThat(KafkaSerializers.ownName("key.serializer", name, Map.of())).isEqualTo(name);
    }

    @Test
    void anotherEncodingIsRefusedWhereKafkaWouldUseIt() {
        Map<String, String> settings = Map.of("serializer.encoding", "UTF-16", "key.serializer.encoding", "utf8");

        assertThat(KafkaSerializers.ownName("key.serializer", KAFKA + "StringSerializer", settings))
                .isEqualTo(StringSerializer.class.getName());
        assertThatThrownBy(() -> KafkaSerializers.ownName("value.serializer", KAFKA + "StringSerializer", settings))
                .isInstanceOf(ConfigException.class)
                .hasMessage("serializer.encoding is UTF-16; allowed with " + KAFKA + "StringSerializer: UTF-8");
    }
}
