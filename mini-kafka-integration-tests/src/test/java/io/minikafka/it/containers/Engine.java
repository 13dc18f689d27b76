package io.minikafka.it.containers;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import io.minikafka.doubles.Executable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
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

    /** Arguments: the host's process, the last number of the address, the name, the hosts file, the root. */
    private static final String CONTAINER = """
            host=$1 number=$2 name=$3 hosts=$4 root=$5
            shift 5
            ip link set lo up
            ip link add eth0 type veth peer name "veth$number" netns "$host"
            nsenter -t "$host" -n ip link set "veth$number" master bridge0 up
            ip addr add "10.0.0.$number/24" dev eth0
            ip link set eth0 up
            hostname "$name"
            mount --bind "$root" "$root"
            for folder in /dev /proc /sys; do
                mount --rbind "$folder" "$root$folder"
            done
            touch "$root/etc/hosts"
            mount --bind "$hosts" "$root/etc/hosts"
            while [ "$1" != -- ]; do
                mount --bind "$1" "$root$2"
                shift 2
            done
            shift
            mount -o remount,bind,ro "$root"
            exec "$@"
            """;

    /**
     * Arguments: the volume, its mount point, the image's user. As in Docker, a new volume gets the owner, mode and files of its
     * mount point. A directory that the test has made is given to the user, as the manual asks for a directory of the host.
     */
    private static final String VOLUME = """
            if [ -d "$1" ]; then chown -R "$3" "$1"; else cp -a "$2" "$1"; fi
            """;

    private static final int HOSTS_BYTES = 4096;

    private final BuiltImage image;
    private final Path folder;
    private final Process host;
    private final Map<String, String> addresses = new TreeMap<>();
    private final Set<Path> preparedVolumes = new HashSet<>();
    private final List<Container> containers = new ArrayList<>();

    Engine(BuiltImage image, Path folder) throws IOException {
        this.image = image;
        this.folder = folder;
        writeHosts();
        Files.createDirectory(volumes());
        host = withTools(Namespaces.create("-n", "sh", "-ec", HOST)).start();
        assertThat(host.inputReader(UTF_8).readLine()).isEqualTo("up");
    }

    /** What a command has ended with and printed. */
    record Ran(int status, String output) {}

    static Ran run(List<String> command) throws IOException, InterruptedException {
        Process process = withTools(command).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        return new Ran(process.waitFor(), output);
    }

    /** Runs a short command that has to succeed, and returns its output. */
    static String output(List<String> command) throws IOException {
        Process process = withTools(command).start();
        String output = new String(process.getInputStream().readAllBytes(), UTF_8);
        assertThat(process.onExit().join().exitValue())
                .as("%s: %s", command, output)
                .isZero();
        return output;
    }

    static ProcessBuilder withTools(List<String> command) {
        ProcessBuilder builder = new ProcessBuilder(command).redirectErrorStream(true);
        builder.environment().merge("PATH", ":/usr/sbin:/sbin", String::concat);
        return builder;
    }

    /** The command that runs this one on the host. */
    List<String> onHost(List<String> command) {
        List<String> all = new ArrayList<>(Namespaces.enter(host, "-n"));
        all.addAll(command);
        return all;
    }

    /** The file that has the present address of each container. */
    Path hosts() {
        return folder.resolve("hosts");
    }

    /** Makes the volume as a directory of the host, unless it exists. */
    Path volume(String name) throws IOException {
        return Files.createDirectories(volumes().resolve(name));
    }

    /** The relative paths of all directories in a volume, which the test's own user may be unable to read. */
    List<String> directoriesIn(String volume) throws IOException {
        String path = volumes().resolve(volume).toString();
        return output(onHost(List.of("find", path, "-ignore_readdir_race", "-type", "d", "-printf", "%P\\n")))
                .lines()
                .toList();
    }

    /** Makes a volume as Kubernetes does with {@code fsGroup}: it belongs to root, and the group may use it. */
    void shareVolume(String name, String group) throws IOException {
        Path volume = volume(name);
        if (preparedVolumes.add(volume)) {
            output(onHost(List.of("chown", "-R", "0:" + group, volume.toString())));
            output(onHost(List.of("chmod", "2775", volume.toString())));
        }
    }

    void addName(String name, String address) throws IOException {
        addresses.put(name, address);
        writeHosts();
    }

    void removeName(String name) throws IOException {
        addresses.remove(name);
        writeHosts();
    }

    /** Returns at once. The name of the container has a new address from now on. */
    Container start(ContainerSpec spec) throws IOException {
        return start(spec, image.user() + ":" + image.account().group());
    }

    /** The same as another user, given as {@code UID:GID}. */
    Container start(ContainerSpec spec, String user) throws IOException {
        int number = 2 + containers.size();
        String address = "10.0.0." + number;
        addName(spec.host(), address);
        List<String> command = new ArrayList<>(List.of("unshare", "-nmu", "sh", "-ec", CONTAINER, "sh"));
        command.addAll(List.of(Long.toString(host.pid()), Integer.toString(number), spec.host(), hosts().toString()));
        command.add(image.root().toString());
        for (Map.Entry<String, String> mount : spec.mounts().entrySet()) {
            command.addAll(
                    List.of(prepareVolume(mount.getValue(), mount.getKey()).toString(), mount.getKey()));
        }
        List<String> entry = entry(spec, user);
        command.add("--");
        command.addAll(entry);
        command.addAll(image.entryPoint());
        command.addAll(spec.arguments());
        Path log = folder.resolve("container-" + number + ".log");
        Process process =
                withTools(onHost(command)).redirectOutput(log.toFile()).start();
        Container container = new Container(process, address, entry, log);
        containers.add(container);
        return container;
    }

    private Path volumes() {
        return folder.resolve("volumes");
    }

    private Path prepareVolume(String name, String mountPoint) throws IOException {
        Path volume = volumes().resolve(name);
        output(onHost(List.of("sh", "-c", "umask 022; mkdir -p \"$0\"", image.root() + mountPoint)));
        if (preparedVolumes.add(volume)) {
            output(onHost(
                    List.of("sh", "-ec", VOLUME, "sh", volume.toString(), image.root() + mountPoint, image.user())));
        }
        return volume;
    }

    /** The command that changes to the container's root, user and variables. */
    private List<String> entry(ContainerSpec spec, String user) throws IOException {
        Map<String, String> variables = new TreeMap<>(image.environment());
        variables.putIfAbsent(
                "HOME", user.startsWith(image.user() + ":") ? image.account().home() : "/");
        // These spare the machine of the test.
        variables.put("MINI_KAFKA_OPTS", (Executable.file().isEmpty() ? "-XX:TieredStopAtLevel=1 " : "") + "-Xmx128m");
        variables.putAll(spec.environment());
        List<String> command = new ArrayList<>(
                List.of("chroot", "--userspec=" + user, image.root().toString(), "/usr/bin/env", "-i"));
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
    public void close() throws IOException {
        containers.forEach(Container::kill);
        host.destroyForcibly().onExit().join();
        Namespaces.delete(volumes());
    }
}
