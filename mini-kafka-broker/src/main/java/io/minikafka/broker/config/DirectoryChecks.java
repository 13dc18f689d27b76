package io.minikafka.broker.config;

import io.minikafka.broker.config.GivenSettings.Value;
import io.minikafka.broker.config.SystemdService.Risk;
import io.minikafka.broker.config.kafka.Image;
import io.minikafka.broker.topic.config.ConfigSource;
import io.minikafka.common.config.ConfigException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Keeps a broker from losing sight of its data. It refuses a start that would lose data, or begin empty in a place that nobody meant,
 * and warns of a start that only may do so.
 */
final class DirectoryChecks {
    private static final String DATA_DIR = BrokerConfig.DATA_DIR.name();
    private static final String BUCKET_URL = "bucket.url";

    private final GivenSettings given;
    private final List<String> problems;
    private final List<String> warnings = new ArrayList<>();

    /** @param problems gets a line for each reason to refuse the start */
    DirectoryChecks(GivenSettings given, List<String> problems) {
        this.given = given;
        this.problems = problems;
    }

    List<String> warnings() {
        return List.copyOf(warnings);
    }

    /** A broker that already has data has used the misread paths all along, so it goes on. */
    void checkBackslashes(SettingsFiles files) {
        Path directory = DataDirectoryChoice.directoryOf(given);
        for (Value value : given.values()) {
            if (files.hasLostBackslashes(value)) {
                boolean isData = given.get(DATA_DIR).equals(Optional.of(value));
                boolean isStore = isData || value.name().equals(BUCKET_URL);
                add(
                        isStore && !Image.hasData(directory),
                        value.name() + " in " + value.origin() + " has single backslashes, which are escapes in a"
                                + " properties file" + (isData ? ", so it is read as " + value.text() : "")
                                + "; write / or \\\\ for each backslash"
                                + (isStore
                                        ? ", and move any data that a broker has stored under the misread path"
                                        : ""));
            }
        }
    }

    void checkDataDirectory(DataDirectoryChoice choice, Optional<SystemdService> service) {
        Path directory = DataDirectoryChoice.directoryOf(given);
        Optional<String> leftBehind = choice.leftBehind();
        Optional<Risk> risk = service.flatMap(found -> found.riskOf(directory));
        if (risk.isEmpty()) {
            leftBehind.or(choice::unusedDataWarning).ifPresent(line -> add(leftBehind.isPresent(), line));
            return;
        }
        // The usual advice for data that is left behind would move it into this directory.
        Optional<Value> value = given.get(DATA_DIR).filter(found -> found.source() != ConfigSource.DEFAULT);
        add(
                leftBehind.isPresent() || refuses(service.get(), risk.get(), value),
                "the data directory " + directory + " " + risk.get().description + ". "
                        + value.map(found -> "Remove " + place(found) + ", or name a permanent directory there")
                                .orElse("Name a permanent directory with " + DATA_DIR)
                        + choice.unusedData()
                                .map(other -> ". " + other + " has the data of a broker")
                                .orElse(""));
    }

    /** A hidden bucket loses nothing: the backup fails, and says so. */
    void checkBucket(SystemdService service) {
        bucketDirectory()
                .ifPresent(directory -> service.riskOf(directory)
                        .ifPresent(risk -> add(
                                risk != Risk.HIDDEN && refuses(service, risk, given.get(BUCKET_URL)),
                                "the bucket " + directory + " " + risk.description + ". Name a permanent directory in "
                                        + BUCKET_URL)));
    }

    private Optional<Path> bucketDirectory() {
        if (given.text(BUCKET_URL).isEmpty()) {
            return Optional.empty(); // a broker without a bucket does not load its classes
        }
        try {
            return BucketConfig.of(Map.of(BUCKET_URL, given.text(BUCKET_URL))).flatMap(BucketConfig::directory);
        } catch (ConfigException e) {
            return Optional.empty(); // it is refused later
        }
    }

    /** An option on the command line is taken as deliberate, so it gets only a warning. */
    private static boolean refuses(SystemdService service, Risk risk, Optional<Value> value) {
        return service.isTheBroker()
                && risk != Risk.TEMPORARY
                && value.filter(found -> found.source() == ConfigSource.COMMAND_LINE)
                        .isEmpty();
    }

    private static String place(Value value) {
        return value.source() == ConfigSource.FILE ? value.name() + " from " + value.origin() : value.origin();
    }

    private void add(boolean isRefusal, String line) {
        (isRefusal ? problems : warnings).add(line);
    }
}
