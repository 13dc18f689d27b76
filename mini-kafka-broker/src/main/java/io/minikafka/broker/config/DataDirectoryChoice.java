package io.minikafka.broker.config;

import io.minikafka.broker.config.GivenSettings.Value;
import io.minikafka.broker.config.kafka.Image;
import io.minikafka.broker.config.kafka.Variables;
import io.minikafka.broker.topic.config.ConfigSource;
import io.minikafka.common.config.ConfigException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Completes the choice of the data directory, and finds a broker's data in the directories that were not chosen. A directory that an
 * option or {@code MINI_KAFKA_DATA_DIR} names is never refused because of such data.
 */
final class DataDirectoryChoice {
    private static final String DATA_DIR = BrokerConfig.DATA_DIR.name();

    private final GivenSettings given;
    private final Optional<Image> image;
    private final List<Path> former;
    private Optional<Path> defaultDirectory = Optional.empty(); // of --default-data-dir

    /** @param earlier the settings of earlier releases, which did not obey all variables and volumes that choose a directory now */
    DataDirectoryChoice(GivenSettings given, Optional<Image> image, List<GivenSettings> earlier) {
        this.given = given;
        this.image = image;
        this.former = new ArrayList<>(image.map(Image::formerDataDirectories).orElse(List.of()));
        earlier.forEach(settings -> former.add(directoryOf(settings)));
    }

    /** @throws ConfigException if this system has no such path */
    static Path parse(String setting, int brokerId) {
        try {
            return Path.of(setting.isEmpty() ? "data/broker-" + brokerId : setting);
        } catch (InvalidPathException e) {
            throw new ConfigException(DATA_DIR + " is not a path: " + e.getMessage(), e);
        }
    }

    /** Empty for a value that is refused later. */
    static Optional<Path> path(Value dataDirectory) {
        try {
            return dataDirectory.meaning().filter(text -> !text.isEmpty()).map(Path::of);
        } catch (InvalidPathException e) {
            return Optional.empty();
        }
    }

    void useDefault(Value directory) {
        defaultDirectory = path(directory);
        if (given.get(DATA_DIR).filter(value -> !value.text().isBlank()).isEmpty()) {
            given.addLayer(List.of(directory));
        }
    }

    /**
     * A node that is only a controller has nothing but metadata, so {@code metadata.log.dir} is its data directory. One that has
     * data in its usual directory stays there.
     */
    void useMetadataDirectory() {
        Optional<Value> metadata =
                given.get("metadata.log.dir").filter(value -> !value.text().isBlank());
        if (metadata.isPresent()
                && given.text("process.roles").equals("controller")
                && given.get(DATA_DIR).filter(DataDirectoryChoice::isFinal).isEmpty()
                && !Image.hasData(directoryOf(given))) {
            Value value = metadata.get();
            given.remove(value);
            given.addLayer(List.of(new Value(DATA_DIR, value.text(), value.source(), value.origin())));
        }
    }

    /** A line for the user if the broker would start empty beside its data. */
    Optional<String> leftBehind() {
        Path chosen = directoryOf(given);
        if (choice().filter(value -> !isFinal(value)).isEmpty() || Image.hasData(chosen)) {
            return Optional.empty();
        }
        return former.stream()
                .filter(Image::hasData)
                .findFirst()
                .map(old -> old + " has the data of a broker, which would be left behind: the data directory is "
                        + chosen + " (from " + origin() + "), and that is new. Move the files there, or set"
                        + " MINI_KAFKA_DATA_DIR to the one of the two that you want")
                .or(() -> image.flatMap(found -> found.dataOfKafkaBeside(chosen))
                        .map(old -> old
                                + " has the data of Apache Kafka, which Mini Kafka does not read. Use a new volume or"
                                + " set MINI_KAFKA_DATA_DIR, and copy the topics with mini-kafka mirror"));
    }

    /** Another directory with a broker's data, which is the default or was used by an earlier release. */
    Optional<Path> unusedData() {
        List<Path> others = new ArrayList<>(former);
        boolean isOption = choice().filter(value -> value.source() == ConfigSource.COMMAND_LINE)
                .isPresent();
        if (image.isEmpty() && defaultDirectory.isEmpty() && !isOption) {
            others.add(directoryOfId(given));
        }
        Path chosen = directoryOf(given);
        return others.stream()
                .filter(other -> Image.hasData(other) && !isSame(other, chosen))
                .findFirst();
    }

    Optional<String> unusedDataWarning() {
        return unusedData()
                .map(other -> other.toAbsolutePath()
                        + " has the data of a broker, which is not served: the data directory is "
                        + directoryOf(given).toAbsolutePath() + " (from " + origin()
                        + "). Choose the one that you want, and move the other away");
    }

    private Optional<Value> choice() {
        return given.get(DATA_DIR).or(() -> given.get("broker.id"));
    }

    private String origin() {
        String origin = choice().map(Value::origin).orElse("the default");
        return origin.equals(EnvironmentSettings.IMAGE_DEFAULT) ? "the mounted volumes" : origin;
    }

    private static boolean isSame(Path one, Path other) {
        try {
            return Files.isSameFile(one, other);
        } catch (IOException e) {
            return false; // one of them does not exist
        }
    }

    private static boolean isFinal(Value value) {
        return value.source() == ConfigSource.COMMAND_LINE || value.isFrom(Variables.OWN);
    }

    static Path directoryOf(GivenSettings settings) {
        return settings.get(DATA_DIR).flatMap(DataDirectoryChoice::path).orElseGet(() -> directoryOfId(settings));
    }

    private static Path directoryOfId(GivenSettings settings) {
        return Path.of("data/broker-" + settings.text("broker.id").replaceAll("\\D", ""));
    }
}
