package io.minikafka.broker.security;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.common.config.ConfigException;
import io.minikafka.common.config.Secret;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class JaasLineTest {
    private static final String PLAIN = "org.apache.kafka.common.security.plain.PlainLoginModule required ";

    @Test
    void theUsersAreThoseOfTheOptions() {
        Map<String, Secret> users = JaasLine.plainUsers(
                "line", PLAIN + "username=\"broker\" password=\"x\"\n  user_ann = \"a b;=\\\"c\" user_bob=1234;");

        assertThat(users).containsOnlyKeys("ann", "bob");
        assertThat(users.get("ann").value()).isEqualTo("a b;=\"c");
        assertThat(users.get("bob").value()).isEqualTo("1234");
    }

    @Test
    void aVariableMayContinueItsLinesWithBackslashes() {
        Map<String, Secret> users = JaasLine.plainUsers("line", PLAIN + "\\\n  user_ann=\"a\" \\ user_bob=\"\\\\\";");

        assertThat(users).containsOnlyKeys("ann", "bob");
        assertThat(users.get("bob").value()).isEqualTo("\\");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                PLAIN + "user_ann=\"hunter2\"",
                PLAIN + "user_ann hunter2 x;",
                PLAIN + "user_ann=\"\";",
                PLAIN + "hunter2=x;",
                "com.example.Module required user_ann=\"hunter2\";"
            })
    void anErrorShowsNoPassword(String line) {
        assertThatThrownBy(() -> JaasLine.plainUsers("line", line))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("allowed: ")
                .hasMessageNotContaining("hunter2");
    }
}
