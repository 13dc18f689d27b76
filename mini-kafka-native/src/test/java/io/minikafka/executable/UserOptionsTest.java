package io.minikafka.executable;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;

import io.minikafka.common.config.ConfigException;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class UserOptionsTest {
    private static UserOptions parse(String text) {
        return UserOptions.of(Map.of("MINI_KAFKA_OPTS", text));
    }

    @Test
    void ofTheOptionsForEachJavaOnlyThePropertiesCount() {
        UserOptions options = UserOptions.of(
                Map.of("JAVA_TOOL_OPTIONS", "-javaagent:a.jar -Xmx4g -Da=1 -Db=1", "MINI_KAFKA_OPTS", "-Db=2"));

        assertThat(options.properties()).containsOnly(entry("a", "1"), entry("b", "2"));
        assertThat(options.heapBytes()).isEmpty();
        assertThat(options.warning()).isEmpty();
    }

    @ParameterizedTest
    @CsvSource({
        "-Xmx16m, 16",
        "-Xmx2G, 2048",
        "-Xmx65536k, 64",
        "-XX:MaxHeapSize=33554432, 32",
        "-Xmx1g -Xmx1t, 1048576"
    })
    void theHeapHasJavasUnitsAndTheLastOptionCounts(String text, long mebibytes) {
        assertThat(parse(text).heapBytes()).hasValue(mebibytes << 20);
    }

    @ParameterizedTest
    @ValueSource(
            strings = {"-Xmx", "-Xmx512", "-Xmx15m", "-Xmx2t", "-Xmx9999999999999t", "-Xmx1.5g", "-Xmx2gb", "-Xmx-1g"})
    void aWrongSizeIsRefusedWithWhatIsAllowed(String option) {
        assertThatThrownBy(() -> parse(option))
                .isInstanceOf(ConfigException.class)
                .hasMessageContaining("MINI_KAFKA_OPTS has " + option + "; allowed: a size from 16m to 1t");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "100.5", "", "half"})
    void aWrongPercentageIsRefused(String value) {
        assertThatThrownBy(() -> parse("-XX:MaxRAMPercentage=" + value))
                .hasMessageContaining("allowed: a number from 1 to 100");
    }

    @Test
    void itTakesPropertiesAndLimitsBetweenAnyBlanks() {
        UserOptions options = parse(" -Da=b=c\n-Dempty \t-XX:MaxRAMPercentage=75.0 -XX:MaxDirectMemorySize=64m ");

        assertThat(options.properties()).containsExactly(entry("a", "b=c"), entry("empty", ""));
        assertThat(options.heapPercent()).hasValue(75);
        assertThat(options.directBytes()).hasValue(64 << 20);
        assertThat(options.warning()).isEmpty();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "-javaagent:a.jar",
                "-agentlib:jdwp",
                "-Djdk.tls.namedGroups",
                "-Dcom.sun.management.jmxremote.port"
            })
    void whatNeedsJavaIsRefusedWithoutItsValue(String name) {
        assertThatThrownBy(() -> parse(name + "=secret"))
                .hasMessageContainingAll(name, "use the archive")
                .hasMessageNotContaining("secret");
    }

    @Test
    void aTrustStoreHasToExist() {
        assertThat(parse("-Djavax.net.ssl.trustStore=pom.xml").properties()).hasSize(1);
        assertThatThrownBy(() -> parse("-Djavax.net.ssl.trustStore=missing.p12"))
                .hasMessageContaining("trustStore is missing.p12; allowed: a PKCS12 or JKS file");
    }

    @Test
    void optionsWithoutEffectAreNamed() {
        assertThat(parse("-Xms1g -Xmx1g -XX:+UseG1GC").warning())
                .hasValueSatisfying(
                        text -> assertThat(text).contains("ignores -Xms1g -XX:+UseG1GC in MINI_KAFKA_OPTS"));
    }
}
