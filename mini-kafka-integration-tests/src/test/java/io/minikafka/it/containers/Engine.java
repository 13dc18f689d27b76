package io.minikafka.it.containers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;

/**
 * Runs containers as an engine would: each has a network namespace with a new address, a host name, and a read-only root with
 * volumes. They are on one bridge, in a namespace that stands for the host and has no way to the network of this machine.
 *
 * <p>Threads: the test's.
 */
final class Engine implements AutoCloseable {
    /** It ends with its standard input, so also with the test's process. */
    private static final String HOST = """
            ip link set lo up
            ip link add bridge0 type bridge
            ip addr add 10.0.0.1/24 dev bridge0
            ip link set bridge0 up
            echo up
            exec cat
            """;

    /** Arguments: the host's process, the last number of the address, the name, the hosts file, the root, Java. */
    private static final String CONTAINER = """
            host=$1 number=$2 name=$3 hosts=$4 root=$5 java=$6
            shift 6
            ip link set lo up
            ip link add eth0 type veth peer name "veth$number" netns "$host"
            nsenter -t "$host" -n ip link set "veth$number" master bridge0 up
            ip addr add "10.0.0.$number/24" dev eth0
            ip link set eth0 up
            hostname "$name"
            mount --bind "$root" "$root"
            for folder in /usr /bin /etc; do
                mkdir -p "$root/base$folder"
                mount --rbind "$folder" "$root/base$folder"
            done
            for folder in /lib /lib64 /dev /proc /sys "$java"; do
                [ ! -e "$folder" ] || { mkdir -p "$root$folder" && mount --rbind "$folder" "$root$folder"; }
            done
            mount --bind "$hosts" "$root/etc/hosts"
            while [ "$1" != -- ]; do
                mount --bind "$1" "$root$2"
                shift 2
            done
            shift
            mount -o remount,bind,ro "$root"
            exec chroot "$root" "$@"
            """;

    private static final int HOSTS_BYTES = 1024;

    private final Image image;
    private final Path folder;
    private final Process host;
    private final Map<String, String> addresses = new TreeMap<>();
    private final List<Container> containers = new ArrayList<>();

    Engine(Image image, Path folder) throws IOException {
        this.image = image;
        this.folder = folder;
        writeHosts();
        host = withTools(List.of("unshare", "-rn", "sh", "-ec", HOST)).start();
        assertThat(host.inputReader(UTF_8).readLine()).isEqualTo("up");
    }

    /** Why this machine cannot run containers so; empty if it can. */
    static Optional<String> missing(Path emptyFolder) throws InterruptedException {
        String trial = """
                ip link add bridge0 type bridge
                ip link add eth0 type veth peer name eth1
                hostname trial
                nsenter -t $$ -n curl --fail-with-body --version >/dev/null
                mount --bind /etc/hosts /etc/hosts
                mount --rbind /proc "$1"
                umount -l "$1"
                mount --bind "$1" "$1"
                mount -o remount,bind,ro "$1"
                chroot / true
                """;
        try {
            Ran ran = run(List.of("unshare", "-rnmu", "sh", "-ec", trial, "sh", emptyFolder.toString()));
            return ran.status() == 0 ? Optional.empty() : Optional.of(ran.output());
        } catch (IOException e) {
            return Optional.of(e.getMessage());
        }
    }

    /** What a command has ended with and printed. */
    record Ran(int status, String output) {}

    static Ran run(List<String> command) throws IOException, InterruptedException {
        Process process = withTools(command).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Ran(process.waitFor(), output);
    }

    private static ProcessBuilder withTools(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().merge("PATH", ":/usr/sbin:/sbin", String::concat);
        return builder;
    }

    /** The command that runs this one on the host. */
    List<String> onHost(List<String> command) {
        List<String> all = new ArrayList<>(
                List.of("nsenter", "-t", Long.toString(host.pid()), "-U", "-n", "--preserve-credentials"));
        all.addAll(command);
        return all;
    }

    /** The file that has the present address of each container. */
    Path hosts() {
        return folder.resolve("hosts");
    }

    Path volume(String name) throws IOException {
        return Files.createDirectories(folder.resolve("volumes").resolve(name));
    }

    /** Returns at once. The name of the container has a new address from now on. */
    Container start(ContainerSpec spec) throws IOException {
        int number = 2 + containers.size();
        String address = "10.0.0." + number;
        addresses.put(spec.host(), address);
        writeHosts();
        List<String> command = new ArrayList<>(List.of("unshare", "-nmu", "sh", "-ec", CONTAINER, "sh"));
        command.addAll(List.of(Long.toString(host.pid()), Integer.toString(number), spec.host(), hosts().toString()));
        command.addAll(List.of(image.root.toString(), System.getProperty("java.home")));
        for (Map.Entry<String, String> mount : spec.mounts().entrySet()) {
            Files.createDirectories(image.root.resolve(mount.getKey().substring(1)));
            command.addAll(List.of(volume(mount.getValue()).toString(), mount.getKey()));
        }
        List<String> environment = environment(spec);
        command.add("--");
        command.addAll(environment);
        command.addAll(image.entryPoint);
        command.addAll(spec.arguments());
        Path log = folder.resolve("container-" + number + ".log");
        Process process =
                withTools(onHost(command)).redirectOutput(log.toFile()).start();
        Container container = new Container(process, address, environment, log);
        containers.add(container);
        return container;
    }

    /** The command that sets it. */
    private List<String> environment(ContainerSpec spec) {
        Map<String, String> variables = new TreeMap<>(image.environment);
        variables.put("MINI_KAFKA_OPTS", "-XX:TieredStopAtLevel=1 -Xmx128m"); // spares the machine of the test
        variables.putAll(spec.environment());
        List<String> command = new ArrayList<>(List.of("env", "-i"));
        variables.forEach((name, value) -> command.add(name + "=" + value));
        return command;
    }

    /** In place and at the same length: the file is mounted, and no reader may find it empty. */
    private void writeHosts() throws IOException {
        StringBuilder text = new StringBuilder("127.0.0.1 localhost\n");
        addresses.forEach((name, address) -> text.append(String.format("%-15s %s\n", address, name)));
        text.append("\n".repeat(HOSTS_BYTES - text.length()));
        Files.writeString(hosts(), text, StandardOpenOption.CREATE, StandardOpenOption.WRITE);
    }

    @Override
    public void close() {
        containers.forEach(Container::kill);
        host.destroyForcibly().onExit().join();
    }
}
