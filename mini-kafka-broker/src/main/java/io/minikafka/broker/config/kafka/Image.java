package io.minikafka.broker.config.kafka;

import io.minikafka.common.config.ConfigException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** The container in which the broker runs: the volumes and files that a user has mounted where some image of Kafka has them. */
public final class Image {
    /** The start script of the image sets it to the root of the file system. */
    public static final String VARIABLE = "MINI_KAFKA_IMAGE";

    private static final String OWN_DATA = "/data";
    private static final String USUAL_DATA = "/var/lib/kafka/data";
    private static final String WURSTMEISTER = "/kafka/kafka-logs";

    /** The data directories of Confluent's, Bitnami's, wurstmeister's and Apache's image. */
    private static final List<String> DATA =
            List.of(USUAL_DATA, "/bitnami/kafka/data", WURSTMEISTER, "/tmp/kraft-combined-logs", "/tmp/kafka-logs");

    /** A mount at one of these is no volume for the data directories below it. */
    private static final List<String> SYSTEM = List.of("/", "/tmp", "/var", "/var/tmp");

    private static final List<String> SETTINGS = List.of(
            "/mnt/shared/config/server.properties",
            "/etc/kafka/docker/server.properties",
            "/opt/kafka/config/server.properties",
            "/etc/kafka/kafka.properties",
            "/etc/kafka/server.properties");

    private final Path root;
    private final List<Path> mounts;

    private Image(Path root, List<Path> mounts) {
        this.root = root;
        this.mounts = mounts;
    }

    /** Empty outside the image. */
    public static Optional<Image> of(Map<String, String> environment) {
        return Optional.ofNullable(environment.get(VARIABLE)).map(Path::of).map(root -> new Image(root, mounts(root)));
    }

    /** The fifth field of each line is the mount point, with a blank written in octal. */
    private static List<Path> mounts(Path root) {
        Path table = root.resolve("proc/self/mountinfo");
        try {
            return new String(Files.readAllBytes(table), StandardCharsets.UTF_8)
                    .lines()
                    .map(line -> line.split(" ", -1)[4].replace("\\040", " "))
                    .filter(point -> !SYSTEM.contains(point)
                            && StandardCharsets.US_ASCII.newEncoder().canEncode(point))
                    .map(point -> root.resolve(point.substring(1)))
                    .toList();
        } catch (IOException e) {
            throw new ConfigException(table + " cannot be read, so the volumes of the container are not known", e);
        }
    }

    /** The file that has this absolute path in the container. */
    public Path path(String absolute) {
        return root.resolve(absolute.substring(1));
    }

    /**
     * The mounted settings file.
     *
     * @param ofBitnami the files that are mounted for Bitnami's image, where a variable says where they are
     * @throws ConfigException if several are mounted
     */
    public Optional<Path> settingsFile(List<Path> ofBitnami) {
        List<Path> files = Stream.concat(SETTINGS.stream().map(this::path).filter(Files::exists), ofBitnami.stream())
                .toList();
        if (files.size() > 1) {
            throw new ConfigException(
                    "the settings files " + files + " are mounted; allowed: one of them, or the path of"
                            + " one as the first argument of the container");
        }
        return files.stream().findFirst();
    }

    public boolean isInVolume(Path directory) {
        return mounts.stream().anyMatch(directory.normalize()::startsWith);
    }

    /** The directory in a mounted volume. Of several, the one that has data is chosen. */
    public Path dataDirectory() {
        List<Path> mounted =
                DATA.stream().map(this::path).filter(this::isInVolume).toList();
        return mounted.stream()
                .filter(Image::hasData)
                .findFirst()
                .or(() -> mounted.stream().findFirst())
                .orElse(path(OWN_DATA));
    }

    /** Whether a broker has ever started in the directory. */
    public static boolean hasData(Path directory) {
        return Files.exists(directory.resolve("meta.json")) || Files.exists(directory.resolve("topics.json"));
    }

    /** Kafka's data beside the directory. In wurstmeister's image, its name ends with the host name of a container. */
    public Optional<Path> dataOfKafkaBeside(Path directory) {
        return directory.equals(path(WURSTMEISTER))
                ? list("/kafka", "kafka-logs-*").stream()
                        .filter(other -> Files.exists(other.resolve("meta.properties")))
                        .findFirst()
                : Optional.empty();
    }

    /** Where an earlier release of the image may have put the data, whatever the variables and volumes were. */
    public List<Path> formerDataDirectories() {
        return List.of(path(USUAL_DATA), path(OWN_DATA));
    }

    /** The entries of a directory whose names match a pattern such as {@code *.sh}; none if there is no such directory. */
    List<Path> list(String directory, String glob) {
        List<Path> entries = new ArrayList<>();
        if (Files.isDirectory(path(directory))) {
            try (DirectoryStream<Path> found = Files.newDirectoryStream(path(directory), glob)) {
                found.forEach(entries::add);
            } catch (IOException e) {
                throw new ConfigException(path(directory) + " cannot be read: " + e, e);
            }
        }
        return entries.stream().sorted().toList();
    }
}
