package io.minikafka.it.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.minikafka.testing.FreePorts;
import io.minikafka.testing.Prerequisite;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.function.UnaryOperator;

/** An nginx that runs the configuration in the manual. Only its ports and the folder of its certificate differ. */
record Nginx(Process process, int port) implements AutoCloseable {
    static final String NAME = "tools.example.com";
    private static final Path PROGRAM = Path.of("/usr/sbin/nginx");
    private static final String MAIN = """
        daemon off; master_process off; pid nginx.pid; events {}
        http {
            access_log off;
            client_body_temp_path body; proxy_temp_path proxy; fastcgi_temp_path fastcgi; uwsgi_temp_path uwsgi; scgi_temp_path scgi;
            include manual.conf;
        }
        """;

    /** @param change what the operator does differently */
    static Nginx start(Path parent, int brokerPort, UnaryOperator<String> change)
            throws IOException, InterruptedException {
        Prerequisite.require(Files.isExecutable(PROGRAM), "there is no " + PROGRAM);
        Path folder = Files.createTempDirectory(parent, "nginx");
        int port = FreePorts.choose(1).get(0);
        Files.writeString(folder.resolve("nginx.conf"), MAIN);
        Files.writeString(
                folder.resolve("manual.conf"),
                change.apply(manual())
                        .replace("listen 443", "listen 127.0.0.1:" + port)
                        .replace("127.0.0.1:9092", "127.0.0.1:" + brokerPort)
                        .replace("/etc/ssl", folder.toString()));
        String certificate =
                "openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -keyout tools.key -out tools.crt -subj /CN="
                        + NAME;
        assertThat(run(folder, certificate.split(" ", -1)).waitFor()).isZero();
        Nginx nginx = new Nginx(
                run(folder, PROGRAM.toString(), "-p", folder.toString(), "-c", "nginx.conf", "-e", "error.log"), port);
        try {
            await().atMost(Duration.ofMinutes(1))
                    .ignoreExceptions()
                    .until(() -> !nginx.process.isAlive() || nginx.listens());
            assertThat(nginx.process.isAlive())
                    .as(Files.readString(folder.resolve("output")))
                    .isTrue();
            return nginx;
        } catch (Throwable t) {
            nginx.close();
            throw t;
        }
    }

    private static String manual() throws IOException {
        // Tests run in the folder of their module.
        return Files.readString(Path.of("../docs/console.md"))
                .split("```nginx\n", 2)[1]
                .split("```", 2)[0];
    }

    private static Process run(Path folder, String... command) throws IOException {
        return new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(folder.resolve("output").toFile())
                .start();
    }

    private boolean listens() throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
            return socket.isConnected();
        }
    }

    String console() {
        return "https://" + NAME + ":" + port + "/kafka/";
    }

    @Override
    public void close() {
        process.destroyForcibly().onExit().join();
    }
}
