package io.minikafka.common.http;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.URI;
import java.nio.file.Path;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

@Timeout(120)
final class HttpCallTest {
    /** Only another process can get other variables. */
    public static void main(String[] args) throws IOException {
        HttpCall.to(URI.create(args[0]), Optional.empty(), 60_000).send(Optional.empty(), 1);
    }

    @Test
    void aRequestGoesToTheProxyOfTheEnvironment() throws Exception {
        try (ServerSocket server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String address = "127.0.0.1:" + server.getLocalPort(); // a direct request would begin with a handshake
            ProcessBuilder builder = new ProcessBuilder(
                    Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                    "-cp",
                    System.getProperty("java.class.path"),
                    HttpCallTest.class.getName(),
                    "https://" + address + "/keys");
            builder.environment().keySet().removeIf(name -> name.matches("(?i).*_proxy"));
            builder.environment().put("HTTPS_PROXY", "http://" + address);
            server.setSoTimeout(60_000);
            Process process = builder.start();
            try (Socket client = server.accept()) {
                assertThat(new BufferedReader(new InputStreamReader(client.getInputStream(), UTF_8)).readLine())
                        .isEqualTo("CONNECT " + address + " HTTP/1.1");
            } finally {
                process.destroyForcibly().waitFor();
            }
        }
    }
}
