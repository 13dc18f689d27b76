package io.minikafka.it.soak;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.minikafka.doubles.BrokerProcess;
import io.minikafka.doubles.JavaProcess;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("process")
final class FailedAssertionTest {
    private static final List<String> PROGRAM =
            List.of("-cp", System.getProperty("java.class.path"), Survivor.class.getName());

    @TempDir
    private Path folder;

    /** Catches the error of its own assertion, as a broker does. */
    public static final class Survivor {
        private Survivor() {}

        public static void main(String[] args) {
            try {
                requireArguments(args);
            } catch (AssertionError e) {
                System.out.println("caught");
            }
        }

        private static void requireArguments(String[] args) {
            assert args.length > 0;
        }
    }

    @Test
    void aProcessChecksAssertions() {
        List<String> lines = new CopyOnWriteArrayList<>();

        try (JavaProcess process = JavaProcess.start(PROGRAM, folder.resolve("errors"), lines::add)) {
            process.awaitEnd();
        }

        assertThat(lines).containsExactly("caught");
    }

    @Test
    void aFailedAssertionOfABrokerFailsTheTestEvenIfTheBrokerCatchesIt() throws IOException {
        BrokerProcess broker = BrokerProcess.launch(List.of(), PROGRAM, folder, List.of());

        broker.awaitEnd();

        assertThatThrownBy(broker::close)
                .isInstanceOf(AssertionError.class)
                .hasMessageContainingAll("an assertion failed", "Survivor.requireArguments");
    }
}
