package io.minikafka.it.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.cli.terminal.Interrupts;
import io.minikafka.it.SilentPort;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** The first bootstrap address is silent. The timeout of the commands is an hour long, so they end only if they do not wait for it. */
@Timeout(value = 30, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class SilentAddressCommandsTest extends CliTestBase {
    @BeforeAll
    static void createsATopic() {
        create("orders", 1);
    }

    @ParameterizedTest
    @EnumSource
    void commandsUseTheNextAddress(SilentPort.Kind kind) throws Exception {
        try (SilentPort silent = new SilentPort(kind)) {
            String both = silent.address() + "," + address();

            assertThat(ok(runAt(both, "topics describe orders")).out()).contains("orders: 1 partition");
            assertThat(runAt(both, "doctor").out()).contains("the broker is ready for clients");
        }
    }

    private static Ran runAt(String addresses, String command) {
        String[] args = (command + " --timeout 1h --bootstrap-server " + addresses).split(" ");
        return runAsIs("", PERSON, new Interrupts(), args);
    }
}
