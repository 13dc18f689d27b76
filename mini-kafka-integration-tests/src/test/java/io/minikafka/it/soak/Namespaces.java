package io.minikafka.it.soak;

import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

/**
 * Runs a program of this class path in new namespaces for the network, mounts and processes. It has no route out of them, and it
 * changes nothing in the machine's own. When it ends or is killed, Linux ends all that it has started, and removes its networks.
 */
public final class Namespaces {
    /** A file system in memory that only the program and its children see. {@code ip netns} keeps its names there. */
    public static final Path PRIVATE_FOLDER = Path.of("/run");

    /** Java names a file in {@code /tmp} after its process id, which is not unique outside of its namespace. */
    public static final String NO_PERF_DATA = "-XX:-UsePerfData";

    private static final String INSIDE = "minikafka.inNamespaces";
    private static final String UNSHARE = "unshare --net --mount --pid --fork --kill-child --mount-proc";
    private static final String PREPARE = "mount -t tmpfs tmpfs " + PRIVATE_FOLDER + " && ip link set lo up";

    /** Uses each program and each feature of the kernel that {@link CutNetwork} needs. */
    private static final String TRIAL = PREPARE + """
             && ip netns add host && ip link add name switch type bridge \
             && ip link add name cable type veth peer name eth0 netns host \
             && tc qdisc add dev cable root tbf rate 1mbit burst 32kb latency 1s && ss -tn \
             && nft 'add table inet cut; add chain inet cut in; add rule inet cut in numgen random mod 2 < 1 drop'
            """;

    private Namespaces() {}

    /** Why this machine cannot do it; empty if it can. */
    public static String missing() {
        try {
            SystemCommand.run(UNSHARE + " sh", TRIAL);
            return "";
        } catch (UncheckedIOException | IllegalStateException e) {
            return "network namespaces need Linux, root, iproute2 and nftables: " + e.getMessage();
        }
    }

    /** Whether this process was started by {@link #java}. */
    static boolean isInside() {
        return Boolean.getBoolean(INSIDE);
    }

    /** The program gets the system properties of this process that begin with {@code minikafka.}. */
    public static ProcessBuilder java(Class<?> program, List<String> args) {
        List<String> command = new ArrayList<>(List.of(UNSHARE.split(" ")));
        command.addAll(List.of("sh", "-c", PREPARE + " && exec \"$@\"", "sh"));
        command.add(Path.of(System.getProperty("java.home"), "bin", "java").toString());
        command.addAll(List.of("-ea", "-XX:+UseSerialGC", "-XX:TieredStopAtLevel=1", NO_PERF_DATA));
        System.getProperties().stringPropertyNames().stream()
                .filter(name -> name.startsWith("minikafka."))
                .forEach(name -> command.add("-D" + name + "=" + System.getProperty(name)));
        command.addAll(
                List.of("-D" + INSIDE + "=true", "-cp", System.getProperty("java.class.path"), program.getName()));
        command.addAll(args);
        return new ProcessBuilder(command);
    }
}
