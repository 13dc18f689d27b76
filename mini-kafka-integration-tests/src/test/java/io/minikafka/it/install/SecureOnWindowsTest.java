package io.minikafka.it.install;

import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.BrokerProcess;
import io.minikafka.doubles.JavaProcess;
import io.minikafka.doubles.windows.WindowsProvider;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** A secure broker and the command line, in processes whose files follow the rules of Windows. */
@Timeout(400)
@Tag("install")
final class SecureOnWindowsTest {
    @TempDir
    private Path folder;

    @Test
    void aSavedLoginOpensABrokerThatHasMadeItsCertificate() throws IOException {
        Path data = folder.resolve("data");
        List<String> program = new ArrayList<>(WindowsProvider.OPTIONS);
        program.addAll(BrokerProcess.classPathAndMain());

        try (BrokerProcess broker = BrokerProcess.start(program, data, "--secure")) {
            String address = "--bootstrap-server=127.0.0.1:" + broker.address().getPort();
            command("login", "-y", "--data-dir", data.toString(), address);
            Files.delete(data.resolve("admin-password"));
            command("topics", "create", "orders", address);

            assertThat(broker.terminate()).isEqualTo(143);
            assertThat(broker.err()).doesNotContain(WindowsProvider.REFUSED);
        }
        assertThat(folder.resolve(".mini-kafka/logins")).isNotEmptyDirectory();
        assertThat(data.resolve("orders-0")).isDirectory();
        assertThat(data.resolve("clean-shutdown")).exists();
    }

    private void command(String... arguments) throws IOException {
        Path errors = Files.createTempFile(folder, "command", ".err");
        List<String> words = new ArrayList<>(WindowsProvider.OPTIONS);
        words.addAll(List.of("-Duser.home=" + folder, "-cp", System.getProperty("java.class.path")));
        words.add("io.minikafka.cli.Main");
        words.addAll(List.of(arguments));
        try (JavaProcess command = JavaProcess.start(words, errors, line -> {})) {
            assertThat(command.awaitEnd()).as(Files.readString(errors)).isZero();
        }
    }
}
