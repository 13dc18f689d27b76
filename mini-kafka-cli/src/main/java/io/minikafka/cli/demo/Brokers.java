package io.minikafka.cli.demo;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/** Starts the broker of the demo, or the three brokers of its cluster. */
final class Brokers {
    /** The demo avoids ephemeral ports, because the system could give one to another program before the broker binds it. */
    private static final int FIRST_PORT = 10_000;

    private static final int PORTS = 1_000;

    private Brokers() {}

    /** Returns their addresses when all are ready. {@code java} is the command of a broker, without its arguments. */
    static String start(Workspace workspace, Console console, List<String> java, int count)
            throws IOException, InterruptedException {
        int[] ports = new Random()
                .ints(PORTS, FIRST_PORT, FIRST_PORT + PORTS)
                .distinct()
                .filter(Brokers::isFree)
                .limit(count)
                .toArray();
        if (ports.length < count) {
            throw new DemoException(
                    "too few ports from %d to %d are free at 127.0.0.1", FIRST_PORT, FIRST_PORT + PORTS - 1);
        }
        String addresses =
                IntStream.of(ports).mapToObj(port -> "127.0.0.1:" + port).collect(Collectors.joining(","));
        Path out = Files.createFile(workspace.folder.resolve("brokers.out"));
        for (int id = 1; id <= count; id++) {
            List<String> command = new ArrayList<>(java);
            command.addAll(List.of("--ignore-environment", "--broker-id", "" + id, "--port", "" + ports[id - 1]));
            command.addAll(
                    List.of("--data-dir", workspace.folder.resolve("data-" + id).toString()));
            command.addAll(List.of("--set", "log.flush.policy=os")); // the data is thrown away
            command.addAll(count > 1 ? List.of("--cluster", addresses) : List.of());
            workspace.start(count > 1 ? "broker " + id : "broker", command, out);
        }
        workspace.await("starting the brokers", () -> {
            console.progress("starting %s ...", count > 1 ? count + " brokers" : "a broker");
            return Files.readString(out).split("mini-kafka ready: ", -1).length > count;
        });
        return addresses;
    }

    private static boolean isFree(int port) {
        try (ServerSocket socket = new ServerSocket(port, 1, InetAddress.getLoopbackAddress())) {
            return socket.isBound();
        } catch (IOException e) {
            return false;
        }
    }
}
