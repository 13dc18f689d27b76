package io.minikafka.broker.config;

import io.minikafka.broker.config.GivenSettings.Value;
import io.minikafka.broker.config.kafka.Image;
import io.minikafka.broker.config.kafka.Variables;
import io.minikafka.broker.topic.config.ConfigSource;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * Checks a data directory that was chosen in Kafka's terms: by its settings, its variables or a volume. One that an option or
 * {@code MINI_KAFKA_DATA_DIR} names is always taken as it is.
 */
final class DataDirectoryChoice {
    private static final String DATA_DIR = BrokerConfig.DATA_DIR.name();

    private final GivenSettings given;
    private final Optional<Image> image;

    DataDirectoryChoice(GivenSettings given, Optional<Image> image) {
        this.given = given;
        this.image = image;
    }

    /** Empty for a value that is refused later. */
    static Optional<Path> path(Value dataDirectory) {
        return dataDirectory
                .meaning()
                .filter(text -> !text.isEmpty() && text.indexOf('\0') < 0)
                .map(Path::of);
    }

    void useDefault(Value directory) {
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

    /**
     * A line for the user if the broker would start empty beside its data. Earlier releases did not obey all variables and
     * volumes that choose a directory now.
     *
     * @param earlier the settings that those releases would have had
     */
    Optional<String> leftBehind(List<GivenSettings> earlier) {
        Optional<Value> value =
                given.get(DATA_DIR).or(() -> given.get("broker.id")).filter(found -> !isFinal(found));
        Path chosen = directoryOf(given);
        if (value.isEmpty() || Image.hasData(chosen)) {
            return Optional.empty();
        }
        List<Path> former =
                new ArrayList<>(image.map(Image::formerDataDirectories).orElse(List.of()));
        earlier.forEach(settings -> former.add(directoryOf(settings)));
        String origin = value.get().origin().equals(EnvironmentSettings.IMAGE_DEFAULT)
                ? "the mounted volumes"
                : value.get().origin();
        return former.stream()
                .filter(Image::hasData)
                .findFirst()
                .map(old -> old + " has the data of a broker, which would be left behind: the data directory is "
                        + chosen + " (from " + origin + "), and that is new. Move the files there, or set"
                        + " MINI_KAFKA_DATA_DIR to the one of the two that you want")
                .or(() -> image.flatMap(found -> found.dataOfKafkaBeside(chosen))
                        .map(old -> old
                                + " has the data of Apache Kafka, which Mini Kafka does not read. Use a new volume or"
                                + " set MINI_KAFKA_DATA_DIR, and copy the topics with mini-kafka mirror"));
    }

    private static boolean isFinal(Value value) {
        return value.source() == ConfigSource.COMMAND_LINE || value.isFrom(Variables.OWN);
    }

    private static Path directoryOf(GivenSettings settings) {
        return settings.get(DATA_DIR)
                .flatMap(DataDirectoryChoice::path)
                .orElseGet(() ->
                        Path.of("data/broker-" + settings.text("broker.id").replaceAll("\\D", "")));
    }
}
