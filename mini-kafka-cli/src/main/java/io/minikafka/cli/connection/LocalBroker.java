package io.minikafka.cli.connection;

import io.minikafka.common.error.BrokerException;
import io.minikafka.common.error.ErrorCode;
import io.minikafka.common.rpc.JsonObject;
import io.minikafka.common.tls.TrustStore;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.GeneralSecurityException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import javax.net.ssl.SSLSocket;

/**
 * A secure broker of this machine that has its data in the folder where the command runs. Whoever may read the password of admin
 * there need not type it.
 */
public final class LocalBroker {
    private static final Path DATA = Path.of("data");
    private static final int TIMEOUT_MS = 5000;
    private static final int MAX_ANSWER_BYTES = 1 << 20;

    private LocalBroker() {}

    /** The settings with which a client can connect and log in; empty if the broker needs none, or is another one. */
    static Map<String, String> settings(InetSocketAddress broker) {
        if (broker.isUnresolved() || !broker.getAddress().isLoopbackAddress()) {
            return Map.of();
        }
        try {
            List<Path> folders = foldersWithPassword();
            Optional<ErrorCode> refusal = folders.isEmpty() ? Optional.empty() : refusal(broker);
            if (refusal.isEmpty()) {
                return Map.of();
            }
            boolean isPlain = refusal.get() == ErrorCode.ILLEGAL_SASL_STATE;
            String clusterId = isPlain ? clusterId(broker) : "";
            return folders.stream()
                    .filter(folder -> isPlain ? belongsTo(clusterId, folder) : shows(broker, certificate(folder)))
                    .findFirst()
                    .map(folder -> settings(folder, isPlain))
                    .orElse(Map.of());
        } catch (IOException | UncheckedIOException | BrokerException e) {
            return Map.of(); // the command itself will say what is wrong with the broker
        }
    }

    private static List<Path> foldersWithPassword() throws IOException {
        List<Path> found = new ArrayList<>();
        for (Path parent : List.of(DATA, DATA.resolve("cluster"))) {
            if (Files.isDirectory(parent) && Files.isReadable(parent)) {
                try (Stream<Path> folders = Files.list(parent)) {
                    folders.filter(folder -> Files.isReadable(password(folder)))
                            .sorted()
                            .forEach(found::add);
                }
            }
        }
        return found;
    }

    /** The file with the first password of admin. */
    public static Path password(Path folder) {
        return folder.resolve("admin-password");
    }

    /** Whether the broker has its data in this folder. */
    public static boolean hasData(InetSocketAddress broker, Path folder) {
        return shows(broker, certificate(folder));
    }

    /** Of the broker; or that by which clients know all brokers of a cluster, of which one has the password. */
    private static Path certificate(Path folder) {
        Path cluster = folder.resolveSibling("cluster.pem");
        return Files.exists(cluster) ? cluster : folder.resolve("tls").resolve("broker.pem");
    }

    private static Map<String, String> settings(Path folder, boolean isPlain) {
        Map<String, String> settings = new HashMap<>();
        settings.put("user", "admin");
        settings.put("password", "${file:" + password(folder) + "}");
        if (!isPlain) {
            settings.put("security.protocol", "SASL_SSL");
            settings.put("ssl.truststore.location", certificate(folder).toString());
        }
        return settings;
    }

    /** Why the broker does not answer to a client without TLS and without a login. */
    public static Optional<ErrorCode> refusal(InetSocketAddress broker) throws IOException {
        JsonObject answer = call(broker, "metadata", "{\"topics\":[]}");
        return answer.has("error")
                ? Optional.of(ErrorCode.of(answer.object("error").int32("code")))
                : Optional.empty();
    }

    private static String clusterId(InetSocketAddress broker) throws IOException {
        return call(broker, "apiVersions", "{}").object("result").string("clusterId");
    }

    /** Whether the folder is that of a broker of this cluster. */
    private static boolean belongsTo(String clusterId, Path folder) {
        try {
            return Session.object(Files.readString(folder.resolve("meta.json")))
                    .string("clusterId")
                    .equals(clusterId);
        } catch (IOException e) {
            return false;
        }
    }

    private static JsonObject call(InetSocketAddress broker, String method, String params) throws IOException {
        byte[] request = ("{\"jsonrpc\":\"2.0\",\"id\":1,\"method\":\"" + method + "\",\"params\":" + params + "}")
                .getBytes(StandardCharsets.UTF_8);
        try (Socket socket = new Socket()) {
            socket.connect(broker, TIMEOUT_MS);
            socket.setSoTimeout(TIMEOUT_MS);
            DataOutputStream out = new DataOutputStream(socket.getOutputStream());
            out.writeInt(Integer.BYTES + request.length);
            out.writeInt(request.length);
            out.write(request);
            DataInputStream in = new DataInputStream(socket.getInputStream());
            in.readInt();
            int length = in.readInt();
            if (length < 0 || length > MAX_ANSWER_BYTES) {
                throw new IOException("no Mini Kafka broker listens at " + broker);
            }
            return Session.object(new String(in.readNBytes(length), StandardCharsets.UTF_8));
        }
    }

    /** Whether the broker shows this certificate. */
    private static boolean shows(InetSocketAddress broker, Path certificate) {
        if (!Files.isReadable(certificate)) {
            return false;
        }
        TrustStore trusted = new TrustStore(certificate, TrustStore.PEM, "");
        try (SSLSocket socket = (SSLSocket) trusted.sockets().createSocket(broker.getAddress(), broker.getPort())) {
            socket.setSoTimeout(TIMEOUT_MS);
            socket.startHandshake();
            return true;
        } catch (IOException | GeneralSecurityException e) {
            return false;
        }
    }
}
