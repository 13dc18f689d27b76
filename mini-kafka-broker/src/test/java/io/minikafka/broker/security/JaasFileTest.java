package io.minikafka.broker.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class JaasFileTest {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    @TempDir
    private Path folder;

    private String file(String content) throws IOException {
        return Files.writeString(folder.resolve("jaas.conf"), content).toString();
    }

    @Test
    void theSectionOfAListenerReplacesTheGeneralOne() throws IOException {
        String file = file("""
                // for brokers
                KafkaServer {
                    %1$s username="own" password="x" user_ann="one" serviceName="kafka";
                    org.apache.kafka.common.security.scram.ScramLoginModule required user_eve="no login in Kafka";
                };
                out.KafkaServer { %1$s user_bob="two"; };
                Client { %1$s user_zoo="three"; };
                """.formatted(PLAIN));

        assertThat(JaasFile.plainUsers(file, "IN")).containsOnlyKeys("ann");
        assertThat(JaasFile.plainUsers(file, "OUT").get("bob").value()).isEqualTo("two");
        assertThat(JaasFile.plainUsers(file("KafkaClient { " + PLAIN + "user_a=b; };"), "IN"))
                .isEmpty();
    }

    @Test
    void aFileThatCannotBeObeyedIsRefusedWithoutItsPasswords() {
        assertThatThrownBy(() -> JaasFile.plainUsers(folder.resolve("none").toString(), "IN"))
                .hasMessageContaining("as in KAFKA_OPTS) does not exist");
        assertThatThrownBy(() -> JaasFile.plainUsers(file("KafkaServer {\n" + PLAIN + "user_ann hush; };"), "IN"))
                .hasMessageContaining("has a syntax error in line 2")
                .hasMessageNotContaining("hush")
                .hasNoCause();
        assertThatThrownBy(() -> JaasFile.plainUsers(file("KafkaServer { com.example.Ldap required; };"), "IN"))
                .hasMessageContaining("has the module com.example.Ldap; allowed");
    }
}
